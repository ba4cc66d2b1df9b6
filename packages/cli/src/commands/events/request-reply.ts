/** `grevy request PROCESS MESSAGE`: sends a message, and shows the variables of the work that it has triggered. */
import type { Reply } from '@grevy/api';
import { entryOf } from '@grevy/api/unknown-kind';
import { EXACT_JSON } from '@grevy/client';
import type { RestClient } from '../../rest/rest-client.js';
import { formatError } from '../../rest/wait-state.js';
import { durationArgument } from '../../terminal/duration-argument.js';
import { CommandFailure } from '../../terminal/failure.js';
import { joinLines } from '../../terminal/format-text.js';
import { jsonObjectArgument } from '../../terminal/json-argument.js';
import { type OutputOptions, printResult } from '../../terminal/output.js';

interface RequestOptions extends OutputOptions {
  readonly key?: string;
  readonly variables?: string;
  readonly businessId?: string;
  readonly tenant?: string;
  readonly element?: readonly string[];
  readonly variable?: readonly string[];
  readonly timeout: string;
}

const OUTCOMES: Readonly<Record<Exclude<Reply['status'], 'NOT_CORRELATED'>, string>> = {
  COMPLETED: 'has ended',
  ELEMENT: 'has reached an element',
  TERMINATED: 'was terminated',
  INCIDENT: 'has an incident',
  AMBIGUOUS: 'cannot be told from other work',
  TIMEOUT: 'has not ended in time',
};

export async function requestReply(
  process: string,
  name: string,
  rest: RestClient,
  options: RequestOptions,
): Promise<void> {
  const timeoutMs = Math.ceil(durationArgument(options.timeout));
  const variables = await jsonObjectArgument(options.variables ?? '{}', '--variables');
  const { key: correlationKey, businessId, tenant: tenantId } = options;
  const wait = { elementIds: options.element, fetchVariables: options.variable ?? [] };
  const fields = {
    processDefinitionId: process,
    name,
    correlationKey,
    businessId,
    tenantId,
    ...wait,
    requestTimeout: 0,
  };
  const body = `${JSON.stringify(fields).slice(0, -1)},"variables":${variables}}`;
  const sent = await rest.sendText<Reply>('POST', '/grevy/messages/request-reply', body);
  const { processInstanceKey, messageKey, messageVariables } = sent;
  const json =
    processInstanceKey === null
      ? JSON.stringify(sent)
      : await rest.longPoll(
          `/grevy/process-instances/${processInstanceKey}/reply`,
          { messageKey, messageVariables, ...wait },
          timeoutMs,
          (text) => (JSON.parse(text) as Reply).status === 'TIMEOUT',
        );
  // The server's text is printed as it is, so that numbers stay exact.
  if (options.json === true) printResult({}, json, undefined);
  const { status, elementId, reason, incidents, variables: fetched } = EXACT_JSON.parse(json) as Reply;
  if (status === 'NOT_CORRELATED') throw new CommandFailure(reason ?? status);
  const lines = [
    `Process instance ${processInstanceKey} has received the message, and its work ${entryOf(OUTCOMES, status, (other) => `is ${other}`)}${elementId === null ? '' : `: ${elementId}`}`,
    ...incidents.map((each) => `Incident ${each.incidentKey} at ${each.elementId}: ${formatError(each)}`),
    ...(reason === null ? [] : [reason]),
  ];
  if (status !== 'COMPLETED' && status !== 'ELEMENT') throw new CommandFailure(joinLines(lines));
  if (options.variable !== undefined) lines.push(`Variables: ${EXACT_JSON.stringify(fetched)}`);
  if (options.json !== true) printResult({}, joinLines(lines), undefined);
}
