/**
 * Repairs the damaged replicas of this broker (ADR 267). A damaged replica first gives up its leadership. The NATS server then
 * restarts without streams, and the damaged files are moved aside. After another restart, the server fetches the stream from the
 * other replicas.
 */
import { join } from 'node:path';
import { brokerOf, type ConfigurationSource } from '@grevy/scaling';
import type { NatsConnection } from '@nats-io/transport-node';
import { requestJetStream } from '../jetstream/jetstream-api.js';
import { untilAnswered, type WaitingOptions } from '../jetstream/until-answered.js';
import { REPAIR_RETRY_MS, SERVER_CHECK_PERIOD_MS, VERIFICATION_BUDGET_MS } from '../limits.js';
import type { NatsServer } from '../nats/nats-server.js';
import { repeatUntilClosed } from '../nats/repeat-until-closed.js';
import { withPaddedRoutes } from '../nats/server-configuration.js';
import type { SystemAccount } from '../nats/system-account.js';
import { markerOf } from './damaged-replicas.js';
import { repairVerdict, type RepairVerdict } from './repair-verdict.js';
import { isOnlyReplica, META_GROUP, type ReplicaFiles } from './replica-files.js';
import type { PeerReports, ReplicaPeers } from './replica-peers.js';
import { replicaStates } from './replica-states.js';
import type { StreamStore } from './stream-store.js';

export interface ReplicaRepairOptions {
  readonly store: StreamStore;
  readonly peers: ReplicaPeers;
  readonly server: Pick<NatsServer, 'role' | 'setRole'>;
  readonly system: SystemAccount;
  readonly connection: NatsConnection;
  readonly configuration: ConfigurationSource;
  readonly waiting: WaitingOptions;
  /** Resolves when the restarted server accepts connections. */
  readonly restartServer: () => Promise<void>;
}

export class ReplicaRepair {
  constructor(private readonly options: ReplicaRepairOptions) {}

  /**
   * Repairs the damaged replicas, and then keeps checking for damage in the background. Resolves when the NATS server runs with
   * its streams again.
   * @throws {ClusterError} SERVER_FAILED, CLOSED
   */
  async start(): Promise<void> {
    const { waiting } = this.options;
    const repair = () => untilAnswered('the repair of a damaged replica', () => this.#attempt(), waiting);
    await repair();
    repeatUntilClosed(SERVER_CHECK_PERIOD_MS, waiting, repair);
  }

  /**
   * Makes one attempt to repair all damaged replicas.
   * @throws while the repair of a replica has to wait
   */
  async #attempt(): Promise<void> {
    const { store, restartServer } = this.options;
    const reasons: string[] = [];
    for (const name of store.damaged.pending) {
      const replica = await store.replica(name);
      const verdict = await this.#verdictOn(replica);
      if (verdict.kind === 'wait')
        reasons.push(`${name} cannot be rebuilt, since ${verdict.reason}. ${this.#adviceOn(name)}`);
      else if (verdict.kind === 'keep')
        await store.damaged.keep(replica, (await store.verify(replica, Infinity)).damagedFiles);
      else if (store.isQuarantined) await this.#setAside(replica);
      else {
        // The replica should be discarded, but that decision may become outdated while `nats-server` keeps storing messages in
        // the replica. So restart the server without its streams, and throw. The next attempt then decides again.
        await restartServer();
        throw new Error('nats-server has been restarted without streams');
      }
    }
    if (reasons.length > 0) {
      await store.sleep(REPAIR_RETRY_MS);
      throw new Error(reasons.join('. '));
    }
    if (!store.isQuarantined) return;
    await restartServer();
    await this.#attempt();
  }

  /**
   * Decides how to repair a damaged replica from the other replicas. They must first verify their own files completely, which may
   * take long. That verification is therefore requested only when nothing else prevents the repair.
   */
  async #verdictOn(replica: ReplicaFiles): Promise<RepairVerdict> {
    const { store, peers } = this.options;
    const { name } = replica;
    if (store.damaged.isIrreparable(name) || (await isOnlyReplica(store.directory, replica)))
      return { kind: 'keep' };
    const { starts, isQuarantined } = store;
    const committedSequence = store.canVerify
      ? (await store.verify(replica, 0)).committedSequence
      : undefined;
    const decide = async (budgetMs: number): Promise<RepairVerdict> => {
      const reports = await peers.ask({ name, budgetMs });
      if (!isQuarantined) await this.#transferLeadership(name, reports);
      if (starts !== store.starts || isQuarantined !== store.isQuarantined)
        throw new Error('nats-server was restarted');
      return repairVerdict({ name, nodeId: peers.nodeId, committedSequence, isQuarantined }, reports);
    };
    const first = await decide(0);
    if (first.kind === 'wait' || first.kind === 'keep') return first;
    for (let budgetMs = VERIFICATION_BUDGET_MS; ; budgetMs *= 2) {
      const verdict = await decide(budgetMs);
      if (verdict.kind !== 'verify-more') return verdict;
    }
  }

  async #transferLeadership(name: string, { reports }: PeerReports): Promise<void> {
    const { system, connection, configuration } = this.options;
    const [successor] = reports
      .filter(({ verified }) => verified?.isIntact === true)
      .sort((a, b) => Number(b.verified?.lastSequence) - Number(a.verified?.lastSequence));
    if (successor === undefined || (await replicaStates(system))[name]?.isLeader !== true) return;
    const request = {
      placement: { preferred: brokerOf(configuration.current, successor.nodeId)?.serverName },
    };
    await (name === META_GROUP
      ? system.request('$JS.API.META.LEADER.STEPDOWN', request)
      : requestJetStream(connection, `STREAM.LEADER.STEPDOWN.${name}`, request));
  }

  async #setAside(replica: ReplicaFiles): Promise<void> {
    const { store, server } = this.options;
    // This server is about to lose its JetStream metadata, so make it assume a larger cluster than the real one. Otherwise two
    // servers without metadata could form a majority and bootstrap a new cluster, which would delete all streams as orphans.
    if (replica.name === META_GROUP && server.role !== undefined)
      await server.setRole(withPaddedRoutes(server.role));
    await store.damaged.setAside(replica);
  }

  #adviceOn(name: string): string {
    const { directory } = this.options.store;
    return (
      `Start all brokers. If that does not help, choose which data counts: stop this broker and move ${join(directory, 'jetstream')} ` +
      `away for that of the others, or create the file ${markerOf(directory, name, 'irreparable')} for the damaged replica`
    );
  }
}
