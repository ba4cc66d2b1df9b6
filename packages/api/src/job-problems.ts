/** Finds the entries of the list of problems that concern a job, a job type or a wait state, for the monitor and the command line. */
import type { JobTypeStatus } from './grevy/jobs.js';
import type { ListedProblem } from './grevy/problems.js';
import type { WaitState } from './grevy/wait-states.js';
import { isOutOfRetries } from './plain-words.js';
import { problemWordsOf } from './problem-words.js';
import type { Job } from './resources/jobs.js';
import type { ProcessOfJob } from './worker-presence.js';

export function problemsOfJob(problems: readonly ListedProblem[], job: Job): readonly ListedProblem[] {
  if (job.endTime !== null) return [];
  return problems.filter((problem) =>
    job.retries > 0 ? problem.jobType === job.type && isInProcess(problem, job) : isIncidentAt(problem, job),
  );
}

/**
 * The number of incidents of a job type. It cannot be taken from the server's list of problems, which has only the most frequent
 * causes of incidents and does not name their job types.
 */
interface TypeIncidents {
  readonly kind: 'incidents';
  readonly count: number;
}

export type JobTypeProblem = ListedProblem | TypeIncidents;

export function problemsOfJobType(
  problems: readonly ListedProblem[],
  { type, failed }: JobTypeStatus,
): readonly JobTypeProblem[] {
  const listed = problems.filter(({ jobType }) => jobType === type);
  return failed > 0 ? [{ kind: 'incidents', count: failed }, ...listed] : listed;
}

/** Returns the problem that blocks a waiting job or an open user task, if there is one. */
export function problemOfWaitState(
  problems: readonly ListedProblem[],
  { elementId, reason }: WaitState,
  process: ProcessOfJob,
): ListedProblem | undefined {
  return problems.find((problem) => {
    if (!isInProcess(problem, process)) return false;
    const { kind, jobType, assignee = null, candidateUsers, candidateGroups } = problem;
    if (reason.kind === 'JOB')
      return (
        jobType === reason.jobType &&
        (kind === 'unserved-jobs' || (kind === 'growing-backlogs' && problem.isPaused !== true))
      );
    if (reason.kind !== 'USER_TASK' || kind !== 'unreachable-tasks') return false;
    if (problem.elementId !== elementId || assignee !== reason.assignee) return false;
    return (
      assignee !== null ||
      JSON.stringify([candidateUsers, candidateGroups]) ===
        JSON.stringify([reason.candidateUsers, reason.candidateGroups])
    );
  });
}

/** Formats the counts by kind of problem, as in `90 failing jobs, 2 incidents`. */
export function formatProblemCounts(problems: readonly JobTypeProblem[]): string {
  const counts = new Map<ListedProblem['kind'], number>();
  for (const { kind, count } of problems) counts.set(kind, (counts.get(kind) ?? 0) + count);
  return Array.from(
    counts,
    ([kind, count]) => `${count.toLocaleString('en')} ${problemWordsOf(kind).counted[count === 1 ? 0 : 1]}`,
  ).join(', ');
}

function isIncidentAt(problem: ListedProblem, place: Job): boolean {
  return (
    isOutOfRetries(problem.errorType ?? '') &&
    problem.elementId === place.elementId &&
    isInProcess(problem, place)
  );
}

function isInProcess(problem: ListedProblem, place: ProcessOfJob | Job): boolean {
  return problem.processDefinitionId === place.processDefinitionId && problem.tenantId === place.tenantId;
}
