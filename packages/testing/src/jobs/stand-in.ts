/** A mock worker, which ends the jobs of one type with the outcomes that a test declares. */
// oxlint-disable typescript/no-redundant-type-constituents -- the generated types are empty in this package
import type {
  AdHocResult,
  BusinessIdResult,
  ExpectedResult,
  IfTyped,
  JobFailure,
  JobTypes,
  Literal,
  TaskListenerResult,
  VariableArguments,
  Variables,
} from '@grevy/client';
import type { ErrorOrCode } from '../model-types.js';
import type { JobEnd, TestJob } from './test-job.js';

/** A value, or a function that computes the value from a job. */
export type PerJob<Value, T extends string = string> = Value | ((job: TestJob<T>) => Value);

/**
 * Excludes functions from `V`. A function has a `name` and a `length`, so it would otherwise match variables with those names.
 */
type NoFunction<V> = V extends string
  ? V
  : keyof V extends never
    ? V
    : V & { readonly [Symbol.hasInstance]?: never };

type Returning<Expected> = unknown extends Expected ? unknown : (job: never) => Expected;

/** The variables with which a mock worker completes jobs, or a function that returns them as `Result`. */
export type MockOutput<T extends string, Result> = IfTyped<
  | NoFunction<JobTypes<T>['output']>
  | undefined
  | (((job: TestJob<T>) => Result) &
      Returning<ExpectedResult<Result, JobTypes<T>['output'], JobTypes<T>['input']>>),
  PerJob<Variables | undefined>
>;

/**
 * A mock worker whose declared outcomes apply to successive jobs. The last outcome applies to all further jobs.
 * @example
 * engine.jobs('charge').fail({ errorMessage: 'no network' }).complete({ paid: true });
 */
export class StandIn<T extends string = string> {
  readonly #ends: ((job: TestJob) => JobEnd)[] = [];
  #next = 0;

  /**
   * Completes the job with these variables.
   * @param result a business id to assign, or the decision for the job of an ad-hoc sub-process or of a task listener
   */
  complete<Result extends Literal>(
    ...[variables, result]: VariableArguments<
      JobTypes<T>['output'],
      [result?: PerJob<AdHocResult<T> & TaskListenerResult & BusinessIdResult, T> | undefined],
      MockOutput<T, Result>
    >
  ): this {
    return this.#then((job) => ({
      kind: 'complete',
      variables: valueFor(variables, job),
      result: valueFor(result, job),
    }));
  }

  /** Fails the job: one retry less, unless `retries` says otherwise. */
  fail(failure: PerJob<Partial<JobFailure<T>>, T> = {}): this {
    return this.#then((job) => ({ kind: 'fail', ...valueFor(failure, job) }));
  }

  /** Throws a BPMN error, which an error event of the process may catch. */
  throwError(error: PerJob<ErrorOrCode<T>, T>): this {
    return this.#then((job) => {
      const given = valueFor(error, job);
      return { kind: 'throwError', ...(typeof given === 'string' ? { errorCode: given } : given) };
    });
  }

  /** Takes the job and never responds, like a crashed worker, so the job times out. */
  keep(): this {
    return this.#then(() => ({ kind: 'keep' }));
  }

  /** Returns the declared outcome for the next job. */
  endOf(job: TestJob): JobEnd {
    const end = this.#ends[Math.min(this.#next, this.#ends.length - 1)];
    this.#next += 1;
    return end?.(job) ?? { kind: 'keep' };
  }

  /**
   * @internal Makes the next job get the same outcome as the last job. This is for a job that was replaced by a new one before
   * its outcome took effect.
   */
  repeatLastEnd(): void {
    this.#next -= 1;
  }

  #then(end: (job: TestJob) => JobEnd): this {
    this.#ends.push(end);
    return this;
  }
}

function valueFor<T>(given: PerJob<T>, job: TestJob): T {
  return typeof given === 'function' ? (given as (job: TestJob) => T)(job) : given;
}
