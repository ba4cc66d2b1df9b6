/**
 * Tracks the secrets that one job or inbound listener uses. It replaces their placeholders, and remembers which values to mask
 * and to which hosts they may be sent.
 */
import { unescape } from 'node:querystring';
import { secretVariableOf } from '@grevy/runtime/secret-layout';
import { MIN_UNIQUE_CHARACTERS } from '@grevy/runtime/secrets/secret-masking';
import { ConnectorInputError } from '../errors.js';
import { MAX_CREDENTIAL_CHARACTERS } from '../limits.js';
import { ADDRESS_NOT_ALLOWED } from '../network/address-guard.js';
import { type Endpoint, formatEndpoint, matchesHost } from '@grevy/runtime/outgoing/host-pattern';
import { CredentialFinder } from './credential-finder.js';
import { CredentialMask } from './credential-mask.js';
import { ErrorMask, type SecretMask } from './secret-mask.js';
import type { SecretStore } from './secret-store.js';

/** `{{secrets.NAME}}`, and the old form without braces (spec 34 §2.4). */
export const PLACEHOLDER = /\{\{\s*secrets\.([^\s{}]+)\s*\}\}|(?<![\w./-])secrets\.(\w+(?:[./-]\w+)*)/g;

export class UsedSecrets {
  /** The mask for errors and log lines. */
  readonly mask: SecretMask;
  /** The mask for results, events and documents. */
  readonly resultMask: CredentialMask;
  readonly credentials: CredentialFinder;
  /**
   * A check that throws if a redirect to `target` must not be followed. It is set when a stored credential is sent in the URL.
   */
  checkRedirect: ((target: URL) => void) | undefined;
  readonly #byName = new Map<string, string>();
  readonly #values = new Set<string>();
  readonly #maskedInErrors = new Set<string>();

  /**
   * Creates an empty record of the secrets in use.
   * @param onMasked is called when a credential was masked in a result
   */
  constructor(
    private readonly store: SecretStore,
    private readonly tenantId: string,
    readonly onMasked: () => void,
  ) {
    this.resultMask = new CredentialMask(onMasked);
    this.mask = new ErrorMask(this.resultMask, this.#maskedInErrors);
    this.credentials = new CredentialFinder(this.resultMask, this.#values, (value) =>
      this.#maskInErrors(value),
    );
  }

  /**
   * Replaces the placeholders in one pass, so a secret whose value looks like a placeholder stays as it is.
   * @param modelText text from the deployed model. Text from a variable or a response must never name a secret.
   * @param whole the string that `modelText` is a part of
   * @throws ConnectorInputError if a secret does not exist
   */
  replaceIn(modelText: string, whole = modelText): string {
    return modelText.replace(
      PLACEHOLDER,
      (placeholder, braced: string | undefined, bare: string | undefined) => {
        const name = braced ?? bare ?? '';
        const value = this.store.valueOf(name, this.tenantId);
        if (value === undefined) {
          // An unknown name without braces inside a longer text is left as it is, because it may be prose, such as the file name
          // secrets.yaml.
          if (braced === undefined && placeholder !== whole.trim()) return placeholder;
          throw new ConnectorInputError(
            `The secret '${name}' does not exist. Give the connectors the environment variable ${secretVariableOf(name, this.tenantId)}, or a file in their directory of secrets.`,
          );
        }
        return this.note(name, value);
      },
    );
  }

  /** The value of `camunda.secrets.NAME` for an inbound element. @throws ConnectorInputError if the server has not given it */
  ofServer(name: string): string {
    return this.note(name, this.store.ofServer.valueOf(name, this.tenantId));
  }

  /**
   * Records that a secret is in use, and returns its value. The value is then masked, and calls are limited to the secret's
   * hosts.
   */
  note(name: string, value: string): string {
    this.#byName.set(name, value);
    if (value.trim() !== '') this.#values.add(value);
    this.#maskInErrors(value);
    this.credentials.inSecret(name, value);
    return value;
  }

  /**
   * Returns the mask for the incident message of a failed HTTP call. Unlike the field `mask`, it also hides credentials from the
   * model or from variables, and the parts of a secret URL. `mask` must leave those visible, because expressions in the model
   * read the errors that it masks.
   */
  incidentMask(): SecretMask {
    const sent = [...this.credentials.sent].filter(({ length }) => length <= MAX_CREDENTIAL_CHARACTERS);
    const pieces = [...this.#values].flatMap(urlPiecesOf);
    return new ErrorMask(this.resultMask, new Set([...this.#maskedInErrors, ...sent, ...pieces]));
  }

  /** Whether a secret in use has this text in its value. */
  isPartOfValue(text: string): boolean {
    return [...this.#values].some((value) => value.includes(text));
  }

  /**
   * Replaces the placeholders of the secrets that the job already uses, and leaves all others. Resolving another secret would
   * mark it as used, and the connector could then call only the hosts that this secret is bound to.
   */
  withUsedValues(modelText: string): string {
    return modelText.replace(
      PLACEHOLDER,
      (placeholder, braced: string | undefined, bare: string | undefined) =>
        this.#byName.get(braced ?? bare ?? '') ?? placeholder,
    );
  }

  /** Whether `--secret-host` names this endpoint for the secret. */
  isBoundTo(name: string, endpoint: Endpoint): boolean {
    return this.store.hostsOf(name)?.some((pattern) => matchesHost(pattern, endpoint)) === true;
  }

  /**
   * Checks that the secrets in use may be sent to an endpoint.
   * @throws ConnectorInputError if a secret in use is bound to other hosts
   */
  checkDestination(endpoint: Endpoint): void {
    for (const name of this.#byName.keys()) {
      if (this.store.hostsOf(name) === undefined || this.isBoundTo(name, endpoint)) continue;
      throw new ConnectorInputError(
        `The secret '${name}' is bound to other hosts than ${formatEndpoint(endpoint)} (--secret-host).`,
        { code: ADDRESS_NOT_ALLOWED },
      );
    }
  }

  #maskInErrors(value: string): void {
    if (value.trim() !== '') this.#maskedInErrors.add(value);
  }
}

/**
 * Returns the texts to mask in error messages when a secret is used in a URL. If the secret is a whole URL, they are its path,
 * its query and their long segments, which a server may quote. Otherwise the secret is returned in lower case, because it may be
 * a host name, and URLs normalize those.
 */
function urlPiecesOf(secret: string): readonly string[] {
  const [, target] = /^https?:\/\/[^/?#]*(.*)/i.exec(secret.trim()) ?? [];
  if (target === undefined) return [secret.toLowerCase()];
  const pieces = target.split(/[/?&=#]/).filter(({ length }) => length >= MIN_UNIQUE_CHARACTERS);
  return [target, ...target.split('?'), ...pieces]
    .filter((piece) => piece !== '')
    .map((piece) => unescape(piece));
}
