/** What a test does with the jobs of one type: `engine.jobs('charge')`. */
import type { AdHocResult, JobError, JobFailure, JobTypes, Literal, TaskListenerResult } from '@grevy/client';
import { StandIn, type MockOutput, type PerJob } from './stand-in.js';
import type { StandIns } from './stand-ins.js';
import type { TestJob } from './test-job.js';

/** Each method declares a new stand-in, which replaces the one before; further ways may follow (see `StandIn`). */
export class JobsOfType<T extends string = string> {
  /** @internal */
  constructor(
    private readonly type: string,
    private readonly standIns: StandIns,
  ) {}

  /** Jobs that stand-ins have taken so far, in order. */
  get taken(): readonly TestJob<T>[] {
    return this.standIns.taken.filter(({ type }) => type === this.type);
  }

  complete<Result extends Literal>(
    variables?: MockOutput<T, Result>,
    result?: PerJob<AdHocResult<T> & TaskListenerResult, T>,
  ): StandIn<T> {
    return this.#declare().complete(variables, result);
  }

  fail(failure?: PerJob<Partial<JobFailure<T>>, T>): StandIn<T> {
    return this.#declare().fail(failure);
  }

  throwError(error: PerJob<JobError<T> | JobTypes<T>['errorCode'], T>): StandIn<T> {
    return this.#declare().throwError(error);
  }

  keep(): StandIn<T> {
    return this.#declare().keep();
  }

  #declare(): StandIn<T> {
    return this.standIns.declare(this.type, new StandIn());
  }
}
