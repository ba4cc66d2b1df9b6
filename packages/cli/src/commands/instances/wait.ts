/** `grevy wait KEY`: waits for the next step of a process instance. */
import type { NextStep } from '@grevy/api';
import { EXACT_JSON } from '@grevy/client';
import { entryOf } from '@grevy/api/unknown-kind';
import type { RestClient } from '../../rest/rest-client.js';
import { formatError } from '../../rest/wait-state.js';
import { durationArgument } from '../../terminal/duration-argument.js';
import { CommandFailure } from '../../terminal/failure.js';
import { keyArgument } from '../../terminal/key-argument.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';
import { ProgressLine } from '../../terminal/progress-line.js';
import { instance } from './instance.js';
import { formatName, joinLines } from '../../terminal/format-text.js';

interface WaitOptions extends OutputOptions {
  readonly element?: readonly string[];
  readonly onlyNamed?: true;
  readonly variable?: readonly string[];
  readonly after?: string;
  readonly timeout: string;
}

const HEADLINES: Readonly<Record<Exclude<NextStep['status'], 'TIMEOUT'>, string>> = {
  COMPLETED: 'has completed',
  TERMINATED: 'was canceled',
  ENDED: 'has ended',
  USER_TASK: 'has an open user task',
  INCIDENT: 'has an incident',
  ELEMENT: 'has reached an element',
};

export async function wait(key: string, rest: RestClient, options: WaitOptions): Promise<void> {
  const timeoutMs = Math.ceil(durationArgument(options.timeout));
  const body = {
    elementIds: options.element,
    onlyNamed: options.onlyNamed,
    fetchVariables: options.variable,
    afterKey: options.after,
  };
  const step = rest.longPoll(
    `/grevy/process-instances/${keyArgument(key)}/next-step`,
    body,
    timeoutMs,
    (text) => (JSON.parse(text) as NextStep).status === 'TIMEOUT',
  );
  const json = await new ProgressLine(options.json !== true).during('Waiting for the next step', step);
  const { status, userTasks, incidents, elements, waitingFor, hasMoreItems, variables } = EXACT_JSON.parse(
    json,
  ) as NextStep;
  // The server's text is printed as it is, so that numbers stay exact.
  if (options.json === true) printResult({}, json, undefined);
  if (status === 'TIMEOUT') {
    if (options.json !== true && waitingFor.length > 0) await instance(key, rest, {});
    throw new CommandFailure(
      `Process instance ${key} has not reached a next step within ${options.timeout}.`,
    );
  }
  const lines = [
    `Process instance ${key} ${entryOf(HEADLINES, status, (name) => `has a next step: ${name}`)}`,
    ...userTasks.map((task) => `User task ${task.userTaskKey}: ${formatName(task.name ?? task.elementId)}`),
    ...incidents.map((each) => `Incident ${each.incidentKey} at ${each.elementId}: ${formatError(each)}`),
    ...elements.map((each) => `Element ${each.elementInstanceKey}: ${each.elementId}`),
    ...(hasMoreItems ? ['There are more than these.'] : []),
    ...(options.variable === undefined ? [] : [`Variables: ${EXACT_JSON.stringify(variables)}`]),
  ];
  if (options.json !== true) printResult({}, joinLines(lines), undefined);
}
