/**
 * VARIABLE_DOCUMENT QUERY: a dry run. The leader processes the real command and rolls it back, so the sender gets exactly the
 * command's response. Nothing is logged, because the log would keep values that a user only tries out (ADR 312).
 */
import { type CommandRequest, NO_KEY, type RecordOf, PLAIN_ENVELOPE } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { holdViolation } from '../../import/hold.js';
import { Batch } from '../../kernel/batch.js';
import type { Engine } from '../../kernel/engine.js';
import { BatchSizeExceededError } from '../../kernel/errors.js';
import { LoopCaches } from '../../kernel/loop-caches.js';
import { Processing } from '../../kernel/processing.js';
import type { EngineResponse, RequestId } from '../../kernel/responses.js';
import { correctVariables } from './correct.js';
import { updateVariables } from './update.js';

/**
 * Runs a variable change as a dry run, and returns its response.
 * @param position the log position that the command would have
 */
export function queryVariableChange(
  { state, environment, chains }: Engine,
  {
    key,
    value,
    authorizedTenants,
    sender,
  }: Pick<CommandRequest<'VARIABLE_DOCUMENT'>, 'key' | 'value' | 'authorizedTenants' | 'sender'>,
  {
    requestId,
    position,
    nowMs,
  }: { readonly requestId: RequestId; readonly position: number; readonly nowMs: number },
): EngineResponse {
  const [intent, handler] =
    key === NO_KEY ? (['UPDATE', updateVariables] as const) : (['CORRECT', correctVariables] as const);
  const command: RecordOf<'VARIABLE_DOCUMENT'> = {
    ...PLAIN_ENVELOPE,
    position,
    key,
    timestamp: nowMs,
    recordType: 'COMMAND',
    valueType: 'VARIABLE_DOCUMENT',
    intent,
    brokerVersion: environment.brokerVersion,
    partitionId: environment.partitionId,
    value,
    authorizedTenants,
    sender,
  };
  const rejected = (rejectionType: 'INVALID_STATE' | 'PROCESSING_ERROR', reason: string): EngineResponse => ({
    kind: 'rejected',
    requestId,
    intent,
    rejectionType,
    reason,
  });
  const attempt = (process: (processing: Processing) => void): EngineResponse | undefined => {
    state.mark();
    const batch = new Batch(position + 1, position, nowMs, 1, environment.limits.maxBatchBytes);
    const processing = new Processing(
      state,
      environment,
      batch,
      command,
      requestId,
      new Map(),
      new LoopCaches(),
      chains,
    );
    try {
      process(processing);
    } finally {
      state.rollback();
    }
    // If a user task has listeners, a change of it is answered only after they have run. The engine stores the response until
    // then, so the dry run takes that stored response.
    const [record] = [...(processing.newAwaitedResults?.values() ?? [])].flatMap(
      ({ response }) => response ?? [],
    );
    return processing.responses[0] ?? (record && { kind: 'accepted', requestId, record });
  };
  const held = holdViolation(state, command);
  if (held !== undefined) return rejected('INVALID_STATE', held);
  try {
    return (
      attempt((processing) => handler.process(processing, command)) ??
      rejected('PROCESSING_ERROR', 'The dry run has no result')
    );
  } catch (error) {
    const response = attempt((processing) => {
      if (error instanceof BatchSizeExceededError) handler.onTooLarge?.(processing, command);
      else handler.onError?.(processing, command, error);
    });
    return response ?? rejected('PROCESSING_ERROR', `The dry run has failed: ${messageOf(error)}`);
  }
}
