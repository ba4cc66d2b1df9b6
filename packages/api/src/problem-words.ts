/** Describes problems in the same way for the monitor and the command line. */
import { summaryOf } from './error-messages.js';
import type { ListedProblem, ProblemKind, ProblemList } from './grevy/problems.js';
import { incidentInPlainWords } from './plain-words.js';
import { formatUnserved } from './worker-presence.js';
import { entryOf } from './unknown-kind.js';

interface KindWords {
  readonly title: string;
  /** The singular and plural nouns that follow a count. */
  readonly counted: readonly [one: string, several: string];
  /**
   * Returns one line that describes the problem. By default, its advice assumes that the reader is permitted to make the repair.
   */
  readonly describe: (problem: ListedProblem, mayRepair?: boolean) => string;
}

export const DEADLOCK_REPAIR = 'Modify the instance to add a token to each missing branch, or cancel it.';

/**
 * Returns the repair advice, prefixed with "Ask an operator to" if the reader may not make the repair.
 * @param repair a sentence in the imperative
 */
export function advise(repair: string, mayRepair = true): string {
  return mayRepair ? repair : `Ask an operator to ${repair.charAt(0).toLowerCase()}${repair.slice(1)}`;
}

function formatError({ errorType = '', errorMessage = '' }: ListedProblem): string {
  return summaryOf(incidentInPlainWords(errorType, errorMessage)) || 'No error message';
}

function formatBacklog({ isPaused, reason, worker }: ListedProblem): string {
  if (isPaused === true) return 'Jobs are piling up behind a pause.';
  if (reason === 'SLOW') return 'The workers complete too few jobs to work off the backlog.';
  if (reason !== 'STALLED') return 'Under their limit, jobs arrive faster than they are activated.';
  return worker === undefined
    ? 'There is a worker, but the waiting jobs are not being completed.'
    : `The worker ‘${worker}’ holds jobs and completes none. It may be hung or dead.`;
}

export const PROBLEM_WORDS: Readonly<Record<ProblemKind, KindWords>> = {
  incidents: { title: 'Incidents by cause', counted: ['incident', 'incidents'], describe: formatError },
  'failing-jobs': {
    title: 'Failing jobs',
    counted: ['failing job', 'failing jobs'],
    describe: (problem) =>
      problem.errorType === 'TIMED_OUT'
        ? 'The jobs keep timing out, so they may run twice. Check the worker’s timeout.'
        : formatError(problem),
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
    describe: formatBacklog,
  },
  'stopped-loops': {
    title: 'Stopped loops',
    counted: ['incident in a stopped loop', 'incidents in stopped loops'],
    describe: formatError,
  },
  'fast-loops': {
    title: 'Fast loops',
    counted: ['instance in a fast loop', 'instances in fast loops'],
    describe: (_, mayRepair) =>
      `A loop through a worker repeats without a pause. ${advise('Suspend the instances, and give the loop a timer or a limit.', mayRepair)}`,
  },
  deadlocks: {
    title: 'Deadlocks',
    counted: ['deadlocked instance', 'deadlocked instances'],
    describe: (_, mayRepair) =>
      `A join waits for a token that can no longer arrive. ${advise(DEADLOCK_REPAIR, mayRepair)}`,
  },
  deadlines: {
    title: 'Missed deadlines',
    counted: ['instance past its deadline', 'instances past their deadline'],
    describe: ({ deadline = '' }) => `Running for longer than the deadline ${deadline}`,
  },
  'unreachable-tasks': {
    title: 'Tasks that nobody sees',
    counted: ['task that nobody sees', 'tasks that nobody sees'],
    describe: ({ errorMessage = 'No known person has these tasks in their task list.' }) => errorMessage,
  },
  'banned-instances': {
    title: 'Engine errors',
    counted: ['instance with an engine error', 'instances with an engine error'],
    describe: (_, mayRepair) =>
      `An error of the engine has stopped these instances. ${advise('Cancel them and start new ones.', mayRepair)}`,
  },
  'stopped-schedules': {
    title: 'Stopped schedules',
    counted: ['stopped schedule', 'stopped schedules'],
    describe: () =>
      'The cycle could not be evaluated, so nothing is started. Correct its cluster variable, or resume the schedule to see the error.',
  },
  'inbound-connectors': {
    title: 'Inbound connectors',
    counted: ['connector that misses events', 'connectors that miss events'],
    describe: ({ errorMessage = 'The connector is down, or cannot read its events.' }) => errorMessage,
  },
  server: {
    title: 'Server',
    counted: ['server problem', 'server problems'],
    describe: ({ errorMessage = '' }) => errorMessage,
  },
};

export function problemWordsOf(kind: ProblemKind): KindWords {
  return entryOf(PROBLEM_WORDS, kind, (name) => ({
    title: `Other problems: ${name}`,
    counted: [`problem (${name})`, `problems (${name})`],
    describe: ({ errorMessage = `The server reports a problem of the kind ‘${name}’.` }) => errorMessage,
  }));
}

/**
 * Whether a kind of problem is an outage of the server, a connector or a schedule. Such a problem has no start time, count or
 * instances.
 */
export function isOutage(kind: ProblemKind): boolean {
  return kind === 'server' || kind === 'inbound-connectors' || kind === 'stopped-schedules';
}

export const HISTORY_EXPORTER = 'read-model';

/**
 * Returns an exporter's name for display. The database identity at the end of the read model's exporter id is removed, because it
 * means nothing to users.
 */
export function exporterName(exporterId: string): string {
  return exporterId.replace(/^read-model-\d+$/, HISTORY_EXPORTER);
}

/** Describes the kinds of problems that could not be checked, with one line for each reason. */
export function formatUnchecked({ unchecked, totals }: ProblemList): readonly string[] {
  return [...new Set(unchecked.map(({ reason }) => reason))].map((reason) => {
    const kinds = unchecked.filter((each) => each.reason === reason).map(({ kind }) => kind);
    const isAll =
      kinds.filter((kind) => !isOutage(kind)).length === totals.filter(({ kind }) => !isOutage(kind)).length;
    return `Could not check ${isAll ? 'for problems' : kinds.join(', ').replaceAll('-', ' ')}: ${reason}`;
  });
}
