/** SIGN_OUT: records that a browser session has ended, and lets gateways query whether a session has ended (ADR 73). */
import type { SignOutValue } from '@grevy/protocol';
import { MAX_EXPIRED_SIGN_OUTS_PER_COMMAND } from '../limits.js';
import type { EngineState } from '../state/engine-state.js';
import type { CommandHandler } from './handler.js';

/**
 * Stores a sign-out; a duplicate from a gateway's retry does no harm. It also removes expired sign-outs, so no scheduled check is
 * needed.
 */
export const createSignOut: CommandHandler<'SIGN_OUT'> = {
  process(processing, { value }) {
    let count = 0;
    for (const [key, expired] of processing.state.signOuts.expiredAt(processing.now)) {
      processing.event('SIGN_OUT', 'EXPIRED', key, expired);
      if (++count === MAX_EXPIRED_SIGN_OUTS_PER_COMMAND) break;
    }
    processing.respond('SIGN_OUT', 'CREATED', processing.newEvent('SIGN_OUT', 'CREATED', value), value);
  },
};

export function querySignOut({ signOuts }: EngineState, { sessionId }: SignOutValue): SignOutValue {
  return signOuts.ofSession(sessionId) ?? { sessionId, expiresAt: 0 };
}
