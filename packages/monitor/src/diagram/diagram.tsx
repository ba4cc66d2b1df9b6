/** The component that shows a process diagram with markers and badges. It loads bpmn-js on first use. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { Icon, type IconName } from '../parts/icon.js';
import { Loading } from '../parts/loading.js';
import { texts } from '../texts/texts.js';
import type { Badge } from './badges.js';
import type { Canvas, Marks, Opening } from './canvas.js';
import { letTokensBeDragged, type Moves } from './drag.js';
import type { Model } from './model.js';

interface DiagramProps {
  readonly model: Model | undefined;
  /** The process whose diagram is shown, if the file has several processes. */
  readonly processId?: string | undefined;
  /** Whether the model is missing because this person may not read it. */
  readonly isForbidden?: boolean;
  /** The CSS classes of the whole diagram. */
  readonly look: string;
  readonly marks: Marks;
  readonly badges: readonly Badge[];
  /** The element that must be visible if the diagram is too large to be shown as a whole. */
  readonly focus: string | undefined;
  readonly framing?: Opening['framing'];
  readonly onPick: (elementId: string | undefined) => void;
  /** The callbacks for dragging tokens to other elements. If undefined, tokens cannot be moved. */
  readonly moves?: Moves | undefined;
  readonly label: string;
  /** The message that is shown if the model cannot be drawn. */
  readonly withoutDiagram?: string;
}

const loadCanvas = () => import('./canvas.js');

type Drawing = 'drawing' | 'drawn' | 'impossible';

export function Diagram({
  model,
  processId,
  isForbidden,
  look,
  marks,
  badges,
  focus,
  framing = 'overview',
  onPick,
  moves,
  label,
  withoutDiagram = texts.diagram.none,
}: DiagramProps) {
  const box = useRef<HTMLDivElement>(null);
  const canvas = useRef<Canvas | undefined>(undefined);
  const pick = useRef(onPick);
  pick.current = onPick;
  const latestMoves = useRef(moves);
  latestMoves.current = moves;
  const [drawing, setDrawing] = useState<Drawing>('drawing');

  // Preloads bpmn-js while the model is being fetched. A failure is ignored here, because `draw` reports it.
  useEffect(() => void loadCanvas().catch(() => undefined), []);

  useEffect(() => {
    const place = box.current;
    if (model === undefined || place === null) return undefined;
    let isGone = false;
    setDrawing('drawing');
    draw(model.xml, place, { focus, framing, processId }, (elementId) => pick.current(elementId)).then(
      (drawn) => {
        if (isGone) {
          drawn.close();
          return;
        }
        canvas.current = drawn;
        setDrawing('drawn');
      },
      () => setDrawing('impossible'),
    );
    return () => {
      isGone = true;
      canvas.current?.close();
      canvas.current = undefined;
    };
  }, [model]);

  useEffect(
    () =>
      box.current === null
        ? undefined
        : letTokensBeDragged(
            box.current,
            () => latestMoves.current,
            (elementId) => pick.current(elementId),
          ),
    [drawing === 'impossible'],
  );

  // The focus is set again whenever it changes, because it depends on instance counts that may arrive after the diagram is drawn.
  useEffect(() => canvas.current?.focusOn(focus), [drawing, focus]);

  const shown = JSON.stringify([marks, badges]);
  useEffect(() => canvas.current?.show(marks, badges), [drawing, shown]);

  if (isForbidden === true) return <p class="nothing no-diagram">{texts.diagram.forbidden}</p>;
  if (drawing === 'impossible') {
    return <p class="nothing no-diagram">{withoutDiagram}</p>;
  }
  return (
    <section class={`diagram ${look}`} aria-label={label} data-drawing={drawing}>
      <div class="canvas" ref={box} />
      {model !== undefined && drawing === 'drawing' && <Loading />}
      <div class="mark-plate" />
      <div class="zoom">
        <ZoomButton icon="plus" label={texts.diagram.larger} onClick={() => canvas.current?.zoom('in')} />
        <ZoomButton icon="minus" label={texts.diagram.smaller} onClick={() => canvas.current?.zoom('out')} />
        <ZoomButton icon="fit" label={texts.diagram.whole} onClick={() => canvas.current?.showWhole()} />
      </div>
    </section>
  );
}

async function draw(
  xml: string,
  box: HTMLElement,
  opening: Opening,
  onPick: (elementId: string | undefined) => void,
): Promise<Canvas> {
  const { Canvas } = await loadCanvas();
  return Canvas.draw(box, xml, opening, onPick);
}

function ZoomButton({ icon, label, onClick }: { icon: IconName; label: string; onClick: () => void }) {
  return (
    <button type="button" class="square" onClick={onClick} aria-label={label}>
      <Icon name={icon} size={12} />
    </button>
  );
}
