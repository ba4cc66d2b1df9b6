/** Responds to clients that wait for the result of a process instance that they created (spec 10 §3.2). */
import { type Key, keyToText } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { type Processing, waitsOf } from '../../kernel/processing.js';
import { MAX_WAITS_FOR_RESULT } from '../../limits.js';
import { visibleVariables } from '../../state/variable-scopes.js';

/**
 * Sends the result to the waiting clients. It must run after ELEMENT_COMPLETING, and before ELEMENT_COMPLETED removes the
 * variables.
 */
export function answerAwaitedResult(context: ElementContext): void {
  const { processing, key, value } = context;
  const awaited = processing.takeAwaitedResult(key);
  if (awaited === undefined) return;
  for (const { requestId, fetchVariables } of waitsOf(awaited))
    processing.respondTo(requestId, 'PROCESS_INSTANCE_RESULT', 'COMPLETED', key, {
      bpmnProcessId: value.bpmnProcessId,
      processDefinitionKey: value.processDefinitionKey,
      version: value.version,
      processInstanceKey: key,
      variables: visibleVariables(processing.state, key, fetchVariables),
      tenantId: value.tenantId,
      tags: value.tags,
      businessId: value.businessId,
    });
}

/**
 * Handles a request that repeats an idempotency key and waits for the result. Its client is added to those that already wait for
 * that instance's result (spec 30 §7.5).
 */
export function joinWaitForResult(processing: Processing, key: Key, fetchVariables: readonly string[]): void {
  const { state, awaitedResults } = processing;
  const started = `The idempotency key has already started process instance '${keyToText(key)}'`;
  const awaited = awaitedResults.get(key);
  // If the instance is missing from the state, it has normally ended. The exception is an instance whose result another request
  // already awaits: that instance has just been created, and is not activated yet.
  if (state.isBanned(key) || (awaited === undefined && !state.elementInstances.has(key))) {
    const reason = `${started}, which is no longer running. Its result is not kept: look the instance up by this key`;
    return processing.respondRejected('ALREADY_EXISTS', reason);
  }
  const earlierWaits = awaited === undefined ? [] : waitsOf(awaited);
  const oldest = earlierWaits.length < MAX_WAITS_FOR_RESULT ? undefined : earlierWaits.shift();
  if (oldest !== undefined) {
    const reason = `${started}, and ${MAX_WAITS_FOR_RESULT} later requests wait for its result`;
    processing.respondRejectedTo(oldest.requestId, 'CREATE_WITH_AWAITING_RESULT', 'ALREADY_EXISTS', reason);
  }
  processing.awaitResult(key, fetchVariables, { earlierWaits });
}
