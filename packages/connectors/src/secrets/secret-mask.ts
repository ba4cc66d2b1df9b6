/** Replaces secrets with `***`. In errors and log lines every secret is masked, but in results only credentials are (ADR 157). */
import type { JsonValue } from '@grevy/client';
import { MIN_MASKED_PART_CHARACTERS, withoutSecrets } from '@grevy/runtime/secrets/secret-masking';
import { isJsonList, isJsonObject } from '../json.js';
import type { Log } from '../log.js';
import { CredentialMask, MASK } from './credential-mask.js';

export interface SecretMask {
  /** Adds a credential, such as a fetched token. It is masked in results too. */
  add(secret: string): void;
  /** Masks every secret, as for an error or a log line. */
  text(text: string): string;
  /** Masks secrets in the strings, keys and numbers of a value, such as the details of an error. */
  value(value: JsonValue): JsonValue;
}

export class ErrorMask implements SecretMask {
  /**
   * Creates a mask for errors and log lines.
   * @param credentials the mask that is applied to results
   * @param secrets the live set of further values to mask
   */
  constructor(
    private readonly credentials = new CredentialMask(() => undefined),
    private readonly secrets: ReadonlySet<string> = new Set(),
  ) {}

  add(secret: string): void {
    this.credentials.add(secret);
  }

  text(text: string): string {
    return this.#masker()(text);
  }

  value(value: JsonValue): JsonValue {
    const maskedText = this.#masker();
    const masked = (part: JsonValue): JsonValue => {
      if (typeof part === 'string') return maskedText(part);
      if (isJsonList(part)) return part.map(masked);
      if (isJsonObject(part))
        return Object.fromEntries(Object.entries(part).map(([key, item]) => [maskedText(key), masked(item)]));
      const digits = typeof part === 'number' || typeof part === 'bigint' ? String(part) : '';
      return digits.length >= MIN_MASKED_PART_CHARACTERS && maskedText(digits) === MASK ? MASK : part;
    };
    return masked(value);
  }

  #masker(): (text: string) => string {
    const all = new Set([...this.secrets, ...this.credentials.all]);
    const secrets = [...all].map((secret) => ({ value: secret.trim(), replacement: MASK }));
    return (text) => (all.has(text) ? MASK : withoutSecrets(text, secrets));
  }
}

/**
 * Returns a function that warns that a credential was masked. To limit the noise, only the first call logs, then the tenth, the
 * hundredth and so on.
 */
export function maskingWarning(log: Pick<Log, 'warn'>, subject: 'the result' | 'an event'): () => void {
  let count = 0;
  return () => {
    count++;
    if (!/^10*$/.test(String(count))) return;
    const times = count === 1 ? '' : ` This has happened ${count} times.`;
    log.warn(`A credential was found in ${subject}, and was masked as ${MASK}.${times}`);
  };
}
