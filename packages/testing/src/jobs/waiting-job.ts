/**
 * The job that is currently waiting at an element. A test gets it with `engine.jobAt('check')`, for example to complete or fail
 * it.
 */
import type {
  AdHocResult,
  BusinessIdResult,
  JobFailure,
  TaskListenerResult,
  VariableArguments,
  Variables,
} from '@grevy/client';
import type { EngineState } from '@grevy/engine';
import type { Key, ValueOf } from '@grevy/protocol';
import type { ActorOption } from '../actor.js';
import type { ErrorOrCode } from '../model-types.js';
import { userTasksAsJobs } from '../user-tasks/user-tasks-as-jobs.js';
import type { JobEnd } from './test-job.js';

export class WaitingJob<T extends string = string, Output = Variables> {
  /**
   * Creates a handle for a waiting job.
   * @param end ends the job, and resolves when the engine is idle again
   * @internal
   */
  constructor(
    private readonly end: (end: JobEnd) => Promise<void>,
    private readonly setRetries: (retries: number) => Promise<void>,
  ) {}

  /**
   * Completes the job.
   * @param result a business id to assign, the decision of an ad-hoc sub-process or a task listener, or the user who completes a
   * user task
   */
  complete(
    ...[variables, { as, ...result } = {}]: VariableArguments<
      Output,
      [result?: (AdHocResult<T> & TaskListenerResult & BusinessIdResult & ActorOption) | undefined]
    >
  ): Promise<void> {
    return this.end({
      kind: 'complete',
      variables: variables as Variables | undefined,
      result: Object.keys(result).length > 0 ? result : undefined,
      as,
    });
  }

  /** Fails the job with one retry less, unless `retries` is given. */
  fail(failure: Partial<JobFailure<T>> = {}): Promise<void> {
    return this.end({ kind: 'fail', ...failure });
  }

  /** Throws a BPMN error, which an error event of the process may catch. */
  throwError(error: ErrorOrCode<T>): Promise<void> {
    return this.end({ kind: 'throwError', ...(typeof error === 'string' ? { errorCode: error } : error) });
  }

  /** Sets the job's retries. A job without retries needs this before its incident can be resolved. */
  updateRetries(retries: number): Promise<void> {
    return this.setRetries(retries);
  }
}

/** Returns the jobs and native user tasks that can be worked on at an element, in the order of their creation. */
export function jobsAt(
  state: EngineState,
  elementId: string,
): readonly { readonly key: Key; readonly value: ValueOf<'JOB'> }[] {
  return [...state.jobs.entries()]
    .filter(([, { value, state: jobState }]) => value.elementId === elementId && jobState !== 'ERROR_THROWN')
    .map(([key, { value }]) => ({ key: key as Key, value }))
    .concat(userTasksAsJobs(state).filter(({ value }) => value.elementId === elementId))
    .sort((a, b) => a.key - b.key);
}

/**
 * Returns the job with this 1-based number at an element.
 * @throws Error that lists the waiting jobs, if there is no such job
 */
export function jobWaitingAt(states: readonly EngineState[], elementId: string, number: number) {
  const job = states.flatMap((state) => jobsAt(state, elementId))[number - 1];
  if (job === undefined) {
    const jobs = states.flatMap((state) =>
      [...state.jobs.entries()].map(([, { value }]) => `'${value.elementId}'`),
    );
    const places = jobs.length === 0 ? 'No job waits anywhere.' : `Jobs wait at ${jobs.join(', ')}.`;
    throw new Error(`No job ${number === 1 ? '' : `number ${number} `}waits at '${elementId}'. ${places}`);
  }
  return job;
}
