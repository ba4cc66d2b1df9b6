/**
 * The checks behind assertions about process instances. Each returns its result with the texts for a failure message.
 * `matchers.ts` and `assert-that.ts` expose them to tests.
 */
import { isDeepStrictEqual } from 'node:util';
import type { ElementId, JsonValue } from '@grevy/client';
import type { ProcessIncident } from '../process/open-incidents.js';
import type { ProcessInstance } from '../process/process-instance.js';
import { quotedList } from '../quoted-list.js';
import type { TestUserTask } from '../user-tasks/test-user-task.js';
import { requireElementOrCalled, requireElements, requireProcess } from './known-ids.js';

export interface CheckResult {
  readonly isTrue: boolean;
  /** The text that follows "Expected the process instance to" in a failure message, such as `have completed`. */
  readonly expectation: string;
  /** The text that follows "but" in a failure message, such as `it is active`. */
  readonly truth: string;
}

export interface ExpectedIncident {
  readonly errorType?: string;
  /** A substring of the incident's error message, or a pattern that the message must match. */
  readonly errorMessage?: string | RegExp;
  /** The element that has the incident, or a call activity that leads to it. */
  readonly elementId?: ElementId;
}

export type Equals = (actual: unknown, expected: unknown) => boolean;

export const CHECKS = {
  beActive: (instance: ProcessInstance) => stateCheck(instance, 'active', 'be active'),
  beSuspended: (instance: ProcessInstance) => stateCheck(instance, 'suspended', 'be suspended'),
  haveCompleted: (instance: ProcessInstance) => stateCheck(instance, 'completed', 'have completed'),
  haveTerminated: (instance: ProcessInstance) => stateCheck(instance, 'terminated', 'have been terminated'),

  /** Checks that the instance has passed these elements and sequence flows in this order. Others may lie between them. */
  havePassed(instance: ProcessInstance, ...elementIds: readonly string[]): CheckResult {
    requireElements(instance, elementIds);
    let found = 0;
    for (const id of instance.trail) if (id === elementIds[found]) found += 1;
    const missing = elementIds[found];
    const isThere = missing !== undefined && instance.trail.includes(missing);
    return {
      isTrue: missing === undefined,
      expectation: `have passed ${quotedList(elementIds)}${elementIds.length > 1 ? ' in this order' : ''}`,
      truth:
        missing === undefined
          ? 'it has'
          : `it has not passed '${missing}'${isThere ? ` after '${elementIds[found - 1] ?? ''}'` : ''}`,
    };
  },

  /** Checks how often an element was completed. A multi-instance activity counts once for each completed item. */
  havePassedTimes(instance: ProcessInstance, elementId: string, times: number): CheckResult {
    requireElements(instance, [elementId]);
    const emptyLoops = instance.passed.filter(
      (element) => element.elementId === elementId && element.elementType === 'MULTI_INSTANCE_BODY',
    );
    const count = instance.trail.filter((id) => id === elementId).length - emptyLoops.length;
    return {
      isTrue: count === times,
      expectation: `have passed '${elementId}' ${timesText(times)}`,
      truth: `it has passed it ${timesText(count)}`,
    };
  },

  /** Checks that the instance waits at all of these elements. It may wait at other elements too. */
  waitAt(instance: ProcessInstance, ...elementIds: readonly string[]): CheckResult {
    requireElements(instance, elementIds);
    const waiting = new Set(instance.waiting.map(({ elementId }) => elementId));
    const missing = elementIds.filter((id) => !waiting.has(id));
    return {
      isTrue: missing.length === 0,
      expectation: `wait at ${quotedList(elementIds)}`,
      truth: missing.length === 0 ? 'it does' : `it does not wait at ${quotedList(missing)}`,
    };
  },

  /** Checks that the element has an open user task with the expected values. */
  haveUserTask(
    instance: ProcessInstance,
    elementId: string,
    expected: Partial<TestUserTask> = {},
  ): CheckResult {
    requireElements(instance, [elementId]);
    const found = instance.userTasks
      .filter((task) => task.elementId === elementId)
      .map((task) => Object.fromEntries(Object.entries(task).filter(([name]) => name in expected)));
    const values = (task: object) => (Object.keys(task).length === 0 ? '' : ` with ${JSON.stringify(task)}`);
    return {
      isTrue: found.some((task) => isDeepStrictEqual(task, expected)),
      expectation: `have a user task at '${elementId}'${values(expected)}`,
      truth:
        found.length === 0
          ? 'it has none there'
          : `it has ${found.map((task) => `one${values(task)}`).join(' and ')}`,
    };
  },

  /** Checks a variable of the process instance. A local variable counts only if the instance has no variable of this name. */
  haveVariable(
    instance: ProcessInstance,
    equals: Equals,
    name: string,
    ...expected: readonly [] | readonly [value: unknown]
  ): CheckResult {
    const variables = { ...instance.allVariables, ...instance.variables };
    const isThere = Object.hasOwn(variables, name);
    const actual: JsonValue | undefined = isThere ? variables[name] : undefined;
    const value = expected.length === 0 ? '' : ` = ${json(expected[0])}`;
    return {
      isTrue: isThere && (expected.length === 0 || equals(actual, expected[0])),
      expectation: `have the variable ${name}${value}`,
      truth: isThere ? `${name} is ${json(actual)}` : `there is no variable of this name`,
    };
  },

  /** Checks that the instance, or an instance that it has called, has an unresolved incident. */
  haveIncident(instance: ProcessInstance, expected: ExpectedIncident = {}): CheckResult {
    const { incidents } = instance;
    const { elementId: place } = expected;
    const candidates = place === undefined ? incidents : instance.incidentsAt(place);
    // Check that the element ID exists in the model only if no incident has it. The incident of an uncaught error has a special
    // element ID, which is not in the model.
    if (place !== undefined && candidates.length === 0) requireElementOrCalled(instance, place);
    const wanted = Object.entries(expected).map(([name, value]) => `${name} ${String(value)}`);
    return {
      isTrue: candidates.some((incident) => isLike(incident, expected)),
      expectation: `have an incident${wanted.length === 0 ? '' : ` with ${wanted.join(', ')}`}`,
      truth: incidents.length === 0 ? 'it has none' : `it has ${incidents.map(incidentText).join('; ')}`,
    };
  },

  /** Whether a call activity has started this process. */
  haveCalled(instance: ProcessInstance, processId: string): CheckResult {
    requireProcess(instance, processId);
    const called = instance.called.map((child) => child.processId);
    return {
      isTrue: called.includes(processId),
      expectation: `have called the process '${processId}'`,
      truth: called.length === 0 ? 'it has called none' : `it has called ${quotedList(called)}`,
    };
  },
} as const;

