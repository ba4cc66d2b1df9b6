/**
 * Browser sessions that have signed out. Partition 1 stores them, so that a copy of their cookie is refused by every gateway, and
 * after a restart (ADR 73).
 *
 * Invariants:
 *  1. A session is accepted only if partition 1 has confirmed it, now or within `MAX_IDENTITY_AGE_MS` during a failover.
 *  2. A sign-out holds at this gateway at once. If it cannot be stored yet, it is sent again until it is.
 */
import { type Bus, type CommandOutcome, type Runtime, type Timer } from '@grevy/protocol';
import { BoundedMap } from '@grevy/runtime';
import type { GrpcError } from '../grpc/status.js';
import { IDENTITY_ENVELOPE } from '../identity/identity-envelope.js';
import {
  IDENTITY_POLL_MS,
  IDENTITY_REQUEST_TIMEOUT_MS,
  MAX_IDENTITY_AGE_MS,
  MAX_REMEMBERED_SESSIONS,
  SIGN_OUT_POLL_MS,
} from '../limits.js';
import type { Logger } from '../logger.js';
import { RefusalLog } from '../refusal-log.js';
import { sessionEnded, signOutsUnavailable } from './errors.js';

const NOT_STORED =
  'A sign-out cannot be stored yet. Until it is, other gateways accept a copy of the cookie, and so does this one after a restart';

export class SignOuts {
  /** For each session, the monotonic time at which partition 1 last confirmed that it had not signed out. */
  readonly #confirmedMs = new BoundedMap<string, number>(MAX_REMEMBERED_SESSIONS);
  /** Sessions that are known to have signed out. Their cookies cost no further query or record. */
  readonly #ended = new BoundedMap<string, true>(MAX_REMEMBERED_SESSIONS);
  /** The sign-outs that partition 1 does not have yet, with the time at which each expires. */
  readonly #unstored = new BoundedMap<string, number>(MAX_REMEMBERED_SESSIONS);
  readonly #watchers = new Set<{ readonly sessionId: string; readonly end: () => void }>();
  readonly #log: RefusalLog;
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(
    private readonly bus: Pick<Bus, 'send'>,
    logger: Logger,
    private readonly runtime: Runtime,
  ) {
    this.#log = new RefusalLog(logger, NOT_STORED, runtime);
  }

  /**
   * Signs a session out. Never rejects: if partition 1 cannot store the sign-out, it is retried in the background.
   * @param expiresAtMs the time at which all cookies of the session expire anyway
   */
  async add(sessionId: string, expiresAtMs: number): Promise<void> {
    if (this.#ended.has(sessionId)) return;
    this.#unstored.set(sessionId, expiresAtMs);
    this.#end(sessionId);
    const cause = await this.#store(sessionId, expiresAtMs);
    if (cause === undefined) return;
    this.#log.refused({ cause });
    this.#schedulePoll();
  }

  /** Whether the session has signed out. Rejects with a `GrpcError` (UNAVAILABLE) if partition 1 does not respond in time. */
  async has(sessionId: string): Promise<boolean> {
    const { runtime } = this;
    const deadlineMs = runtime.monotonicMs() + IDENTITY_REQUEST_TIMEOUT_MS;
    for (;;) {
      const hasEnded = await this.#ask(sessionId);
      if (hasEnded !== undefined) return hasEnded;
      const ageMs = runtime.monotonicMs() - (this.#confirmedMs.get(sessionId) ?? -Infinity);
      if (ageMs <= MAX_IDENTITY_AGE_MS) return false;
      if (this.#isClosed || runtime.monotonicMs() >= deadlineMs) throw signOutsUnavailable();
      await new Promise<void>((resolve) => runtime.after(IDENTITY_POLL_MS, resolve));
    }
  }

  /** Calls the listener when the session signs out at any gateway. Returns a function that removes the listener. */
  onSignOut(sessionId: string, listener: (reason: GrpcError) => void): () => void {
    const watcher = { sessionId, end: () => listener(sessionEnded()) };
    this.#watchers.add(watcher);
    this.#schedulePoll();
    return () => this.#watchers.delete(watcher);
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  #end(sessionId: string): void {
    this.#ended.set(sessionId, true);
    this.#confirmedMs.delete(sessionId);
    for (const watcher of [...this.#watchers]) if (watcher.sessionId === sessionId) watcher.end();
  }

  /** Whether the session has signed out; undefined if partition 1 does not respond. */
  async #ask(sessionId: string): Promise<boolean | undefined> {
    if (this.#ended.has(sessionId)) return true;
    const askedMs = this.runtime.monotonicMs();
    const hasEnded = isSignedOut(await this.#send('QUERY', sessionId, 0));
    if (hasEnded === true) this.#end(sessionId);
    if (this.#ended.has(sessionId)) return true;
    if (hasEnded === false) this.#confirmedMs.set(sessionId, askedMs);
    return hasEnded;
  }

  /** Stores a sign-out on partition 1. Resolves to undefined on success, and to the reason on failure. */
  async #store(sessionId: string, expiresAtMs: number): Promise<string | undefined> {
    const outcome = await this.#send('CREATE', sessionId, expiresAtMs);
    if (outcome.kind !== 'accepted') return outcome.kind === 'failed' ? outcome.message : outcome.reason;
    this.#unstored.delete(sessionId);
    return undefined;
  }

  #schedulePoll(): void {
    if (this.#isClosed || this.#watchers.size + this.#unstored.size === 0) return;
    this.#timer ??= this.runtime.after(SIGN_OUT_POLL_MS, () => void this.#poll());
  }

  async #poll(): Promise<void> {
    const watched = new Set([...this.#watchers].map(({ sessionId }) => sessionId));
    await Promise.all([...watched].map((sessionId) => this.#ask(sessionId)));
    for (const [sessionId, expiresAtMs] of [...this.#unstored]) {
      if ((await this.#store(sessionId, expiresAtMs)) !== undefined) break;
    }
    this.#timer = undefined;
    this.#schedulePoll();
  }

  #send(intent: 'CREATE' | 'QUERY', sessionId: string, expiresAt: number): Promise<CommandOutcome> {
    return this.bus.send<'SIGN_OUT'>(
      { valueType: 'SIGN_OUT', intent, value: { sessionId, expiresAt }, ...IDENTITY_ENVELOPE },
      IDENTITY_REQUEST_TIMEOUT_MS,
    );
  }
}

function isSignedOut(outcome: CommandOutcome): boolean | undefined {
  if (outcome.kind !== 'accepted' || outcome.record.valueType !== 'SIGN_OUT') return undefined;
  return outcome.record.value.expiresAt > 0;
}
