/** The requests about a process instance that gRPC lacks: suspending, resuming, and canceling without listeners. */
import type { CancellationCall, SuspensionCall } from '@grevy/protocol';
import type { CancelProcessInstanceRequest, Int64Input } from '@grevy/protocol/gateway-messages/client';
import { int64Halves, int64Text } from '../int64.js';

export interface SuspensionRequest {
  readonly processInstanceKey: Int64Input;
  /** Whether the request also applies to all directly or indirectly called instances. The default is false. */
  readonly includeCalledInstances?: boolean;
}

export function suspensionCall({
  processInstanceKey,
  includeCalledInstances = false,
}: SuspensionRequest): SuspensionCall {
  return { processInstanceKey: instanceKeyText(processInstanceKey), includeCalledInstances };
}

export function forcedCancellationCall({
  processInstanceKey,
  operationReference: reference,
}: CancelProcessInstanceRequest): CancellationCall {
  return {
    processInstanceKey: instanceKeyText(processInstanceKey),
    skipListeners: true,
    ...(reference !== undefined && {
      operationReference: BigInt(int64Text(int64Halves(reference, 'operationReference', true), false)),
    }),
  };
}

/**
 * Validates a process instance key, and returns it as decimal text.
 * @throws TypeError or RangeError if the key is not a 64-bit integer
 */
export function instanceKeyText(key: Int64Input | undefined): string {
  return int64Text(int64Halves(key, 'processInstanceKey', false), false);
}
