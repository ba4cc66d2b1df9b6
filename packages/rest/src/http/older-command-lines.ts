/**
 * Command lines up to version 1.6 fail on an unknown kind of event, wait state or problem, so they get only the kinds that they
 * know. Later versions show any kind, so the lists below are final and a new kind needs no entry.
 */
import type { InstanceEvents, Items, ListedProblem, ProblemList, WaitState } from '@grevy/api';
import { problemWordsOf } from '@grevy/api/problem-words';

const COMMAND_LINE = /^grevy\/(0\.1|1\.[0-6])\.\d+(?: |$)/;

/** For each enumeration in a response, the values that each release has added, separated by white space. */
const KINDS_BY_RELEASE = {
  events: {
    '1.5': `INSTANCE_STARTED INSTANCE_COMPLETED INSTANCE_CANCELED INSTANCE_OUTCOME_UNKNOWN ELEMENT_COMPLETED ELEMENT_CANCELED
      ELEMENT_OUTCOME_UNKNOWN ERROR_THROWN MESSAGE_RECEIVED JOB_FAILED JOB_UPDATED JOB_RETRIED INCIDENT_CREATED INCIDENT_RESOLVED
      TASK_ASSIGNED TASK_ASSIGNED_TO_GROUP TASK_UNASSIGNED TASK_UPDATED TASK_CHANGE_DENIED VARIABLES_SET MODIFIED MIGRATED
      SUSPENDED RESUMED CANCELING CHANGED`,
    '1.6': 'ESCALATION_THROWN MESSAGE_MISSED JOB_TIMED_OUT VARIABLES_WRITTEN',
  },
  omissions: {
    '1.5': 'BEFORE_HISTORY GAP REMOVED NOT_PERMITTED TOO_MANY_CALLS',
    '1.6': 'PARTITION_UNAVAILABLE',
  },
  waitStates: {
    '0.1': `AD_HOC_ACTIVATION BANNED CALLED_PROCESS COMPENSATION CONDITION INCIDENT JOB JOB_ACTIVATED JOB_BACKOFF JOIN MESSAGE
      MULTI_INSTANCE SIGNAL TIMER USER_TASK`,
    '1.0': 'SUSPENDED',
  },
  problems: {
    '1.2': 'incidents failing-jobs unserved-jobs growing-backlogs stopped-loops deadlines',
    '1.3': 'unreachable-tasks banned-instances inbound-connectors server',
    '1.4': 'deadlocks',
    '1.5': 'fast-loops stopped-schedules',
  },
} as const;

/**
 * Removes from a response the items, such as instance events and problems, whose kind an older version of the `grevy` CLI cannot
 * read.
 * @param path the path of the operation that has produced the response
 */
export function readableToCommandLine(userAgent: string, path: string, response: object): object {
  const release = COMMAND_LINE.exec(userAgent)?.[1];
  if (release === undefined) return response;
  const known = (subject: keyof typeof KINDS_BY_RELEASE): readonly string[] =>
    Object.entries<string>(KINDS_BY_RELEASE[subject]).flatMap(([since, kinds]) =>
      since <= release ? kinds.split(/\s+/) : [],
    );
  switch (path) {
    case '/grevy/process-instances/{processInstanceKey}/events': {
      const { items, omissions } = response as InstanceEvents;
      const [kinds, reasons] = [known('events'), known('omissions')];
      return {
        ...response,
        items: items.filter(({ kind }) => kinds.includes(kind)),
        // `omissions` lists the reasons why events may be missing. A reason that the older CLI does not know is replaced by GAP,
        // whose generic message fits them all.
        omissions: [...new Set(omissions.map((omission) => (reasons.includes(omission) ? omission : 'GAP')))],
      };
    }
    case '/grevy/process-instances/{processInstanceKey}/waiting-reasons': {
      const kinds = known('waitStates');
      return {
        ...response,
        items: (response as Items<WaitState>).items.filter(({ reason }) => kinds.includes(reason.kind)),
      };
    }
    case '/grevy/problems':
      return withKnownProblems(response as ProblemList, known('problems'));
    default:
      return response;
  }
}

/**
 * Turns problems of an unknown kind into server problems, which have a free text. Dropping them would suggest that all is well.
 */
function withKnownProblems({ items, totals, unchecked }: ProblemList, kinds: readonly string[]): ProblemList {
  const isKept = ({ kind }: Pick<ListedProblem, 'kind'>) => kind !== 'server' && kinds.includes(kind);
  const asServerProblem = (problem: ListedProblem): ListedProblem => {
    const { title, describe } = problemWordsOf(problem.kind);
    // `jobType` and `errorType` are removed. An older CLI would otherwise use them to show this problem next to the matching
    // jobs.
    const { jobType, errorType: _, ...rest } = problem;
    const subject = jobType === undefined ? title : `${title} (${jobType})`;
    return { ...rest, kind: 'server', errorMessage: `${subject}: ${describe(problem)}` };
  };
  const sum = (field: 'problems' | 'count') =>
    totals.reduce((all, total) => all + (isKept(total) ? 0 : total[field]), 0);
  return {
    items: items.map((problem) =>
      isKept(problem) || problem.kind === 'server' ? problem : asServerProblem(problem),
    ),
    totals: [...totals.filter(isKept), { kind: 'server', problems: sum('problems'), count: sum('count') }],
    unchecked: unchecked.map((each) => (isKept(each) ? each : { ...each, kind: 'server' })),
  };
}
