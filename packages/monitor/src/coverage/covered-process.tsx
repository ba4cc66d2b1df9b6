/**
 * Shows the test coverage of a process on its diagram: green is covered, red is not, and amber is a condition that was never true
 * or never false.
 */
import type { CoveredFile, CoveredPart } from '@grevy/testing/coverage';
import type { Badge } from '../diagram/badges.js';
import type { Marks } from '../diagram/canvas.js';
import { ReportDiagram } from '../diagram/report-diagram.js';

export function CoveredProcess({ file }: { readonly file: CoveredFile }) {
  const missed = file.parts.filter(({ passes }) => passes === 0);
  return (
    <>
      <ReportDiagram
        xml={file.text}
        name={file.name}
        marks={marksOf(file.parts)}
        badges={badgesOf(file.parts)}
      />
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
