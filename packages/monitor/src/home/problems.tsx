/** The list of problems, with a section for each kind. */
import type { ListedProblem, ProblemList } from '@grevy/api';
import { formatUnchecked, isOutage, problemWordsOf } from '@grevy/api/problem-words';
import { useState } from 'preact/hooks';
import { toInstances } from '../address.js';
import { counted } from '../format/numbers.js';
import { ProblemRows } from './problem-rows.js';

/**
 * How many problems are shown before "Show more" is clicked. A single kind of problem gets `ofOnlyKind` rows. Several kinds share
 * `ofAllKinds` rows, but each gets at least `minOfKind`.
 */
const FIRST_PROBLEMS = { ofOnlyKind: 20, ofAllKinds: 10, minOfKind: 2 };

export const NOT_CHECKED = 'Not everything could be checked';

export function Problems({ list }: { list: ProblemList }) {
  const totals = list.totals
    .filter(({ problems }) => problems > 0)
    .sort((one, other) => rankOf(one) - rankOf(other));
  const { ofOnlyKind, ofAllKinds, minOfKind } = FIRST_PROBLEMS;
  const first =
    totals.length === 1 ? ofOnlyKind : Math.max(minOfKind, Math.floor(ofAllKinds / totals.length));
  const headline = totals.map(({ kind, count }) => counted(count, ...problemWordsOf(kind).counted));
  return (
    <>
      <h1>{headline.join(', ') || NOT_CHECKED}</h1>
      {formatUnchecked(list).map((line) => (
        <p class="soft lead" key={line}>
          {line}
        </p>
      ))}
      {totals.map((total) => (
        <Section
          key={total.kind}
          total={total}
          first={first}
          items={list.items.filter(({ kind }) => kind === total.kind)}
        />
      ))}
    </>
  );
}

/**
 * Returns the sort rank of a kind of problem. Server and connector problems come first, because they may cause the other
 * problems.
 */
function rankOf({ kind }: SectionProps['total']): number {
  return kind === 'server' ? 0 : isOutage(kind) ? 1 : 2;
}

interface SectionProps {
  readonly first: number;
  readonly total: ProblemList['totals'][number];
  readonly items: readonly ListedProblem[];
}

function Section({ total: { kind, count }, items, first }: SectionProps) {
  const [isUnfolded, setUnfolded] = useState(kind === 'server');
  const shown = isUnfolded ? items : items.slice(0, first);
  const others = shown.reduce((rest, problem) => rest - problem.count, count);
  const words = problemWordsOf(kind);
  return (
    <>
      <h2 id={kind}>{words.title}</h2>
      <ProblemRows problems={shown} />
      {others > 0 && (
        <p class="soft more">
          Not shown: {counted(others, ...words.counted)}.{' '}
          {shown.length < items.length ? (
            <button type="button" class="link" onClick={() => setUnfolded(true)}>
              Show more
            </button>
          ) : (
            kind === 'incidents' && (
              <a class="link" href={toInstances('state:incident')}>
                Show all instances with an incident
              </a>
            )
          )}
        </p>
      )}
    </>
  );
}
