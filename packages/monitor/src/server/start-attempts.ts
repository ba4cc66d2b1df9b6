/**
 * Starts a process instance in a way that is safe to retry (ADR 120). All attempts share one idempotency key until the server has
 * reported the outcome, so a repeated request never starts a second instance.
 */
import type { ProcessInstance } from '@grevy/api';
import { errorReasonOf } from '@grevy/protocol/error-reason';
import { texts } from '../texts/texts.js';
import { postWithKey, Rejection } from './request.js';

const PATH = '/process-instances';

/** Holds the idempotency key of an attempt whose outcome is unknown. A Preact ref fits this interface. */
export interface PendingKey {
  current: string | undefined;
}

/**
 * Starts an instance, and returns its key. It reuses the pending idempotency key, if there is one.
 * @throws Rejection, or another Error with a message that can be shown to the user
 */
export async function startInstance(body: object, pending: PendingKey): Promise<string> {
  const earlierKey = pending.current;
  const key = (pending.current = earlierKey ?? crypto.getRandomValues(new Uint32Array(4)).join('-'));
  try {
    const { processInstanceKey } = await postWithKey<ProcessInstance>(PATH, body, key);
    pending.current = undefined;
    return processInstanceKey;
  } catch (error) {
    if (!isDefinite(error)) throw new Error(texts.start.unconfirmed, { cause: error });
    const reason = errorReasonOf(error.message);
    const [startedKey] = reason?.kind === 'IDEMPOTENCY_KEY_REUSED' ? reason.values : [];
    if (startedKey !== undefined) pending.current = undefined;
    // Any other rejection proves that this attempt has started no instance, so its idempotency key is dropped, unless an earlier
    // attempt with an unknown outcome has used it. Status 503 proves nothing: the browser may have resent the request after a
    // broken connection, and the first request may have been executed.
    else if (error.status !== 503) pending.current = earlierKey;
    // An earlier attempt has started the instance, and the user has changed the input since then.
    if (startedKey !== undefined) throw new Error(texts.start.startedEarlier(startedKey), { cause: error });
    throw error;
  }
}

/** Whether the server has definitely rejected the request, so that it was not executed. */
function isDefinite(error: unknown): error is Rejection {
  return error instanceof Rejection && (error.status < 500 || error.status === 503);
}
