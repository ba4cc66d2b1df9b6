/**
 * Reports why other processes of the cluster refuse to connect with this process, without repeating the report. The reason is
 * read from the log file of the local `nats-server`, because it appears nowhere else.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Runtime, Timer } from '@grevy/protocol';
import { WAITING_LINE_MS } from '../limits.js';
import type { ClusterSecret } from '../secret/cluster-secret.js';

const REFUSALS = [
  [
    /(\S+:\d+) - rid:\d+ - Route Error 'Authorization Violation'/,
    'its GREVY_CLUSTER_SECRET or its cluster name is different, or it belongs to another installation, such as a restored copy or its original',
  ],
  [
    /(\S+:\d+) - rid:\d+ - TLS route handshake error/,
    'one of the two does not trust the certificate of the other, or has none',
  ],
] as const;

export class Refusals {
  #timer: Timer | undefined;

  /** Starts checking the log file of the `nats-server` in `directory` periodically for refused connections. */
  constructor(
    private readonly directory: string,
    private readonly runtime: Runtime,
    private readonly onRefused: (reason: string) => void,
    private readonly secret: Pick<ClusterSecret, 'isRotating'>,
  ) {
    this.#plan();
  }

  close(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #plan(): void {
    this.#timer = this.runtime.after(WAITING_LINE_MS, () => {
      void this.#check();
    });
  }

  async #check(): Promise<void> {
    const reason = refusalIn(await readServerLog(this.directory));
    // Refusals are expected during a rotation of the secret, and the rotation itself reports which servers it waits for.
    if (this.#timer === undefined || this.secret.isRotating !== undefined) return;
    if (reason === undefined) this.#plan();
    else this.onRefused(reason);
  }
}

export function readServerLog(directory: string): Promise<string> {
  return readFile(join(directory, 'server.log'), 'utf8').catch(() => '');
}

export function sinceLastStart(log: string): string {
  return log.slice(Math.max(0, log.lastIndexOf('Starting nats-server')));
}

export function refusalIn(log: string): string | undefined {
  const sinceStart = sinceLastStart(log);
  for (const [pattern, cause] of REFUSALS) {
    const [, address] = pattern.exec(sinceStart) ?? [];
    if (address !== undefined) return `${address} and this process cannot connect to each other: ${cause}.`;
  }
  return undefined;
}
