/**
 * Replaces out-of-range keys in a command with valid keys that no entity has. The engine can then reject the command in its usual
 * order of checks, and the client's integers are put back into the error message.
 */
import { type Key, MAX_KEY_COUNTER, MAX_PARTITIONS, keyToText, makeKey } from '@grevy/protocol';
import type { GivenKey } from '../given-key.js';
import { GrpcError } from '../grpc/status.js';

export class PlaceholderKeys {
  /** The client's original integers, keyed by the text of their placeholder keys. */
  readonly #texts = new Map<string, string>();

  /** Returns the key itself if it is in range, or else a placeholder key that no entity will ever have. */
  keyOf(key: GivenKey): Key {
    if (typeof key !== 'bigint') return key;
    const placeholder = makeKey(MAX_PARTITIONS, MAX_KEY_COUNTER - this.#texts.size);
    this.#texts.set(keyToText(placeholder), String(key));
    return placeholder;
  }

  /** Returns the error with each placeholder key in its message replaced by the client's original integer. */
  named(error: unknown): unknown {
    if (!(error instanceof GrpcError) || this.#texts.size === 0) return error;
    let { message } = error;
    for (const [placeholder, text] of this.#texts) message = message.replaceAll(placeholder, text);
    return new GrpcError(error.code, message, error.details, error.detailsTrailer);
  }
}
