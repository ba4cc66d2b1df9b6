/** Prints failed jobs and the new entries of the server's list of problems (ADR 301), each with a link into the monitor. */
import type { Job, ListedProblem } from '@grevy/api';
import { summaryOf } from '@grevy/api/error-messages';
import { formatUnchecked, problemWordsOf } from '@grevy/api/problem-words';
import { similarNames } from '@grevy/bpmn/data-flow';
import type { DevelopmentServer } from '@grevy/server/development';
import { APPLICATION_START_MS } from '../limits.js';
import { counted } from '../terminal/counted.js';
import { formatDate } from '../terminal/format-date.js';
import { printLine } from './dev-output.js';
import { formatText } from '../terminal/format-text.js';

export class ProblemReport {
  readonly #startedMs = Date.now();
  #applicationStartedMs = -Infinity;
  /** The identifiers of the problems and failed jobs that the previous poll found, so that they are not printed again. */
  #printed: ReadonlySet<string> = new Set();

  constructor(
    private readonly server: DevelopmentServer,
    private readonly monitorUrl: string,
  ) {}

  applicationStarted(): void {
    this.#applicationStartedMs = performance.now();
  }

  async print(): Promise<void> {
    const list = await this.server.problems();
    // Jobs without retries are left out, because their incidents are already in the list of problems.
    const failed = (await this.server.failedJobs()).filter(
      ({ retries, endTime }) => retries > 0 && (endTime === null || Date.parse(endTime) >= this.#startedMs),
    );
    const polledTypes = await this.server.polledJobTypes();
    const isStarting = performance.now() - this.#applicationStartedMs < APPLICATION_START_MS;
    const current = new Set<string>();
    const isNew = (...parts: readonly unknown[]): boolean => {
      const identity = JSON.stringify(parts);
      current.add(identity);
      return !this.#printed.has(identity);
    };

    const newlyFailed = failed.filter(({ jobKey, failedAttempts }) => isNew(jobKey, failedAttempts));
    for (const job of new Map(newlyFailed.map((each) => [each.type, each])).values())
      printLine(this.#formatFailure(job, newlyFailed.filter(({ type }) => type === job.type).length));
    for (const problem of list.items) {
      const { kind, tenantId, processDefinitionId, jobType, search, lastDate, missingPermission } = problem;
      if (kind === 'unserved-jobs' && isStarting) continue;
      if (
        isNew(
          kind,
          tenantId,
          processDefinitionId,
          jobType,
          search,
          lastDate,
          missingPermission,
          problem.reason,
        )
      )
        printLine(this.#formatProblem(problem, polledTypes));
    }
    for (const line of formatUnchecked(list)) if (isNew(line)) printLine(line);
    this.#printed = current;
  }

  #formatFailure(job: Job, count: number): string {
    const { type, elementId, processDefinitionId, errorMessage, retryDate, processInstanceKey } = job;
    const retry = retryDate === null ? '' : ` (retry at ${formatDate(retryDate)})`;
    return (
      `${counted(count, 'failed job')} of the type '${formatText(type)}' at '${elementId}' in '${processDefinitionId}': ` +
      `${summaryOf(errorMessage ?? '') || 'No error message'}${retry}\n  ${this.monitorUrl}/processes/${processInstanceKey}`
    );
  }

  #formatProblem(problem: ListedProblem, polledTypes: ReadonlySet<string>): string {
    const { kind, count, jobType, elementId, processDefinitionId, processInstanceKey, search } = problem;
    const { counted: nouns, describe } = problemWordsOf(kind);
    if (kind === 'server') return `${describe(problem)}\n  ${this.monitorUrl}/cluster`;
    const type = jobType === undefined ? '' : ` of the type '${formatText(jobType)}'`;
    const element = elementId === undefined ? '' : ` at '${elementId}'`;
    const [similar] =
      kind === 'unserved-jobs' && jobType !== undefined && !polledTypes.has(jobType)
        ? similarNames(jobType, polledTypes)
        : [];
    const hint = similar === undefined ? '' : ` A worker polls for the similar type '${similar.name}'.`;
    const query = new URLSearchParams({ process: processDefinitionId, q: search }).toString();
    const page = processInstanceKey === undefined || count > 1 ? `?${query}` : `/${processInstanceKey}`;
    return (
      `${count} ${nouns[count === 1 ? 0 : 1]}${type}${element} in '${processDefinitionId}': ` +
      `${formatText(describe(problem) + hint)}\n  ${this.monitorUrl}/processes${page}`
    );
  }
}
