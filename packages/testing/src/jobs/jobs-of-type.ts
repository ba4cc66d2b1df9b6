/** What a test does with the jobs of one type: `engine.jobs('charge')`. */
import type {
  AdHocResult,
  JobFailure,
  JobTypes,
  Literal,
  TaskListenerResult,
  VariableArguments,
} from '@grevy/client';
import type { ErrorOrCode } from '../model-types.js';
import { StandIn, type MockOutput, type PerJob } from './stand-in.js';
import type { StandIns } from './stand-ins.js';
import type { TestJob } from './test-job.js';

/**
 * Declares mock workers for one job type. Each method replaces the previous mock worker, and further outcomes can be chained (see
 * `StandIn`).
 */
export class JobsOfType<T extends string = string> {
  /** @internal */
  constructor(
    private readonly type: string,
    private readonly standIns: StandIns,
  ) {}

  /** The jobs that mock workers have taken so far, in order. */
  get taken(): readonly TestJob<T>[] {
    return this.standIns.taken.filter(({ type }) => type === this.type);
  }

  complete<Result extends Literal>(
    ...[variables, result]: VariableArguments<
      JobTypes<T>['output'],
      [result?: PerJob<AdHocResult<T> & TaskListenerResult, T> | undefined],
      MockOutput<T, Result>
    >
  ): StandIn<T> {
    return this.#declare().complete(variables, result);
  }

  fail(failure?: PerJob<Partial<JobFailure<T>>, T>): StandIn<T> {
    return this.#declare().fail(failure);
  }

  throwError(error: PerJob<ErrorOrCode<T>, T>): StandIn<T> {
    return this.#declare().throwError(error);
  }

  keep(): StandIn<T> {
    return this.#declare().keep();
  }

  #declare(): StandIn<T> {
    return this.standIns.declare(this.type, new StandIn());
  }
}
