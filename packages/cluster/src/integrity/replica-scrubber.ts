/**
 * Looks for damage in the replicas of the running `nats-server`, while the other brokers can still repair it (ADR 267).
 *
 * Twice a minute, the scrubber compares the number of messages with those of the other brokers, and verifies the records that
 * were written since its last pass. All other records are verified again daily. These passes are paced as housekeeping. To confirm
 * a finding, or when a peer asks before its repair, the scrubber reads the whole replica at full speed.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Housekeeping, sleep, staggerMs } from '@grevy/runtime';
import type { WaitingOptions } from '../jetstream/until-answered.js';
import { DAMAGE_CONFIRMATION_MS, SCRUB_PAUSE_MS } from '../limits.js';
import type { NatsServer } from '../nats/nats-server.js';
import { repeatUntilClosed } from '../nats/repeat-until-closed.js';
import type { SystemAccount } from '../nats/system-account.js';
import { listReplicas, META_GROUP, type ReplicaFiles } from './replica-files.js';
import type { PeerReport, ReplicaPeers, VerifyRequest } from './replica-peers.js';
import { absentMessages, hasLostMessages, replicaStates, type ReplicaState } from './replica-states.js';
import { formatDamagedFiles, type StreamStore } from './stream-store.js';
import { VerifiedBlocks } from './verified-blocks.js';
import type { Verification, VerifyOptions } from './verify-replica.js';

type BackgroundReading = Pick<VerifyOptions, 'pace' | 'verifiedBlocks'>;

export class ReplicaScrubber {
  #readLog: { readonly starts: number; readonly length: number } | undefined;

  constructor(
    private readonly store: StreamStore,
    private readonly server: Pick<NatsServer, 'hasRole'>,
    private readonly system: SystemAccount,
    private readonly peers: ReplicaPeers,
  ) {}

  start(waiting: WaitingOptions): void {
    this.peers.respond((verify) => this.#report(verify));
    repeatUntilClosed(SCRUB_PAUSE_MS, waiting, async () => {
      await this.healthProblem();
    });
    void this.#scrubPeriodically(waiting);
  }

  async #scrubPeriodically({ runtime, closed }: WaitingOptions): Promise<void> {
    const { store, peers } = this;
    const pace = Housekeeping.of(runtime).pace('scrub', closed);
    const blocksByReplica = new Map<string, VerifiedBlocks>();
    await sleep(runtime, staggerMs(SCRUB_PAUSE_MS, { nodeId: peers.nodeId }), closed);
    repeatUntilClosed(SCRUB_PAUSE_MS, { runtime, closed }, async () => {
      for (const replica of await listReplicas(store.directory)) {
        if (store.damaged.has(replica.name)) continue;
        const verifiedBlocks = blocksByReplica.getOrInsertComputed(
          replica.name,
          () => new VerifiedBlocks(runtime),
        );
        // A replica that cannot be checked now must not keep the others from their turn.
        await this.#scrub(replica, Infinity, { pace, verifiedBlocks }).catch(() => undefined);
      }
    });
  }

  /**
   * Returns a description of the problem, or undefined if the server is healthy and no replica awaits a repair.
   * @throws when the server does not respond
   */
  async healthProblem(): Promise<string | undefined> {
    const { store } = this;
    const { starts } = store;
    const problem = await this.#serverProblem();
    if (problem !== undefined) return problem;
    await this.#checkServerLog(starts);
    await this.#compare();
    if (starts !== store.starts) return 'nats-server was restarted';
    if (store.damaged.pending.length > 0)
      return `its replica of ${store.damaged.pending.join(', ')} is damaged`;
    store.damaged.completeRepairs();
    return undefined;
  }

  async #serverProblem(): Promise<string | undefined> {
    const { store, system } = this;
    const { starts } = store;
    const { hasRole } = this.server;
    if (store.isQuarantined) return 'it keeps no streams until a damaged replica can be rebuilt';
    const problem = await system.healthProblem();
    if (problem === undefined && hasRole && starts === store.starts) store.isRecovered = true;
    return problem;
  }

  /**
   * Searches the log file of `nats-server` for reports of damage. The server truncates a damaged block when a client reads it,
   * and reports that only there. Lines from before the server was first healthy are skipped, because they may be about harmless
   * incomplete writes from a crash.
   */
  async #checkServerLog(starts: number): Promise<void> {
    const log = await readFile(join(this.store.directory, 'server.log'), 'latin1').catch(() => undefined);
    if (log === undefined || starts !== this.store.starts) return;
    const known = this.#readLog?.starts === starts ? this.#readLog.length : log.length;
    this.#readLog = { starts, length: log.length };
    // If the log file has become shorter, it has been rotated and is read from its start.
    const unread = known > log.length ? log : log.slice(known);
    for (const [, name = ''] of unread.matchAll(/Filestore \[(grevy_\S+)\] \w+ corrupt record state/g))
      await this.store.damaged.add(name, 'nats-server has dropped messages that it could not read');
  }

  /**
   * Checks whether this server's replicas lack messages that its peers have. A difference may only mean that a peer has not
   * applied the same deletions yet. So a suspect replica is compared twice more, after pauses.
   */
  async #compare(): Promise<void> {
    const { store, system, peers } = this;
    const { starts } = store;
    const hasFewer = (own: ReplicaState, peer: ReplicaState) => absentMessages(peer) < absentMessages(own);
    let suspects: readonly string[] | undefined;
    for (const isSuspect of [hasFewer, hasLostMessages, hasLostMessages]) {
      const candidates = Object.entries(await replicaStates(system)).filter(
        ([name, own]) => suspects?.includes(name) ?? (absentMessages(own) > 0 && !store.damaged.has(name)),
      );
      if (candidates.length === 0) return;
      if (suspects !== undefined) await store.sleep(DAMAGE_CONFIRMATION_MS);
      const { reports } = await peers.ask();
      suspects = candidates
        .filter(([name, own]) =>
          reports.some(({ states: { [name]: peer } }) => peer !== undefined && isSuspect(own, peer)),
        )
        .map(([name]) => name);
    }
    if (starts !== store.starts) return;
    for (const name of suspects ?? [])
      await store.damaged.add(name, 'it lacks messages that another replica has');
  }

  /**
   * Verifies the files of one replica. `nats-server` keeps writing them meanwhile, which can look like damage. So damage is
   * reported only if a second reading confirms it.
   * @param background the options for reading in the background, which apply to the first reading only
   */
  async #scrub(
    replica: ReplicaFiles,
    budgetMs: number,
    background?: BackgroundReading,
  ): Promise<Verification> {
    const { store, system } = this;
    const { starts, isRecovered } = store;
    const stateNow = async () =>
      isRecovered && replica.name !== META_GROUP ? (await replicaStates(system))[replica.name] : undefined;
    const before = await stateNow();
    const read = async (options?: BackgroundReading): Promise<Verification & { evidence?: string }> => {
      let found = 0;
      const result = await store.verify(replica, budgetMs, {
        ...options,
        onMessages([first, last]) {
          if (before === undefined) return;
          found += Math.max(
            0,
            Math.min(last, before.lastSequence) - Math.max(first, before.firstSequence) + 1,
          );
        },
      });
      const { damagedFiles, isComplete } = result;
      if (damagedFiles.length > 0) return { ...result, evidence: formatDamagedFiles(damagedFiles) };
      const after = await stateNow();
      if (!isComplete || before === undefined || after === undefined) return result;
      // A missing block file is detected by comparing the number of messages in the files with the server's own count. The
      // server's count still includes lost messages until a client tries to read them.
      const expected = Math.min(before.lastSequence, after.lastSequence) - absentMessages(after);
      return {
        ...result,
        ...(found < expected && { evidence: `its files lack ${expected - found} messages` }),
      };
    };
    const first = await read(background);
    if (first.evidence === undefined) return first;
    await store.sleep(DAMAGE_CONFIRMATION_MS);
    const { evidence, ...second } = await read();
    if (starts !== store.starts) throw new Error('nats-server was restarted during the check');
    if (evidence !== undefined) await store.damaged.add(replica.name, evidence);
    return second;
  }

  async #report(verify: VerifyRequest | undefined): Promise<PeerReport> {
    const { store, system, peers } = this;
    const isHealthy = this.server.hasRole && (await this.#serverProblem()) === undefined;
    if (verify !== undefined && isHealthy) await this.#compare();
    const verified = verify && (await this.#verified(verify));
    const hasPendingRepairs = store.damaged.pending.length > 0;
    return {
      nodeId: peers.nodeId,
      states: await replicaStates(system),
      isHealthy,
      hasPendingRepairs,
      verified,
    };
  }

  async #verified({ name, budgetMs }: VerifyRequest): Promise<PeerReport['verified']> {
    const { directory, damaged, canVerify } = this.store;
    if (!canVerify) {
      const lastSequence = (await replicaStates(this.system))[name]?.lastSequence ?? 0;
      return { isIntact: !damaged.has(name), unchecked: 'all', lastSequence };
    }
    const replica = (await listReplicas(directory)).find((each) => each.name === name);
    if (replica === undefined) return undefined;
    if (damaged.has(name)) return { isIntact: false, lastSequence: 0 };
    const { lastSequence, isComplete } = await this.#scrub(replica, budgetMs);
    return { isIntact: !damaged.has(name), lastSequence, ...(!isComplete && { unchecked: 'older-blocks' }) };
  }
}
