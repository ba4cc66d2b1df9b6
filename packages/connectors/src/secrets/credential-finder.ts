/** Finds out which values a job or a listener uses as credentials: from its inputs, and from the requests that it sends (ADR 157). */
import { unescape } from 'node:querystring';
import type { JsonValue } from '@grevy/client';
import {
  isCredentialName,
  isSettingName,
  isUserName,
  labelBefore,
} from '@grevy/runtime/secrets/credential-names';
import { isOrdinary } from '@grevy/runtime/secrets/secret-masking';
import { FUNCTION_KEY, GITHUB_APP_FUNCTION } from '../frame/document-functions.js';
import { isJsonList, isJsonObject } from '../json.js';
import { MAX_MASKED_CREDENTIALS } from '../limits.js';
import { checkCredentialLength, type CredentialMask } from './credential-mask.js';

/** Matches the headers whose values are always credentials, even a token that the connector has fetched itself. */
const AUTHORIZATION = /(authorization|token|api-?key)$/i;
const WORD_CHARACTER = /[\p{L}\d_-]/u;
/** Matches a value that looks generated: long, without blanks, and with both letters and digits. */
const GENERATED = /^(?=.*\d)(?=.*[a-z])[\w+/=.~-]{16,}$/i;

export class CredentialFinder {
  /** The paths of the inputs that the connector declares as credentials, or undefined if it declares none. */
  #declared: readonly (readonly string[])[] | undefined;
  /**
   * The credentials that are written in the model or in a variable. They are readable there anyway, so they are not masked in
   * results.
   */
  readonly #readable = new Set<string>();
  readonly #sent = new Set<string>();

  /**
   * Creates a finder that registers the credentials it finds in `mask`.
   * @param secrets the values of all secrets in use. The caller keeps this set up to date.
   * @param maskInErrors called for each value that the connector declares as a credential
   */
  constructor(
    private readonly mask: CredentialMask,
    private readonly secrets: ReadonlySet<string>,
    private readonly maskInErrors: (credential: string) => void,
  ) {}

  /** The values that the most recent requests have sent under the name of a credential, whether or not they are secrets. */
  get sent(): ReadonlySet<string> {
    return this.#sent;
  }

  /** Sets the input paths that the connector declares in its `credentials`. */
  declare(paths: readonly string[] | undefined): void {
    this.#declared = paths?.map((path) => path.split('.'));
  }

  /**
   * Whether the connector declares an input as a credential.
   * @param steps the input's name, split at its dots
   */
  isDeclared(steps: readonly string[]): boolean {
    return (
      this.#declared?.some((path) => path.every((step, at) => step === '*' || step === steps[at])) === true
    );
  }

  /** Treats a secret as a credential if its name suggests one. For a token in a URL's path, that name is the only evidence. */
  inSecret(name: string, value: string): void {
    if (isCredentialName(name) && !isOrdinary(value) && !/^https?:/i.test(value)) this.mask.add(value);
  }

  /**
   * Finds the credentials in the value of an input.
   * @param path the input's name, with dots
   */
  inInput(path: string, value: JsonValue): void {
    if (isJsonList(value)) for (const item of value) this.inInput(path, item);
    // Only the first parameter, the app's private key, is a credential. The ids after it are not, and they occur in GitHub's
    // responses.
    else if (isJsonObject(value) && value[FUNCTION_KEY] === GITHUB_APP_FUNCTION && isJsonList(value.params))
      this.inInput(path, value.params[0] ?? null);
    else if (isJsonObject(value))
      for (const [key, item] of Object.entries(value)) this.inInput(`${path}.${key}`, item);
    else if (value !== null && typeof value !== 'boolean') this.#inField(path.split('.'), String(value));
  }

  inRequest(url: URL, headers: Iterable<readonly [string, string]>): void {
    this.#noteSent(unescape(url.password === '' ? url.username : url.password));
    if (url.password !== '') this.#addLogin(unescape(url.username), unescape(url.password));
    for (const [name, value] of url.searchParams) {
      if (!isCredentialName(name)) continue;
      this.#noteSent(value);
      this.#inText(value, true);
      // A secret may be a whole URL that has a credential in its query string. That credential must then be masked on its own
      // too.
      if ([...this.secrets].some((secret) => secret.includes(`${name}=${value}`))) this.mask.add(value);
    }
    for (const [name, value] of headers) {
      if (!isCredentialName(name)) continue;
      this.#noteSent(value.replace(/^\w+ +/, ''));
      this.#inText(value, true);
      if (AUTHORIZATION.test(name) && !this.#readable.has(value)) this.#inAuthorization(value.trim());
    }
  }

  #noteSent(credential: string): void {
    if (credential.trim() === '') return;
    this.#sent.delete(credential);
    this.#sent.add(credential);
    const [oldest = ''] = this.#sent;
    if (this.#sent.size > MAX_MASKED_CREDENTIALS) this.#sent.delete(oldest);
  }

  #inField(steps: readonly string[], text: string): void {
    const name = steps.at(-1) ?? '';
    const isDeclared = this.isDeclared(steps);
    // A nested field named `key` is not a credential, because it is usually the key of a record or a message.
    const isCredential = isDeclared || (isCredentialName(name) && (name !== 'key' || steps.length === 1));
    if (isDeclared) {
      checkCredentialLength(`The input '${steps.join('.')}'`, text);
      this.maskInErrors(text);
    }
    if (isUserName(name)) this.mask.addUserName(text);
    if (isCredential && ![...this.secrets].some((secret) => text.includes(secret))) this.#readable.add(text);
    this.#inText(text, isCredential);
    if (
      this.#declared === undefined &&
      this.secrets.has(text) &&
      GENERATED.test(text) &&
      !isSettingName(name)
    )
      this.mask.add(text);
  }

  /**
   * Registers the known secrets that a text uses as credentials, as in `password=…`. Values that are not known secrets are
   * ignored, because a label alone is weak evidence: a `token` that comes from a variable may be business data.
   */
  #inText(text: string, isCredentialField: boolean): void {
    if (this.secrets.has(text) && isCredentialField) return this.mask.add(text);
    for (const secret of this.secrets) {
      for (let at = text.indexOf(secret); at >= 0; at = text.indexOf(secret, at + 1)) {
        if (WORD_CHARACTER.test((text[at - 1] ?? '') + (text[at + secret.length] ?? ''))) continue;
        const label = labelBefore(text, at) ?? '';
        if (isCredentialField ? !isUserName(label) : isCredentialName(label) && label !== 'key')
          this.mask.add(secret);
      }
    }
  }

  #inAuthorization(header: string): void {
    const [, scheme = '', token = header] = /^(\w+) +(.+)$/.exec(header) ?? [];
    const login = /^basic$/i.test(scheme) ? Buffer.from(token, 'base64').toString() : '';
    const [, username, password] = /^([^:]*):(.+)$/s.exec(login) ?? [];
    if (username !== undefined && password !== undefined) this.#addLogin(username, password);
    else if (!this.#readable.has(token)) this.mask.add(token);
  }

  #addLogin(username: string, password: string): void {
    if (this.#readable.has(password) && !this.secrets.has(username)) return;
    this.mask.addUserName(username);
    if (!this.#readable.has(password)) this.mask.add(password);
    // `username:password` is masked too, because the password's own Base64 form need not occur in the Base64 form of the pair.
    this.mask.add(`${username}:${password}`);
  }
}
