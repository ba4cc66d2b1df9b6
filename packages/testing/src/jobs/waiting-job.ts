/** The job that waits at one element now, for a test that ends it once: `engine.jobAt('check')`. */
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
   * @param end ends the job, and resolves when the process is at rest again
   * @internal
   */
  constructor(
    private readonly end: (end: JobEnd) => Promise<void>,
    private readonly setRetries: (retries: number) => Promise<void>,
  ) {}

  /** @param result a business id to assign, or the decision for the job of an ad-hoc sub-process or of a task listener; for a user task, who completes it */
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

  /** One retry less, unless `retries` says otherwise. */
  fail(failure: Partial<JobFailure<T>> = {}): Promise<void> {
    return this.end({ kind: 'fail', ...failure });
  }

  /** Throws a BPMN error, which an error event of the process may catch. */
  throwError(error: ErrorOrCode<T>): Promise<void> {
    return this.end({ kind: 'throwError', ...(typeof error === 'string' ? { errorCode: error } : error) });
  }

  /** For a job without retries, before its incident is resolved. */
  updateRetries(retries: number): Promise<void> {
    return this.setRetries(retries);
  }
}

/** Jobs that somebody could work on at an element, native user tasks among them, in the order of their creation. */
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

/** @throws Error that says where jobs wait, when none with this number waits at the element */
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
