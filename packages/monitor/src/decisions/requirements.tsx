/** The component that shows the decision requirements diagram of a decision. */
import { useEffect, useRef, useState } from 'preact/hooks';
import type { RequirementsCanvas } from './requirements-canvas.js';

interface RequirementsProps {
  readonly xml: string;
  readonly decisionId: string;
  readonly results: ReadonlyMap<string, string>;
}

export function Requirements({ xml, decisionId, results }: RequirementsProps) {
  const box = useRef<HTMLDivElement>(null);
  const [isDrawn, setDrawn] = useState(false);
  useEffect(() => {
    const place = box.current;
    if (place === null) return undefined;
    let canvas: RequirementsCanvas | undefined;
    let isGone = false;
    const draw = async () => {
      const { RequirementsCanvas } = await import('./requirements-canvas.js');
      const drawn = await RequirementsCanvas.draw(place, xml, decisionId, results);
      if (isGone) drawn?.close();
      else canvas = drawn;
      setDrawn(true);
    };
    draw().catch(() => setDrawn(true));
    return () => {
      isGone = true;
      canvas?.close();
    };
  }, [xml, decisionId]);
  return (
    <section
      class="diagram drd"
      aria-label="Decision requirements diagram"
      data-drawing={isDrawn ? 'drawn' : 'drawing'}
    >
      <div class="canvas" ref={box} />
      <div class="mark-plate" />
    </section>
  );
}
