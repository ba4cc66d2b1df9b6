/**
 * The public keys of a token issuer. They are fetched when the first token comes, and again for as long as they are used (ADR 73).
 *
 * Invariants:
 *  1. While the issuer responds, no key is used that it has not confirmed within `ISSUER_KEYS_MAX_AGE_MS`.
 *  2. While it does not, the last keys are used for `ISSUER_OUTAGE_MS` after they were fetched, and then none.
 *  3. However many bad tokens come, they cause at most one fetch per `ISSUER_COOLDOWN_MS`.
 */
import type { Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import type { GrpcError } from '../grpc/status.js';
import {
  ISSUER_COOLDOWN_MS,
  ISSUER_KEYS_MAX_AGE_MS,
  ISSUER_KEYS_REFRESH_MS,
  ISSUER_OUTAGE_MS,
} from '../limits.js';
import type { Logger } from '../logger.js';
import { RefusalLog } from '../refusal-log.js';
import { signingKeysUnavailable, signingKeyWithdrawn } from './errors.js';
import { IssuerFetch } from './issuer-fetch.js';
import { type IssuerNames, issuerNamesOf } from './issuer-names.js';
import { type SigningKey, type SigningKeys, signingKeysOf } from './signing-keys.js';

/** Where to find a token issuer. Undefined fields are taken from the discovery document below `issuerBackendUrl`. */
export interface IssuerLocation {
  readonly issuerBackendUrl: string | undefined;
  readonly issuer: IssuerNames;
  readonly jwksUrl: string | undefined;
}

export interface Issuer {
  /** The required value of the claim `iss`. Undefined if only the URL of the issuer's keys is configured. */
  readonly name: IssuerNames;
  readonly keys: SigningKeys;
}

interface Discovered {
  readonly name: IssuerNames;
  readonly jwksUrl: string;
}

interface Watcher {
  readonly key: SigningKey;
  readonly listener: (reason: GrpcError) => void;
}

export class IssuerKeys {
  readonly #requests: IssuerFetch;
  readonly #log: RefusalLog;
  readonly #watchers = new Set<Watcher>();
  #isCheckScheduled = false;
  #discovered: Discovered | undefined;
  #issuer: Issuer | undefined;
  #pending: Promise<void> | undefined;
  /** When the last successful fetch began, and when the last failed one ended, in monotonic time. */
  #fetchedMs = -Infinity;
  #failedMs = -Infinity;
  /** When a token that fits no key has last caused a fetch. */
  #refreshedMs = -Infinity;

  constructor(
    private readonly location: IssuerLocation,
    logger: Logger,
    private readonly runtime: Runtime,
  ) {
    this.#requests = new IssuerFetch(runtime);
    this.#log = new RefusalLog(logger, 'The signing keys of the token issuer cannot be fetched', runtime);
  }

  /** Whether the last attempt to fetch the keys has failed, so that the issuer may have keys that are not known here. */
  get isUnreachable(): boolean {
    return this.#failedMs >= this.#fetchedMs;
  }

  /** Returns the issuer with its keys, and refetches them if they are old. Returns undefined while there is no usable key. */
  async current(): Promise<Issuer | undefined> {
    const ageMs = this.#msSince(this.#fetchedMs);
    if (ageMs < (this.#usable === undefined ? ISSUER_COOLDOWN_MS : ISSUER_KEYS_REFRESH_MS))
      return this.#usable;
    const fetched = this.#fetch();
    // While the issuer is known to be unreachable, calls do not wait for the fetch, because each of them would be delayed until
    // its timeout.
    const isOutage = this.isUnreachable && this.#msSince(this.#failedMs) < ISSUER_KEYS_REFRESH_MS;
    if (this.#usable === undefined || (ageMs >= ISSUER_KEYS_MAX_AGE_MS && !isOutage)) await fetched;
    return this.#usable;
  }

  /**
   * Refetches the keys because a token matches no known key, as after a rotation. Such fetches are limited to one per
   * `ISSUER_COOLDOWN_MS`.
   */
  async refreshed(): Promise<Issuer | undefined> {
    if (this.#msSince(this.#refreshedMs) >= ISSUER_COOLDOWN_MS) {
      this.#refreshedMs = this.runtime.monotonicMs();
      void this.#fetch();
    }
    await this.#pending;
    return this.#usable;
  }

  /**
   * Calls the listener when the issuer withdraws the key, or has been down for so long that the key is no longer trusted.
   * @returns a function that removes the listener
   */
  onKeyEnd(key: SigningKey, listener: Watcher['listener']): () => void {
    const watcher = { key, listener };
    this.#watchers.add(watcher);
    this.#scheduleCheck();
    return () => this.#watchers.delete(watcher);
  }

  get #usable(): Issuer | undefined {
    const isTrusted = this.#msSince(this.#fetchedMs) < ISSUER_OUTAGE_MS;
    return isTrusted && this.#issuer?.keys.size !== 0 ? this.#issuer : undefined;
  }

  #msSince(monotonicMs: number): number {
    return this.runtime.monotonicMs() - monotonicMs;
  }

  /**
   * Schedules a periodic check that the issuer still publishes the keys which signed the tokens of open calls. An open call, such
   * as a job stream, sends its token only once, so nothing else would notice a withdrawn key.
   */
  #scheduleCheck(): void {
    if (this.#isCheckScheduled) return;
    this.#isCheckScheduled = true;
    this.runtime.after(ISSUER_COOLDOWN_MS, () => {
      this.#isCheckScheduled = false;
      if (this.#watchers.size === 0) return;
      this.#scheduleCheck();
      void this.current().then((issuer) => this.#notify(issuer));
    });
  }

  #notify(issuer: Issuer | undefined): void {
    for (const { key, listener } of [...this.#watchers]) {
      if (issuer === undefined && this.isUnreachable) listener(signingKeysUnavailable());
      else if (issuer?.keys.has(key.fingerprint) !== true) listener(signingKeyWithdrawn());
    }
  }

  /** Fetches the keys, unless a fetch is already running. A failure is logged, so the promise never rejects. */
  #fetch(): Promise<void> {
    this.#pending ??= this.#load()
      .catch((error: unknown) => {
        this.#failedMs = this.runtime.monotonicMs();
        const lastKeysValidForS = Math.max(0, ISSUER_OUTAGE_MS - this.#msSince(this.#fetchedMs)) / 1000;
        const cause = messageOf(error);
        this.#log.refused({ cause, lastKeysValidForS: Math.round(lastKeysValidForS) });
      })
      .finally(() => {
        this.#pending = undefined;
      });
    return this.#pending;
  }

  async #load(): Promise<void> {
    const { name, jwksUrl } = (this.#discovered ??= await this.#discover());
    const begunMs = this.runtime.monotonicMs();
    this.#issuer = { name, keys: await signingKeysOf(await this.#requests.json(jwksUrl), jwksUrl) };
    this.#fetchedMs = begunMs;
    this.#failedMs = -Infinity;
  }

  async #discover(): Promise<Discovered> {
    const { issuerBackendUrl, jwksUrl } = this.location;
    const issuer = issuerNamesOf(this.location.issuer).length === 0 ? undefined : this.location.issuer;
    if (issuerBackendUrl === undefined) return { name: issuer, jwksUrl: jwksUrl ?? '' };
    if (issuer !== undefined && jwksUrl !== undefined) return { name: issuer, jwksUrl };
    const url = `${issuerBackendUrl.replace(/\/$/, '')}/.well-known/openid-configuration`;
    const document = await this.#requests.json(url);
    return {
      name: issuer ?? textOf(document, 'issuer', url),
      jwksUrl: jwksUrl ?? textOf(document, 'jwks_uri', url),
    };
  }
}

function textOf(document: unknown, name: string, url: string): string {
  const value: unknown =
    typeof document === 'object' && document !== null ? Reflect.get(document, name) : undefined;
  if (typeof value === 'string') return value;
  throw new Error(`The discovery document at ${url} has no '${name}'`);
}
