/** Provides the checks of process instances as `expect` matchers, for both Vitest and Jest. */
import type { ProcessId, ProcessTypes } from '@grevy/client';
import type { ElementIdIn, VariableValue } from '../model-types.js';
import { ProcessInstance } from '../process/process-instance.js';
import type { TestUserTask } from '../user-tasks/test-user-task.js';
import {
  CHECKS,
  DEEP_EQUALS,
  failureMessage,
  type CheckResult,
  type Equals,
  type ExpectedIncident,
} from './checks.js';

type ProcessOf<Received> = [Awaited<Received>] extends [
  { readonly processId: infer P extends string } | undefined,
]
  ? P
  : string;

/**
 * The matchers of `expect(instance)`. `R` is a matcher's return type in the test runner, and `Received` is the type of the
 * instance.
 */
export interface ProcessMatchers<R = void, Received = unknown, P extends string = ProcessOf<Received>> {
  toBeActive(): R;
  toBeSuspended(): R;
  toHaveCompleted(): R;
  toHaveTerminated(): R;
  /** Asserts that the instance has passed these elements or sequence flows in this order. Others may lie between them. */
  toHavePassed(...elementIds: readonly ElementIdIn<P>[]): R;
  toHavePassedTimes(elementId: ElementIdIn<P>, times: number): R;
  toWaitAt(...elementIds: readonly ElementIdIn<P>[]): R;
  /** Asserts that the element has an open user task with the expected values. */
  toHaveUserTask(elementId: ElementIdIn<P>, expected?: Partial<TestUserTask>): R;
  toHaveVariable<Name extends ProcessTypes<P>['variableName']>(
    name: Name,
    ...value: readonly [] | readonly [VariableValue<P, Name>]
  ): R;
  /** Asserts that the instance, or an instance that it has called, has an unresolved incident. */
  toHaveIncident(expected?: ExpectedIncident): R;
  toHaveCalled(processId: ProcessId): R;
}

interface MatcherResult {
  readonly pass: boolean;
  message(): string;
}

/** The part of a matcher's `this` that both Vitest and Jest provide. */
interface MatcherContext {
  readonly isNot?: boolean;
  readonly equals?: Equals;
}

function matcher<A extends readonly unknown[]>(
  check: (instance: ProcessInstance, ...expected: A) => CheckResult,
) {
  return function (this: MatcherContext, received: unknown, ...expected: A): MatcherResult {
    const instance = instanceOf(received);
    const result = check(instance, ...expected);
    return { pass: result.isTrue, message: () => failureMessage(instance, result, this.isNot === true) };
  };
}

/** The matchers to register with `expect.extend(processMatchers)`. */
export const processMatchers = {
  toBeActive: matcher(CHECKS.beActive),
  toBeSuspended: matcher(CHECKS.beSuspended),
  toHaveCompleted: matcher(CHECKS.haveCompleted),
  toHaveTerminated: matcher(CHECKS.haveTerminated),
  toHavePassed: matcher(CHECKS.havePassed),
  toHavePassedTimes: matcher(CHECKS.havePassedTimes),
  toWaitAt: matcher(CHECKS.waitAt),
  toHaveUserTask: matcher(CHECKS.haveUserTask),
  toHaveVariable(
    this: MatcherContext,
    received: unknown,
    name: string,
    ...value: readonly [] | readonly [unknown]
  ): MatcherResult {
    // The test runner's `equals` is preferred, because it supports asymmetric matchers such as `expect.any`.
    const equals = this.equals ?? DEEP_EQUALS;
    const check = (instance: ProcessInstance): CheckResult =>
      CHECKS.haveVariable(instance, equals, name, ...value);
    return matcher(check).call(this, received);
  },
  toHaveIncident: matcher(CHECKS.haveIncident),
  toHaveCalled: matcher(CHECKS.haveCalled),
};

function instanceOf(received: unknown): ProcessInstance {
  if (received instanceof ProcessInstance) return received as ProcessInstance;
  throw new TypeError(
    'Expected a process instance, such as `await engine.start(…)` gives. Is an `await` missing before it?',
  );
}
