/** The diagram of a process file: green is passed, red is not, amber is a condition that was never true or never false. */
import type { CoveredFile, CoveredPart } from '@grevy/testing/coverage';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Badge } from '../diagram/badges.js';
import { Canvas, type Marks } from '../diagram/canvas.js';
import { laidOut } from '../diagram/layout.js';

const HAS_PICTURE = /<(?:[\w.-]+:)?BPMNShape\b/;

export function CoveredProcess({ file }: { readonly file: CoveredFile }) {
  const box = useRef<HTMLDivElement>(null);
  const [isDrawn, setDrawn] = useState<boolean | undefined>(undefined);
  useEffect(() => {
    const place = box.current;
    if (place === null) return;
    const xml = HAS_PICTURE.test(file.text) ? Promise.resolve(file.text) : laidOut(file.text);
    xml
      .then((text) => Canvas.draw(place, text, { focus: undefined, isWhole: false }, () => undefined))
      .then(
        (canvas) => {
          canvas.show(marksOf(file.parts), badgesOf(file.parts));
          setDrawn(true);
        },
        () => setDrawn(false),
      );
  }, [file]);
  const missed = file.parts.filter(({ passes }) => passes === 0);
  return (
    <>
      {isDrawn === false ? (
        <p class="nothing">This file has no diagram that can be drawn.</p>
      ) : (
        <section class="diagram" aria-label={`Diagram of ${file.name}`} data-drawn={isDrawn}>
          <div class="canvas" ref={box} />
        </section>
      )}
      {missed.length > 0 && (
        <ul class="missed-parts" aria-label="Not passed">
          {missed.map(({ id, line, outcome }) => (
            <li key={`${id} ${outcome}`}>
              <code>{id}</code> {outcome === undefined ? 'not passed' : `never ${outcome}`}{' '}
              <span class="soft">line {line}</span>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function marksOf(parts: readonly CoveredPart[]): Marks {
  const marks: Record<string, readonly string[]> = {};
  for (const { id, kind, passes } of parts) {
    if (kind !== 'condition') marks[id] = [passes > 0 ? 'passed' : 'missed'];
  }
  for (const { id, kind, passes } of parts) {
    if (kind === 'condition' && passes === 0 && marks[id]?.[0] === 'passed') marks[id] = ['half'];
  }
  return marks;
}

function badgesOf(parts: readonly CoveredPart[]): readonly Badge[] {
  return parts.flatMap(({ id, kind, passes }) =>
    kind === 'element' && passes > 0 ? [{ elementId: id, kind: 'plain' as const, shown: passes }] : [],
  );
}
