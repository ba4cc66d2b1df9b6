/** The list of problems, with a section for each kind. */
import type { ListedProblem, ProblemList } from '@grevy/api';
import { formatUnchecked, PROBLEM_WORDS } from '@grevy/api/problem-words';
import { useState } from 'preact/hooks';
import { toInstances } from '../address.js';
import { counted } from '../format/numbers.js';
import { ProblemRows } from './problem-rows.js';

/** Of each kind. The others are shown on request. */
const FIRST_PROBLEMS = 20;

export const NOT_CHECKED = 'Not everything could be checked';

export function Problems({ list }: { list: ProblemList }) {
  const totals = list.totals.filter(({ problems }) => problems > 0);
  const headline = totals.map(({ kind, count }) => counted(count, ...PROBLEM_WORDS[kind].counted));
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
          items={list.items.filter(({ kind }) => kind === total.kind)}
        />
      ))}
    </>
  );
}

interface SectionProps {
  readonly total: ProblemList['totals'][number];
  readonly items: readonly ListedProblem[];
}

function Section({ total: { kind, count }, items }: SectionProps) {
  const [limit, setLimit] = useState(FIRST_PROBLEMS);
  const shown = items.slice(0, limit);
  const others = shown.reduce((rest, problem) => rest - problem.count, count);
  const words = PROBLEM_WORDS[kind];
  return (
    <>
      <h2 id={kind}>{words.title}</h2>
      <ProblemRows problems={shown} />
      {others > 0 && (
        <p class="soft more">
          Not shown: {counted(others, ...words.counted)}.{' '}
          {shown.length < items.length ? (
            <button type="button" class="link" onClick={() => setLimit(Infinity)}>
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
