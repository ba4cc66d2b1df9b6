/** The mock workers of a test engine, by job type. They access the partitions directly and synchronously, without a gateway. */
import { USER_TASK_JOB_TYPE } from '@grevy/bpmn';
import { businessIdOfJob } from '@grevy/engine';
import { NO_KEY, VALUE_TYPES, type Key } from '@grevy/protocol';
import { DEFAULT_JOB_TIMEOUT_MS, JOBS_PER_ACTIVATION } from '../limits.js';
import { requestOf } from '../partition/command-requests.js';
import type { MemoryPartitions } from '../partition/memory-partitions.js';
import { userTasksAsJobs } from '../user-tasks/user-tasks-as-jobs.js';
import { jobEndRequest } from './job-end-request.js';
import type { StandIn } from './stand-in.js';
import { testJob, type TestJob } from './test-job.js';

const WORKER = 'stand-in';

export class StandIns {
  /** The jobs that mock workers have taken, in order. */
  readonly taken: TestJob[] = [];
  readonly #byType = new Map<string, StandIn>();
  readonly #takenUserTasks = new Set<Key>();
  /** An error that a test's callback threw, or a partition's rejection. The test's next call throws it. */
  #failure: Error | undefined;

  /** Creates the registry of mock workers, which take the jobs of the tenants `tenantIds`. */
  constructor(
    private readonly partitions: Pick<MemoryPartitions, 'submit' | 'all'>,
    private readonly tenantIds: readonly string[],
  ) {}

  /** Registers a mock worker. It takes the jobs that are already waiting as soon as the test next awaits. */
  declare(type: string, standIn: StandIn): StandIn {
    this.#byType.set(type, standIn);
    queueMicrotask(() => {
      for (const { state } of this.partitions.all) this.jobsAvailable(type, state.partitionId);
      this.takeUserTasks();
    });
    return standIn;
  }

  jobsAvailable(type: string, partitionId: number): void {
    const standIn = this.#byType.get(type);
    if (standIn !== undefined) this.#activate(type, partitionId, standIn);
  }

  /** Passes each native user task once to the mock worker for user task jobs. */
  takeUserTasks(): void {
    const standIn = this.#byType.get(USER_TASK_JOB_TYPE);
    if (standIn === undefined) return;
    const tasks = this.partitions.all.flatMap(({ state }) =>
      userTasksAsJobs(state).map((task) => ({ state, ...task })),
    );
    for (const { state, key, value } of tasks) {
      if (this.#takenUserTasks.has(key)) continue;
      this.#takenUserTasks.add(key);
      this.#handle(testJob(key, value, businessIdOfJob(state, key, value)), key, standIn);
    }
  }

  /** Returns and clears the first error that a mock worker has thrown since this method was last called. */
  takeFailure(): Error | undefined {
    const failure = this.#failure;
    this.#failure = undefined;
    return failure;
  }

  #activate(type: string, partitionId: number, standIn: StandIn): void {
    const value = VALUE_TYPES.JOB_BATCH.value.create({
      type,
      worker: WORKER,
      timeout: DEFAULT_JOB_TIMEOUT_MS,
      maxJobsToActivate: JOBS_PER_ACTIVATION,
      tenantIds: this.tenantIds,
      fetchesBusinessIds: true,
    });
    const request = requestOf('JOB_BATCH', 'ACTIVATE', NO_KEY, value, this.tenantIds);
    this.partitions.submit({ ...request, partitionId }, (outcome) => {
      if (outcome.kind !== 'accepted' || outcome.record.valueType !== 'JOB_BATCH') return;
      const { jobKeys, jobs, businessIds } = outcome.record.value;
      for (const [index, job] of jobs.entries()) {
        const key = jobKeys[index];
        if (key !== undefined) this.#handle(testJob(key, job, businessIds[index] ?? ''), key, standIn);
      }
      if (jobs.length > 0) this.#activate(type, partitionId, standIn);
    });
  }

  #handle(job: TestJob, key: Key, standIn: StandIn): void {
    this.taken.push(job);
    try {
      const request = jobEndRequest(key, job.retries, standIn.endOf(job));
      if (request === undefined) return;
      this.partitions.submit({ ...request, authorizedTenants: this.tenantIds }, (outcome) => {
        if (outcome.kind !== 'rejected') return;
        // An ad-hoc sub-process replaces its job whenever a flow inside it ends. The mock worker's result for the old job is then
        // rejected, which must not fail the test.
        const isReplaced =
          job.kind === 'AD_HOC_SUB_PROCESS' && !this.partitions.all.some(({ state }) => state.jobs.has(key));
        if (isReplaced) standIn.repeatLastEnd();
        else this.#failure ??= new Error(outcome.reason);
      });
    } catch (error) {
      this.#failure ??= new Error(
        `The mock worker for jobs of type '${job.type}' has failed: ${String(error)}`,
        {
          cause: error,
        },
      );
    }
  }
}
