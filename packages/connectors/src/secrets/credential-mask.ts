/** Masks credentials in results, events and documents, by the rule that the gateway applies to workers too (ADR 157). */
import type { JsonValue } from '@grevy/client';
import { isCredentialName } from '@grevy/runtime/secrets/credential-names';
import {
  isEchoedNumber,
  isOrdinary,
  type MaskedSecret,
  withoutCredentials,
  withoutEchoes,
} from '@grevy/runtime/secrets/secret-masking';
import { ConnectorInputError } from '../errors.js';
import { isJsonList, isJsonObject } from '../json.js';
import { MAX_CREDENTIAL_CHARACTERS, MAX_MASKED_CREDENTIALS } from '../limits.js';

export const MASK = '***';

/**
 * Checks the length of a credential that comes from a response or a variable.
 * @throws ConnectorInputError if it is too long to be masked
 */
export function checkCredentialLength(subject: string, credential: string): void {
  if (credential.length <= MAX_CREDENTIAL_CHARACTERS) return;
  throw new ConnectorInputError(
    `${subject} has more than ${MAX_CREDENTIAL_CHARACTERS} characters (MAX_CREDENTIAL_CHARACTERS).`,
  );
}

export class CredentialMask {
  /** The credentials to mask, in the order of their last use. */
  readonly #credentials = new Set<string>();
  readonly #userNames = new Set<string>();
  #masked: readonly MaskedSecret[] | undefined;

  /**
   * Creates an empty mask.
   * @param onMasked is called for each result in which a credential was masked
   */
  constructor(private readonly onMasked: () => void) {}

  get all(): ReadonlySet<string> {
    return this.#credentials;
  }

  add(credential: string): void {
    const trimmed = credential.trim();
    if (trimmed === '') return;
    if (!this.#credentials.delete(trimmed)) this.#masked = undefined;
    this.#credentials.add(trimmed);
    const [oldest = ''] = this.#credentials;
    if (this.#credentials.size > MAX_MASKED_CREDENTIALS) this.#credentials.delete(oldest);
  }

  /**
   * Registers a user name. A password that equals a user name, as with `admin` and `admin`, is masked only in a field with a name
   * such as `password`, so that the user name stays readable.
   */
  addUserName(value: string): void {
    if (isOrdinary(value) && this.#userNames.size < MAX_MASKED_CREDENTIALS) this.#userNames.add(value);
  }

  text(text: string): string {
    const masked = this.#maskedText(text, '');
    if (masked !== text) this.onMasked();
    return masked;
  }

  /** Masks the credentials in a value. The keys of contexts are never masked. */
  value(value: JsonValue): JsonValue {
    if (this.#credentials.size === 0) return value;
    let changes = 0;
    const masked = (part: JsonValue, name: string): JsonValue => {
      if (isJsonList(part)) return part.map((item) => masked(item, name));
      if (isJsonObject(part))
        return Object.fromEntries(Object.entries(part).map(([key, item]) => [key, masked(item, key)]));
      if (part === null || typeof part === 'boolean') return part;
      const result = typeof part === 'string' ? this.#maskedText(part, name) : this.#maskedNumber(part, name);
      if (result !== part) changes++;
      return result;
    };
    const result = masked(value, '');
    if (changes > 0) this.onMasked();
    return result;
  }

  #maskedNumber(number: number | bigint, name: string): JsonValue {
    const digits = String(number);
    return this.#credentials.has(digits) && isEchoedNumber(digits, name) ? MASK : number;
  }

  /**
   * Masks the credentials in one string.
   * @param name the key under which the string is stored
   */
  #maskedText(text: string, name: string): string {
    this.#masked ??= [...this.#credentials].map((value) => ({ value, replacement: MASK }));
    const isUserName = this.#userNames.has(text) && !isCredentialName(name);
    return (isUserName ? withoutEchoes : withoutCredentials)(text, this.#masked);
  }
}
