/**
 * The secrets that a gateway may resolve, with their cache (spec 36 §7, ADR 225).
 *
 * Invariants: nothing is resolved or listed while the API is open to everybody, unless a setting allows that. A failure that the store
 * reports at once is not cached, so a secret that was missing is found as soon as it is there.
 */
import type { Runtime } from '@grevy/protocol';
import { BoundedMap } from '@grevy/runtime';
import { isApiProtected } from '../auth/authentication-settings.js';
import { DEFAULT_SECRET_CACHE_TTL_MS } from '../default-settings.js';
import {
  MAX_CACHED_SECRETS,
  MAX_SECRET_READ_MS,
  MAX_SECRET_WAIT_MS,
  SECRET_LISTING_TTL_MS,
} from '../limits.js';
import type { GatewaySettings } from '../settings.js';
import type { NamedValue, SecretOutcome, SecretSource } from './secret-source.js';

const UNPROTECTED =
  'the API of this server needs no authentication, so everybody could read it. Switch authentication on, or set grevy.secrets.allowUnprotectedApi';

const TIMED_OUT: SecretOutcome = {
  kind: 'UNREADABLE',
  reason: `the secret store has not responded for ${MAX_SECRET_READ_MS / 1000} s (MAX_SECRET_READ_MS)`,
};

interface Reading {
  readonly startedMs: number;
  readonly outcome: Promise<SecretOutcome>;
  /** Set when the reading has ended. */
  validUntilMs: number | undefined;
  /** The last two values that the secret has had. A job that is still at work may have been given the older one. */
  values: readonly string[];
}

interface Listing {
  readonly validUntilMs: number;
  readonly values: Promise<readonly NamedValue[]>;
}

export class SecretStore {
  /** Why this server resolves no secret at all; undefined if it does. */
  readonly denial: string | undefined;
  /** Whether a job can be given any secret. */
  readonly isInUse: boolean;
  readonly #listings = new BoundedMap<string, Listing>(MAX_CACHED_SECRETS);
  readonly #readings = new BoundedMap<string, Reading>(MAX_CACHED_SECRETS);
  readonly #source: SecretSource;
  readonly #runtime: Runtime;
  readonly #cacheTtlMs: number;

  constructor(
    source: SecretSource,
    { secrets, authentication }: Pick<GatewaySettings, 'secrets' | 'authentication'>,
    runtime: Runtime,
  ) {
    this.#source = source;
    this.#runtime = runtime;
    this.#cacheTtlMs = secrets?.cacheTtlMs ?? DEFAULT_SECRET_CACHE_TTL_MS;
    this.denial =
      isApiProtected(authentication) || secrets?.allowsUnprotectedApi === true ? undefined : UNPROTECTED;
    this.isInUse = this.denial === undefined && source.isEmpty !== true;
  }

  /** Never rejects. */
  async resolve(name: string, tenantId: string): Promise<SecretOutcome> {
    if (this.denial !== undefined) return { kind: 'ACCESS_DENIED', reason: this.denial };
    return (await this.#within(this.#readingOf(name, tenantId), MAX_SECRET_READ_MS)) ?? TIMED_OUT;
  }

  /** As `resolve`, but undefined while the store is slow. Only the first callers of a reading wait for it at all. */
  async resolveIfLoaded(name: string, tenantId: string): Promise<SecretOutcome | undefined> {
    if (this.denial !== undefined) return { kind: 'ACCESS_DENIED', reason: this.denial };
    const reading = this.#readingOf(name, tenantId);
    const outcome = await this.#within(reading, MAX_SECRET_WAIT_MS);
    return outcome ?? (this.#ageMs(reading) >= MAX_SECRET_READ_MS ? TIMED_OUT : undefined);
  }

  /** @throws Error if the store cannot be read */
  async names(tenantId: string): Promise<readonly string[]> {
    return this.denial === undefined ? [...new Set(await this.#source.names(tenantId))].sort() : [];
  }

  /** The values to mask, or none if the secret cannot be read. It is read anew, since another gateway may know a newer value. */
  async recentValues(name: string, tenantId: string): Promise<readonly NamedValue[]> {
    const reading = this.#readingOf(name, tenantId, { usesCache: false });
    await this.#within(reading, MAX_SECRET_READ_MS);
    return reading.values.map((value) => [name, value]);
  }

  /** The `recentValues` of all secrets of a tenant, which are cached. @throws Error if they cannot be listed */
  allValues(tenantId: string): Promise<readonly NamedValue[]> {
    const nowMs = this.#runtime.monotonicMs();
    const known = this.#listings.get(tenantId);
    if (known !== undefined && nowMs < known.validUntilMs) return known.values;
    const values = this.names(tenantId)
      .then((names) => Promise.all(names.map((name) => this.recentValues(name, tenantId))))
      .then((secrets) => secrets.flat());
    this.#listings.set(tenantId, { validUntilMs: nowMs + SECRET_LISTING_TTL_MS, values });
    return values;
  }

  /** A reading that hangs is not repeated, because each would block another thread of the platform. */
  #readingOf(name: string, tenantId: string, { usesCache = true } = {}): Reading {
    const id = JSON.stringify([tenantId, name]);
    const startedMs = this.#runtime.monotonicMs();
    const known = this.#readings.get(id);
    if (known !== undefined && known.validUntilMs === undefined) return known;
    if (known?.validUntilMs !== undefined && usesCache && startedMs < known.validUntilMs) return known;
    const outcome = this.#source.read(name, tenantId).then((read) => {
      // An outcome that was slow to come stays until the jobs that were put off for it are back.
      const leastMs = this.#ageMs(reading) > MAX_SECRET_WAIT_MS ? DEFAULT_SECRET_CACHE_TTL_MS : 0;
      const ttlMs = read.kind === 'value' ? Math.max(this.#cacheTtlMs, leastMs) : leastMs;
      reading.validUntilMs = this.#runtime.monotonicMs() + ttlMs;
      if (read.kind === 'value') reading.values = [...new Set([read.value, ...reading.values])].slice(0, 2);
      return read;
    });
    const reading: Reading = { startedMs, outcome, validUntilMs: undefined, values: known?.values ?? [] };
    this.#readings.set(id, reading);
    return reading;
  }

  #ageMs({ startedMs }: Reading): number {
    return this.#runtime.monotonicMs() - startedMs;
  }

  /** @param maxAgeMs counts from the start of the reading */
  #within(reading: Reading, maxAgeMs: number): Promise<SecretOutcome | undefined> {
    if (reading.validUntilMs !== undefined) return reading.outcome;
    const leftMs = maxAgeMs - this.#ageMs(reading);
    if (leftMs <= 0) return Promise.resolve(undefined);
    return new Promise((resolve) => {
      const timer = this.#runtime.after(leftMs, () => resolve(undefined));
      void reading.outcome.then((outcome) => {
        timer.cancel();
        resolve(outcome);
      });
    });
  }
}
