/**
 * The attempts of a person to start one instance (ADR 120). They share an idempotency key until the server has said what became of
 * it, so neither the person nor the browser starts the instance twice by sending the request again.
 */
import type { ProcessInstance } from '@grevy/api';
import { texts } from '../texts/texts.js';
import { post, postWithKey, Rejection } from './request.js';

const PATH = '/process-instances';
const OTHER_REQUEST = /the key has started process instance '(\d+)' with another request/;
const UPGRADE_NOT_FINISHED = 'An Idempotency-Key cannot be used';

/** Holds the key of an attempt whose outcome is unknown. A ref of Preact is one. */
export interface PendingKey {
  current: string | undefined;
}

/**
 * @returns the key of the instance
 * @throws Rejection, or another Error with a text for the person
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
    const startedKey = OTHER_REQUEST.exec(error.message)?.[1];
    const isUpgrading = error.message.startsWith(UPGRADE_NOT_FINISHED);
    if (startedKey !== undefined || isUpgrading) pending.current = undefined;
    // A browser resends a request whose connection breaks, so a 503 may follow an attempt that has arrived.
    else if (error.status !== 503) pending.current = earlierKey;
    // An earlier attempt has arrived, and the person has changed the input since.
    if (startedKey !== undefined) throw new Error(texts.start.startedEarlier(startedKey), { cause: error });
    if (!isUpgrading) throw error;
    // A gateway of the previous release may have taken the earlier attempt, and has then ignored its key.
    if (earlierKey !== undefined) throw new Error(texts.start.mayHaveStarted, { cause: error });
    return startWithoutKey(body);
  }
}

/** During a rolling upgrade, the cluster rejects every key. */
async function startWithoutKey(body: object): Promise<string> {
  try {
    return (await post<ProcessInstance>(PATH, body)).processInstanceKey;
  } catch (error) {
    throw isDefinite(error) ? error : new Error(texts.start.mayHaveStarted, { cause: error });
  }
}

/** Whether the server has said that it has not executed the request. */
function isDefinite(error: unknown): error is Rejection {
  return error instanceof Rejection && (error.status < 500 || error.status === 503);
}
