/** Describes problems in the same way for the monitor and the command line. */
import { summaryOf } from './error-messages.js';
import type { ListedProblem, ProblemKind, ProblemList } from './grevy/problems.js';
import { incidentInPlainWords } from './plain-words.js';
import { formatUnserved } from './worker-presence.js';

interface KindWords {
  readonly title: string;
  /** The words after a count. */
  readonly counted: readonly [one: string, several: string];
  /** One line that says what is wrong. */
  readonly describe: (problem: ListedProblem) => string;
}

function formatError({ errorType = '', errorMessage = '' }: ListedProblem): string {
  return summaryOf(incidentInPlainWords(errorType, errorMessage)) || 'No error message';
}

export const PROBLEM_WORDS: Readonly<Record<ProblemKind, KindWords>> = {
  incidents: { title: 'Incidents by cause', counted: ['incident', 'incidents'], describe: formatError },
  'failing-jobs': {
    title: 'Failing jobs',
    counted: ['failing job', 'failing jobs'],
    describe: (problem) =>
      problem.errorType === 'TIMED_OUT' ? 'The jobs keep timing out.' : formatError(problem),
  },
  'unserved-jobs': {
    title: 'Jobs without a worker',
    counted: ['job without a worker', 'jobs without a worker'],
    describe: ({ missingPermission, ...process }) =>
      missingPermission === undefined
        ? 'No worker is polling for these jobs.'
        : formatUnserved({ ...process, missingPermission }),
  },
  'growing-backlogs': {
    title: 'Growing backlogs',
    counted: ['job in a growing backlog', 'jobs in a growing backlog'],
    describe: ({ isPaused }) =>
      isPaused === true
        ? 'Jobs are piling up behind a pause.'
        : 'Under their limit, jobs arrive faster than they are activated.',
  },
  'stopped-loops': {
    title: 'Stopped loops',
    counted: ['incident in a stopped loop', 'incidents in stopped loops'],
    describe: formatError,
  },
  deadlines: {
    title: 'Missed deadlines',
    counted: ['instance past its deadline', 'instances past their deadline'],
    describe: ({ deadline = '' }) => `Running for longer than the deadline ${deadline}`,
  },
};

/** One line for each reason. */
export function formatUnchecked({ unchecked, totals }: ProblemList): readonly string[] {
  return [...new Set(unchecked.map(({ reason }) => reason))].map((reason) => {
    const kinds = unchecked
      .filter((each) => each.reason === reason)
      .map(({ kind }) => kind.replace('-', ' '));
    return `Could not check ${kinds.length === totals.length ? 'for problems' : kinds.join(', ')}: ${reason}`;
  });
}
