/** A process diagram for standalone HTML reports, which embed the XML and have no server. */
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Badge } from './badges.js';
import { Canvas, type Marks } from './canvas.js';

export interface ReportDiagramProps {
  readonly xml: string;
  readonly name: string;
  /** The element to show if the diagram is too large to be read as a whole. */
  readonly focus?: string;
  readonly marks: Marks;
  readonly badges: readonly Badge[];
}

/** Draws the diagram only once. To show other marks or badges, give the component a new `key`. */
export function ReportDiagram({ xml, name, focus, marks, badges }: ReportDiagramProps) {
  const box = useRef<HTMLDivElement>(null);
  const [isDrawn, setDrawn] = useState<boolean | undefined>(undefined);
  useEffect(() => {
    const place = box.current;
    if (place === null) return undefined;
    const drawing = Canvas.draw(place, xml, { focus, framing: 'overview' }, () => undefined).catch(
      () => undefined,
    );
    void drawing.then((canvas) => {
      canvas?.show(marks, badges);
      setDrawn(canvas !== undefined);
    });
    return () => void drawing.then((canvas) => canvas?.close());
  }, [xml]);
  return isDrawn === false ? (
    <p class="nothing">This file has no diagram that can be drawn.</p>
  ) : (
    <section class="diagram" aria-label={`Diagram of ${name}`} data-drawn={isDrawn}>
      <div class="canvas" ref={box} />
    </section>
  );
}