export const DEEP_EQUALS: Equals = isDeepStrictEqual;

/** Builds the complete message for a failed check. */
export function failureMessage(instance: ProcessInstance, check: CheckResult, isNegated = false): string {
  const { expectation, truth } = check;
  const waiting = instance.waiting.map(({ elementId, reason }) => `  at '${elementId}' ${reason}`);
  const missed = instance.missedMessages.map((line) => `  ${line}`);
  return [
    `Expected the instance of process '${instance.processId}' ${isNegated ? 'not to' : 'to'} ${expectation}, but ${truth}.`,
    ...(waiting.length === 0 ? [] : ['', 'It waits', ...waiting]),
    ...(missed.length === 0 ? [] : ['', 'Messages that have not reached it', ...missed]),
    '',
    'What has happened',
    ...instance.story,
  ].join('\n');
}

function stateCheck(
  instance: ProcessInstance,
  state: ProcessInstance['state'],
  expectation: string,
): CheckResult {
  return { isTrue: instance.state === state, expectation, truth: `it is ${instance.state}` };
}

function isLike(incident: ProcessIncident, { errorType, errorMessage }: ExpectedIncident): boolean {
  if (errorType !== undefined && errorType !== incident.errorType) return false;
  if (errorMessage === undefined) return true;
  return typeof errorMessage === 'string'
    ? incident.errorMessage.includes(errorMessage)
    : errorMessage.test(incident.errorMessage);
}

function incidentText({ errorType, errorMessage, elementId, calledProcessId }: ProcessIncident): string {
  const process = calledProcessId === undefined ? '' : ` in the called process '${calledProcessId}'`;
  return `${errorType} at '${elementId}'${process}: ${errorMessage}`;
}

function timesText(count: number): string {
  return count === 1 ? 'once' : `${count} times`;
}

function json(value: unknown): string {
  return (
    JSON.stringify(value, (_, item: unknown) => (typeof item === 'bigint' ? String(item) : item)) ??
    String(value)
  );
}
