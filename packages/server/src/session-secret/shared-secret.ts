/**
 * The one secret with which all gateways of a cluster seal sessions, unless a secret is configured (ADR 73). Each broker creates a
 * secret at its first start. Every process asks all brokers for theirs and takes the oldest, so a new broker signs nobody out.
 */
import { randomBytes } from 'node:crypto';
import type { BrokerRequests } from '@grevy/cluster';
import type { Logger } from '@grevy/gateway';
import type { Runtime, Timer } from '@grevy/protocol';
import { callBroker } from '../cluster/call-broker.js';
import { isDoneInTime } from '../cluster/is-done-in-time.js';
import { SESSION_SECRET_SYNC_MS, SESSION_SECRET_TIMEOUT_MS } from '../limits.js';

/** The secret that a broker stores and shares with the other processes. */
export interface OwnSecret {
  read(): string;
  /** Replaces the stored secret. The promise never rejects. */
  replace(secret: string): Promise<void>;
}

export interface SharedSecretOptions {
  readonly requests: BrokerRequests;
  /** The broker's own secret, or undefined in a standalone gateway, which stores nothing. */
  readonly own: OwnSecret | undefined;
  readonly runtime: Runtime;
  readonly logger: Logger;
}

export class SharedSecret {
  #oldest: string | undefined;
  /** The secret that a standalone gateway uses while it has received none from a broker. */
  #fallback: string | undefined;
  /**
   * Whether every broker has returned its secret at least once. Until then, a silent broker may have an older secret, which would
   * take precedence, so the brokers are asked again at every use.
   */
  #hasHeardAll = false;
  #pending: Promise<void> | undefined;
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(private readonly options: SharedSecretOptions) {
    this.#oldest = options.own?.read();
    void this.#poll();
  }

  async current(): Promise<string> {
    if (!this.#hasHeardAll) await this.#synchronize();
    return this.#oldest ?? (this.#fallback ??= this.#newFallback());
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#timer?.cancel();
    await this.#pending;
  }

  async #poll(): Promise<void> {
    await this.#synchronize();
    if (!this.#isClosed)
      this.#timer = this.options.runtime.after(SESSION_SECRET_SYNC_MS, () => void this.#poll());
  }

  #synchronize(): Promise<void> {
    this.#pending ??= this.#adoptOldest().finally(() => {
      this.#pending = undefined;
    });
    return this.#pending;
  }

  async #adoptOldest(): Promise<void> {
    const { requests, own } = this.options;
    const others = requests.brokerIds?.filter((nodeId) => nodeId !== requests.nodeId);
    const told = await this.#secretsOf(others ?? []);
    this.#hasHeardAll ||= told.length === others?.length;
    const [oldest = this.#oldest] = own === undefined ? told.sort() : [own.read(), ...told].sort();
    if (oldest === undefined || oldest === this.#oldest || this.#isClosed) return;
    this.#oldest = oldest;
    await own?.replace(oldest);
  }

  /** Returns the secrets of the given brokers, and skips any broker that is down or hangs. */
  async #secretsOf(nodeIds: readonly number[]): Promise<string[]> {
    const { requests, runtime } = this.options;
    const told: string[] = [];
    const ask = async (nodeId: number): Promise<void> => {
      const secret = await callBroker(requests, nodeId, { kind: 'session-secret' }).catch(() => undefined);
      if (typeof secret === 'string') told.push(secret);
    };
    await isDoneInTime(Promise.all(nodeIds.map(ask)), runtime, SESSION_SECRET_TIMEOUT_MS);
    return [...told];
  }

  #newFallback(): string {
    this.options.logger.warn(
      {},
      'No broker has told this gateway the secret of the installation, so other gateways refuse its sessions until one does. ' +
        'Check that the brokers are reachable, or give all gateways the same grevy.monitor.signIn.sessionSecret.',
    );
    return randomBytes(32).toString('base64url');
  }
}
