/** What a broker shares with the others of its cluster, and the way to them: over NATS, or in a simulation. */
import { BrokerQuestions } from './bus/broker-questions.js';
import { ClusterBus } from './bus/cluster-bus.js';
import { ClusterView } from './bus/cluster-view.js';
import { MemberChannels } from './bus/member-channels.js';
import type { PartitionSettings } from '@grevy/broker';
import type { PartitionLog } from '@grevy/log';
import type { ClusterSettings } from './cluster-settings.js';
import type { JoinedCluster } from './joined-cluster.js';
import type { JoiningBroker } from './joining-broker.js';
import type { Cluster } from './open-cluster.js';
import { partitionsOf, replicasOf } from './partition-distribution.js';
import type { FillHistory } from './replicas/missed-history.js';
import { CheckpointFiles } from './replicas/checkpoint-files.js';
import type { ReplicaDisk } from './replicas/replica-disk.js';
import { ReplicaHost } from './replicas/replica-host.js';
import { sharedPositions } from './replicas/shared-positions.js';
import { ClockWatch } from './roles/clock-watch.js';
import { FullDisk } from './roles/full-disk.js';
import { Membership, rebalance } from './roles/membership.js';

/** What only real servers have. */
type OfServers = 'hasCaughtUp' | 'leadStreamHere' | 'missingCopies' | 'keepCopies';

export interface ClusteredBrokerOptions {
  /** Is closed with it. */
  readonly cluster: Omit<Cluster, OfServers | 'refuseOtherSettings'> & Partial<Pick<Cluster, OfServers>>;
  readonly settings: Pick<
    ClusterSettings,
    'nodeId' | 'clusterSize' | 'partitionsCount' | 'replicationFactor'
  >;
  readonly broker: JoiningBroker;
  /** Tells the starts of a broker apart: letters and digits. */
  readonly member: string;
  /** Called when the others can be reached, before a partition opens; rejects when this broker cannot take part. */
  readonly mayJoin?: () => Promise<void>;
  /** Where the replica of a partition keeps its checkpoints; in the data directory by default. */
  readonly openDisk?: (partitionId: number) => ReplicaDisk;
}

export function clusteredBroker(options: ClusteredBrokerOptions): JoinedCluster {
  const { cluster, settings, broker, member, mayJoin, openDisk } = options;
  const { version, host, port, electionTimeoutMs, logger, runtime, stopped } = broker;
  const { channel } = cluster;
  const { nodeId, clusterSize, partitionsCount, replicationFactor } = settings;
  const channels = new MemberChannels({ member, channel, runtime, logger });
  const view = new ClusterView(channel, runtime);
  const bus = new ClusterBus({ view, channels, runtime, nodeId });
  const questions = new BrokerQuestions({ member, channel, view, runtime, nodeId });
  const shape = { clusterSize, partitionsCount, replicationFactor };
  let membership: Membership | undefined;
  let fullDisk: FullDisk | undefined;
  let fillHistory: FillHistory | undefined;

  /** What waits for a log without a majority ends when the broker is stopped. */
  const whileStarting = async <T>(log: PartitionLog, starting: () => Promise<T>): Promise<T> => {
    const close = () => void log.close();
    stopped?.addEventListener('abort', close);
    if (stopped?.aborted === true) close();
    try {
      return await starting();
    } finally {
      stopped?.removeEventListener('abort', close);
    }
  };

  return {
    partitionIds: partitionsOf(nodeId, settings),
    hasCaughtUp: () => cluster.hasCaughtUp?.() ?? true,
    bus,
    questions,
    links: {
      carry: (command, deliver) => {
        if (!bus.post(command)) deliver(command);
      },
    },
    joined(own) {
      channels.accept(own.serve);
      bus.joined(own.bus);
      // From now on the others know of it, and may send commands.
      membership = new Membership({ nodeId, member, version, host, port, shape, channel, runtime });
      const { keepCopies } = cluster;
      fullDisk = new FullDisk({ membership, hasOthers: replicationFactor > 1, keepCopies, runtime, logger });
      const clocks = new ClockWatch((message) => logger.warn({}, message));
      membership.onBeat((beat) => clocks.heard(beat.nodeId, beat.wallMs, runtime.now()));
    },
    async othersMayHaveHistory(partitionId) {
      if (replicationFactor === 1) return false;
      const log = await cluster.log(partitionId);
      try {
        return (await whileStarting(log, () => log.find(Number.MAX_SAFE_INTEGER))).entry > 0;
      } finally {
        await log.close();
      }
    },
    fillHistoryWith(fill) {
      fillHistory = fill;
    },
    async openPartition(partition, context, partitionRuntime) {
      const { partitionId } = partition;
      if (membership === undefined) throw new Error('Partitions open after the broker has joined.');
      const disk = openDisk?.(partitionId) ?? checkpointFiles(partition);
      const sharedParts = async () => {
        const log = await cluster.log(partitionId, disk.checkpoints.position);
        const [notes, snapshots] = await Promise.all([
          cluster.notes(partitionId),
          cluster.snapshots(partitionId),
        ]);
        await mayJoin?.();
        return { log, notes, snapshots };
      };
      const { log, notes, snapshots } = await sharedParts().catch(async (error: unknown) => {
        await disk.close();
        throw error;
      });
      const replica = {
        settings: partition,
        context,
        runtime: partitionRuntime,
        disk,
        log,
        release: { snapshots, logSize: () => cluster.logSize(partitionId) },
        stream: {
          leadHere: async () => cluster.leadStreamHere?.(partitionId),
          missingCopies: async () => cluster.missingCopies?.(partitionId) ?? [],
        },
        fillHistory,
        membership,
        sharedPositions: sharedPositions(notes, partitionId),
        replicas: replicasOf(partitionId, settings),
        electionTimeoutMs,
      };
      return whileStarting(log, () => ReplicaHost.open(replica));
    },
    rebalance: () => rebalance(channel),
    roomForLogs: (hasRoom) => fullDisk?.roomIs(hasRoom),
    async close() {
      questions.close();
      bus.close();
      channels.close();
      membership?.close();
      view.close();
      await cluster.close();
    },
  };
}

/** @throws when the checkpoint is damaged */
function checkpointFiles({ directories }: PartitionSettings): CheckpointFiles {
  if (directories === undefined) throw new Error('A replica needs a data directory.');
  return new CheckpointFiles(directories.state);
}
