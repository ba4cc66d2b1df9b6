/**
 * The files of the `nats-server` beside a broker. They are verified before each start, because the server would truncate a
 * damaged block, treat the missing messages as deleted, and as a leader delete them on the other replicas too (ADR 267).
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { untilAnswered, type WaitingOptions } from '../jetstream/until-answered.js';
import { VERIFICATION_BUDGET_MS } from '../limits.js';
import type { StartGuard } from '../nats/nats-server.js';
import { minorVersionOf, TESTED_MINOR_VERSION } from '../nats/server-program.js';
import { DamagedReplicas, type StoreReport } from './damaged-replicas.js';
import { isOnlyReplica, listReplicas, type ReplicaFiles } from './replica-files.js';
import { readManifest, removeManifest, writeManifest, type ListedReplica } from './shutdown-manifest.js';
import { VerifiedBlocks } from './verified-blocks.js';
import { verifyReplica, type Verification, type VerifyOptions } from './verify-replica.js';

const NOTHING_VERIFIED: Verification = {
  damagedFiles: [],
  isComplete: false,
  lastSequence: 0,
  committedSequence: 0,
};

export class StreamStore implements StartGuard {
  readonly damaged: DamagedReplicas;
  isQuarantined = false;
  /** Whether the server has been healthy since it opened the files. */
  isRecovered = false;
  /** The number of starts of the server. A check is discarded if the server has restarted during it. */
  starts = 0;
  #minorVersion: string | undefined;
  /**
   * The replicas that the manifest lists. The manifest names a stream's Raft group even if the group's own metadata is damaged.
   */
  #listed: readonly ListedReplica[] = [];

  constructor(
    readonly directory: string,
    private readonly waiting: WaitingOptions,
  ) {
    this.damaged = new DamagedReplicas(directory, waiting);
  }

  /**
   * Whether the files can be verified. That is false for a server version with an unknown file format, whose intact files could
   * look damaged.
   */
  get canVerify(): boolean {
    return this.#minorVersion === TESTED_MINOR_VERSION;
  }

  /**
   * Reports the state of each store. A store whose files cannot be verified is omitted, unless the server itself has reported
   * damage.
   */
  report(): readonly StoreReport[] {
    return this.damaged.report().filter(({ isDamaged }) => isDamaged || this.canVerify);
  }

  async beforeStart(program: string, isPlannedRestart: boolean): Promise<void> {
    this.starts += 1;
    this.isRecovered = false;
    const budgetMs = isPlannedRestart ? 0 : VERIFICATION_BUDGET_MS;
    await untilAnswered(
      'the files of nats-server to be verified',
      () => this.#readVersion(program).then(() => this.#verifyAll(budgetMs)),
      this.waiting,
    );
    this.isQuarantined = this.damaged.pending.length > 0;
  }

  async afterShutdown(): Promise<void> {
    // Without a manifest, the next start checks the files as after a crash.
    if (this.isRecovered && this.canVerify) await writeManifest(this.directory).catch(() => undefined);
  }

  async replica(name: string): Promise<ReplicaFiles> {
    const found = [...(await listReplicas(this.directory)), ...this.#listed].filter(
      (each) => each.name === name,
    );
    return { name, groups: [...new Set(found.flatMap(({ groups }) => groups))] };
  }

  /**
   * Verifies the files of a stream replica. Unless `options` say otherwise, it reads every block without throttling.
   * @param budgetMs once this time has passed, older blocks are skipped and only the newest are read
   */
  verify(
    replica: ListedReplica,
    budgetMs: number,
    options: Partial<Pick<VerifyOptions, 'pace' | 'verifiedBlocks' | 'onMessages'>> = {},
  ): Promise<Verification> {
    if (!this.canVerify) return Promise.resolve(NOTHING_VERIFIED);
    const { runtime } = this.waiting;
    const deadlineMs = runtime.monotonicMs() + budgetMs;
    return verifyReplica(replica, {
      directory: this.directory,
      isRecovered: this.isRecovered,
      isOverBudget: () => runtime.monotonicMs() >= deadlineMs,
      pace: () => this.sleep(0),
      verifiedBlocks: new VerifiedBlocks(runtime),
      ...options,
    });
  }

  /**
   * Waits for the given time.
   * @throws if the broker has stopped meanwhile
   */
  async sleep(durationMs: number): Promise<void> {
    await new Promise<void>((resolve) => this.waiting.runtime.after(durationMs, resolve));
    this.waiting.closed.throwIfAborted();
  }

  /** The version is read at each start, because a package manager may replace the program while the broker runs. */
  async #readVersion(program: string): Promise<void> {
    const previous = this.#minorVersion;
    this.#minorVersion = await minorVersionOf(program);
    if (this.canVerify || this.#minorVersion === previous) return;
    this.waiting.onWaiting(
      `Grevy is not tested with nats-server ${this.#minorVersion}, and cannot verify its files. The broker runs, but neither ` +
        `scrubs nor rebuilds its replicas. Use nats-server ${TESTED_MINOR_VERSION}.x, or a newer Grevy.`,
    );
  }

  async #verifyAll(budgetMs: number): Promise<void> {
    const { directory, damaged } = this;
    const { runtime } = this.waiting;
    if (!existsSync(join(directory, 'jetstream'))) return damaged.clear();
    const deadlineMs = runtime.monotonicMs() + budgetMs;
    await damaged.load();
    this.#listed = (await readManifest(directory)) ?? (await listReplicas(directory));
    for (const replica of this.#listed) {
      const { damagedFiles } = await this.verify(replica, deadlineMs - runtime.monotonicMs());
      if (damagedFiles.length === 0 || damaged.has(replica.name)) continue;
      await damaged.add(replica.name, formatDamagedFiles(damagedFiles));
      if (await isOnlyReplica(directory, replica)) await damaged.keep(replica, damagedFiles);
    }
    await removeManifest(directory);
  }
}

export function formatDamagedFiles([first, ...others]: readonly string[]): string {
  return `${first}${others.length === 0 ? ' is' : ` and ${others.length} more are`} missing, cut short or corrupt`;
}
