/** Explains a timeout of the wait for a result: which instance is still running, and what it waits for. */
import type { Items, ProcessInstance, SearchPage, WaitState } from '@grevy/api';
import type { RestClient } from './rest-client.js';
import { formatReason, waitContextOf } from './wait-state.js';
import { joinLines } from '../terminal/format-text.js';

/** The `Date` header of the server's responses has a precision of whole seconds. */
const CLOCK_PRECISION_MS = 1_000;

/**
 * Describes the process instance that is still running after the wait for its result has timed out. A timeout does not return the
 * instance's key, so the instance is searched for by process and start time.
 * @param process the ID of the process, or the key of one of its versions
 * @param startedMs when the call began, by the clock of this machine
 */
export async function unfinishedInstance(
  process: { readonly id: string } | { readonly key: string },
  startedMs: number,
  rest: RestClient,
): Promise<string> {
  const of = 'id' in process ? { processDefinitionId: process.id } : { processDefinitionKey: process.key };
  const { items } = await rest.send<SearchPage<ProcessInstance>>('POST', '/process-instances/search', {
    filter: { ...of, state: 'ACTIVE', parentProcessInstanceKey: { $exists: false } },
    sort: [{ field: 'startDate', order: 'DESC' }],
  });
  const sinceMs = startedMs + rest.clockAheadMs - CLOCK_PRECISION_MS;
  const candidates = items.filter(({ startDate }) => Date.parse(startDate) >= sinceMs);
  const [instance, second] = candidates;
  if (instance === undefined) return 'The instance keeps running, unless it has ended by now.';
  const key = instance.processInstanceKey;
  if (second !== undefined) {
    return `The instance keeps running. It is one of the ${candidates.length} that "grevy instances" shows first.`;
  }
  return joinLines([
    `Process instance ${key} is still running.`,
    ...(await waitingLines(instance, rest)),
    `Inspect it with: grevy instance ${key}`,
  ]);
}

async function waitingLines(instance: ProcessInstance, rest: RestClient): Promise<readonly string[]> {
  const key = instance.processInstanceKey;
  const waiting = await rest.send<Items<WaitState>>('GET', `/grevy/process-instances/${key}/waiting-reasons`);
  const context = await waitContextOf(waiting.items, rest);
  return waiting.items.map(
    (place) => `It waits at ${place.elementId} for ${formatReason(place, context, instance)}`,
  );
}
