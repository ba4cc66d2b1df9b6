/** Finds the entries of the list of problems that concern a job or a job type, for the monitor and the command line. */
import type { JobTypeStatus } from './grevy/jobs.js';
import type { ListedProblem } from './grevy/problems.js';
import { isOutOfRetries } from './plain-words.js';
import { PROBLEM_WORDS } from './problem-words.js';
import type { Job } from './resources/jobs.js';

export function problemsOfJob(problems: readonly ListedProblem[], job: Job): readonly ListedProblem[] {
  if (job.endTime !== null) return [];
  return problems.filter((problem) =>
    job.retries > 0 ? problem.jobType === job.type && isInProcess(problem, job) : isIncidentAt(problem, job),
  );
}

/** Incidents are listed without a job type, so they are found by the element of the type. */
export function problemsOfJobType(
  problems: readonly ListedProblem[],
  status: JobTypeStatus,
): readonly ListedProblem[] {
  return problems.filter(
    (problem) => problem.jobType === status.type || (status.failed > 0 && isIncidentAt(problem, status)),
  );
}

/** `90 failing jobs, 2 incidents` */
export function formatProblemCounts(problems: readonly ListedProblem[]): string {
  const counts = new Map<ListedProblem['kind'], number>();
  for (const { kind, count } of problems) counts.set(kind, (counts.get(kind) ?? 0) + count);
  return Array.from(
    counts,
    ([kind, count]) => `${count.toLocaleString('en')} ${PROBLEM_WORDS[kind].counted[count === 1 ? 0 : 1]}`,
  ).join(', ');
}

function isIncidentAt(problem: ListedProblem, place: Job | JobTypeStatus): boolean {
  return (
    isOutOfRetries(problem.errorType ?? '') &&
    problem.elementId === place.elementId &&
    isInProcess(problem, place)
  );
}

function isInProcess(problem: ListedProblem, place: Job | JobTypeStatus): boolean {
  return problem.processDefinitionId === place.processDefinitionId && problem.tenantId === place.tenantId;
}
