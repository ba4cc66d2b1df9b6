/** Wraps the checks of process instances as assertions that throw, so that they work with node:test and any other test runner. */
import { AssertionError } from 'node:assert';
import type { ProcessId, ProcessTypes } from '@grevy/client';
import type { ElementIdIn, VariableValue } from '../model-types.js';
import type { ProcessInstance } from '../process/process-instance.js';
import type { TestUserTask } from '../user-tasks/test-user-task.js';
import { CHECKS, DEEP_EQUALS, failureMessage, type CheckResult, type ExpectedIncident } from './checks.js';

/**
 * Returns chainable assertions about a process instance.
 * @example
 * assertThat(order).hasPassed('charge', 'ship').hasVariable('paid', true).hasCompleted();
 */
export function assertThat<P extends string>(instance: ProcessInstance<P>): ProcessAssertions<P> {
  return new ProcessAssertions(instance);
}

/** Assertions about a process instance. A failed assertion throws an AssertionError that describes what happened instead. */
export class ProcessAssertions<P extends string = string> {
  constructor(private readonly instance: ProcessInstance) {}

  isActive(): this {
    return this.#assert(CHECKS.beActive(this.instance));
  }

  isSuspended(): this {
    return this.#assert(CHECKS.beSuspended(this.instance));
  }

  hasCompleted(): this {
    return this.#assert(CHECKS.haveCompleted(this.instance));
  }

  hasTerminated(): this {
    return this.#assert(CHECKS.haveTerminated(this.instance));
  }

  /** Asserts that the instance has passed these elements or sequence flows in this order. Others may lie between them. */
  hasPassed(...elementIds: readonly ElementIdIn<P>[]): this {
    return this.#assert(CHECKS.havePassed(this.instance, ...elementIds));
  }

  hasPassedTimes(elementId: ElementIdIn<P>, times: number): this {
    return this.#assert(CHECKS.havePassedTimes(this.instance, elementId, times));
  }

  waitsAt(...elementIds: readonly ElementIdIn<P>[]): this {
    return this.#assert(CHECKS.waitAt(this.instance, ...elementIds));
  }

  /** Asserts that the element has an open user task with the expected values. */
  hasUserTask(elementId: ElementIdIn<P>, expected?: Partial<TestUserTask>): this {
    return this.#assert(CHECKS.haveUserTask(this.instance, elementId, expected));
  }

  hasVariable<Name extends ProcessTypes<P>['variableName']>(
    name: Name,
    ...value: readonly [] | readonly [VariableValue<P, Name>]
  ): this {
    return this.#assert(CHECKS.haveVariable(this.instance, DEEP_EQUALS, name, ...value));
  }

  /** Asserts that the instance, or an instance that it has called, has an unresolved incident. */
  hasIncident(expected?: ExpectedIncident): this {
    return this.#assert(CHECKS.haveIncident(this.instance, expected));
  }

  hasNoIncident(): this {
    const check = CHECKS.haveIncident(this.instance);
    return this.#assert({ ...check, isTrue: !check.isTrue, expectation: 'have no incident' });
  }

  hasCalled(processId: ProcessId): this {
    return this.#assert(CHECKS.haveCalled(this.instance, processId));
  }

  #assert(check: CheckResult): this {
    if (check.isTrue) return this;
    throw new AssertionError({ message: failureMessage(this.instance, check) });
  }
}
