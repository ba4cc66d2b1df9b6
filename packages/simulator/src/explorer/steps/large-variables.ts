/** Pads the variables of generated requests until the requests reach the maximum message size. */
import { CORRELATION_KEYS, MESSAGE_NAMES } from '../models/names.js';
import { ADMINISTRATOR, type Json } from '../product.js';
import type { Action } from '../scenario.js';

/**
 * The possible sizes of the padding variable that is added to a request, as fractions of the maximum message size. The nonzero
 * sizes just fit into a batch five times, three times, twice and once.
 */
const SHARES = [0, 0.19, 0.32, 0.48, 0.97];

export function withLargeVariables(action: Action, maxMessageBytes: number, random: () => number): Action {
  if (action.kind !== 'call') return action;
  const length = Math.floor(maxMessageBytes * (SHARES[Math.floor(random() * SHARES.length)] ?? 0));
  const padding = ''.padEnd(length, String(random()));
  const pad = (name: string, value: Json): Json => {
    if (name !== 'variables') return value;
    // In gRPC requests, the variables are JSON text, so the padding field is inserted as text.
    if (typeof value === 'string') return value.replace(/^\{"/, `{"padding":"${padding}","`);
    return typeof value !== 'object' || Array.isArray(value) ? value : Object.assign({ padding }, value);
  };
  return JSON.parse(JSON.stringify(action), pad) as Action;
}

/**
 * Returns actions that publish messages of almost the maximum size, with a long time to live. They must come first in a scenario,
 * so that the messages are only buffered. With a subscription open, the delivery would exceed the batch size and the message
 * would be rejected.
 */
export function largeBufferedMessages(maxMessageBytes: number): Action[] {
  return MESSAGE_NAMES.flatMap((name) =>
    CORRELATION_KEYS.map((correlationKey): Action => {
      const variables = { padding: name.padEnd(maxMessageBytes * Math.max(...SHARES), correlationKey) };
      const body = { name, correlationKey, variables, timeToLive: 2 ** 31 };
      return {
        kind: 'call',
        caller: ADMINISTRATOR,
        request: { api: 'rest', operation: 'POST /messages/publication', body },
      };
    }),
  );
}
