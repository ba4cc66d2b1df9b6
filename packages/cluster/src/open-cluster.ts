/** A broker's access to its cluster: the logs of partitions, messages to other processes, and snapshots. */
import { existsSync } from 'node:fs';
import { StreamLog, type PartitionLog } from '@grevy/log';
import type { Runtime } from '@grevy/protocol';
import { brokerOf, hasChanged, partitionOf, type ConfigurationSource } from '@grevy/scaling';
import { checkSettings } from './check-settings.js';
import { channelPrefix, natsChannel, type ClusterChannel } from './cluster-channel.js';
import type { ClusterSettings } from './cluster-settings.js';
import { bootstrapRecordOf, refuseOtherSettings } from './bootstrap-configuration.js';
import { openKnownConfiguration } from './configuration/known-configuration.js';
import { untilConfigurationIsCurrent } from './configuration/until-current.js';
import { deletePartialImport, untilBootstrapped } from './cluster-bootstrap.js';
import { markerOf } from './integrity/damaged-replicas.js';
import {
  ensureStream,
  streamName,
  type StreamDefinition,
  type StreamKind,
} from './jetstream/ensure-stream.js';
import { requestJetStream } from './jetstream/jetstream-api.js';
import { JetStreamEntries } from './jetstream/jetstream-entries.js';
import { JetStreamObjects } from './jetstream/jetstream-objects.js';
import { areStreamsBesideBrokers, streamDefinition, streamKindsOf } from './jetstream/partition-streams.js';
import type { WaitingOptions } from './jetstream/until-answered.js';
import { logSize, type LogSize } from './jetstream/log-size.js';
import { refuseLostLog } from './jetstream/lost-log.js';
import { followersOf, missingReplicas, type MissingReplica } from './jetstream/missing-replicas.js';
import type { StreamFollower } from './jetstream/stream-info.js';
import { claimStream, probeStream } from './jetstream/stream-leader.js';
import { BATCH_MARGIN_BYTES } from './limits.js';
import { throttledLog } from './nats/connection-log.js';
import { natsOfBroker, type ClusterMember, type NatsOfBroker } from './nats/nats-of-broker.js';
import { JetStreamSnapshots } from './snapshots/jetstream-snapshots.js';
import {
  JetStreamPartitionMetadata,
  metadataSubject,
  type PartitionMetadata,
} from './snapshots/partition-metadata.js';
import type { SnapshotStore } from './snapshots/snapshot-store.js';

export type Cluster = ClusterStreams &
  ClusterMember &
  ClusterBootstrap & {
    /**
     * Waits until this broker knows the current configuration of the cluster.
     * @throws {ClusterError} CLOSED
     */
    untilConfigurationIsCurrent(): Promise<void>;
  };

/**
 * The steps with which a broker takes part in the cluster's first start. They call the functions in cluster-bootstrap.ts, which
 * document the errors.
 */
export interface ClusterBootstrap {
  /** Makes a broker without data wait until the cluster is bootstrapped. */
  untilBootstrapped(): Promise<void>;
  /**
   * Deletes the NATS streams that an interrupted import has left. A broker that brings existing data into a new cluster calls
   * this before each attempt to copy that data.
   */
  deletePartialImport(): Promise<void>;
}

/** The part of the cluster's interface that replica threads have too. */
export interface ClusterStreams {
  /**
   * Resolves when this broker's `nats-server` has joined JetStream, or when the broker is known not to be a cluster member. The
   * methods that open logs, metadata and snapshots await this promise themselves.
   * @throws {ClusterError} SETTINGS when the broker does not belong to the cluster, SERVER_FAILED, CLOSED
   */
  readonly admitted: Promise<void>;
  /**
   * Checks that the cluster was created with the same settings as this broker has. Only a broker without partitions needs this
   * call, because opening a log does the same check. It waits for a majority of the brokers, unless the cluster has been
   * reconfigured since its creation.
   * @throws {ClusterError} SETTINGS, CLOSED
   */
  refuseOtherSettings(): Promise<void>;
  /**
   * Opens the log of one of this broker's partitions. It waits until a majority of the log's replicas is available. At the
   * cluster's first start, it waits for all brokers.
   * @param statePosition the log position of this broker's state. If the broker has state, or passes `existing`, a missing log is
   * not recreated.
   * @throws {ClusterError} SETTINGS, OTHER_STREAM, LOST_LOG, CLOSED
   */
  log(partitionId: number, statePosition?: number | 'existing'): Promise<PartitionLog>;
  /**
   * Moves the leader of a partition's log stream to this machine, if this machine's replica is up to date.
   * @throws if the move fails
   */
  leadStreamHere(partitionId: number): Promise<void>;
  /** Asks the leaders of all streams of a partition to step down in favour of this machine, without waiting for them. */
  claimStreams(partitionId: number): void;
  /** Returns whether the leader of a partition's log stream responds. */
  probeLog(partitionId: number): Promise<boolean>;
  /**
   * Returns the replicas of a partition's log that are down or lagging.
   * @throws if the log's stream currently has no leader
   */
  missingReplicas(partitionId: number): Promise<readonly MissingReplica[]>;
  /**
   * Starts or stops the replication of logs on this machine, without deleting their files. Undefined if the logs are stored
   * elsewhere.
   */
  readonly keepReplicas: NatsOfBroker['keepReplicas'];
  /**
   * Returns the followers of a partition's log stream.
   * @throws if the stream currently has no leader
   */
  readonly logFollowers: (partitionId: number) => Promise<readonly StreamFollower[]>;
  readonly natsReport: NatsOfBroker['report'];
  /**
   * Opens the snapshot store of a partition. Like `log`, this method waits for a majority of replicas, and throws the same
   * errors.
   */
  snapshots(partitionId: number): Promise<SnapshotStore>;
  /**
   * Opens the store through which a single broker that is converted to a cluster passes on its read model. The store keeps that
   * data until the partition's next snapshot. Like `log`, this method waits for a majority of replicas, and throws the same
   * errors.
   */
  importedHistory(partitionId: number): Promise<SnapshotStore>;
  /**
   * Stores the cluster's bootstrap configuration. While a single broker's data is being converted into a cluster, that
   * configuration is not stored until this method is called. Like `log`, the method waits for a majority of replicas, and throws
   * the same errors.
   */
  bootstrap(): Promise<void>;
  /** Returns the size of a partition's log. */
  logSize(partitionId: number): Promise<LogSize>;
  /**
   * Opens the metadata in which a partition's replicas store information for their successors. Like `log`, this method waits for
   * a majority of replicas, and throws the same errors.
   */
  metadata(partitionId: number): Promise<PartitionMetadata>;
  /** The documents of the cluster, in a stream on the brokers of partition 1. */
  readonly documents: JetStreamObjects;
  /**
   * Creates the JetStream stream for documents unless it exists. Like `log`, this method waits for a majority of replicas, and
   * throws the same errors.
   */
  ensureDocuments(): Promise<void>;
  readonly channel: ClusterChannel;
  /** How other threads reach the `nats-server` beside the broker; undefined where it has none. */
  readonly server: NatsOfBroker['server'];
  /** Whether this broker's replicas of the logs have caught up. Until then, no other broker should be stopped. */
  hasCaughtUp(): boolean;
  /** Starts checking whether this broker has caught up. It is needed if the broker's logs were opened on other threads. */
  beginCatchingUp(): void;
  /** Closes the connection to the cluster. All logs must be closed first. */
  close(): Promise<void>;
}

export interface ClusterContext {
  readonly runtime: Runtime;
  /** Called every 10 s with the reason why the start is waiting. */
  readonly onWaiting?: (reason: string) => void;
  /**
   * How long the NATS servers may report a stream, or its last entries, as missing before the data counts as lost; 30 s by
   * default.
   */
  readonly lostAfterMs?: number;
  /** Aborts all waits for the majority of a stream. */
  readonly stopped?: AbortSignal | undefined;
}

/**
 * Connects to NATS: either to a `nats-server` that this function starts beside the broker, or to an external NATS.
 * @throws {ClusterError} SETTINGS, NO_SERVER, SERVER_FAILED
 */
export async function openCluster(settings: ClusterSettings, context: ClusterContext): Promise<Cluster> {
  checkSettings(settings);
  const known = await openKnownConfiguration(settings);
  const { nats, waiting, ...streams } = await clusterOn(
    settings,
    { ...context, configuration: known },
    (options) => natsOfBroker(settings, known, options),
  );
  const bootstrap = { ...waiting, connection: nats.connection, configuration: nats.member.configuration };
  return {
    ...streams,
    ...nats.member,
    untilConfigurationIsCurrent: () =>
      untilConfigurationIsCurrent({
        ...waiting,
        ...nats.member,
        channel: streams.channel,
        pingJetStream: () => requestJetStream(nats.connection, 'INFO'),
      }),
    untilBootstrapped: () => untilBootstrapped(settings, bootstrap),
    deletePartialImport: () => deletePartialImport(settings, bootstrap),
  };
}

/**
 * Builds the cluster's interface on one connection. Each replica thread has its own connection.
 * @throws as `connect`
 */
export async function clusterOn<Nats extends NatsOfBroker>(
  settings: ClusterSettings,
  context: ClusterContext & { readonly configuration: ConfigurationSource },
  connect: (waiting: WaitingOptions) => Promise<Nats>,
): Promise<ClusterStreams & { readonly nats: Nats; readonly waiting: WaitingOptions }> {
  const { runtime, onWaiting = () => undefined, stopped, configuration, ...timeouts } = context;
  const closed = new AbortController();
  const unwanted = stopped === undefined ? closed.signal : AbortSignal.any([closed.signal, stopped]);
  const nats = await connect({ runtime, onWaiting, closed: unwanted });
  const { connection, catchUp, admitted } = nats;
  const prefix = channelPrefix(settings.clusterName);
  /** The entries of the most recently opened log of each partition. */
  const entriesOf = new Map<number, JetStreamEntries>();

  const waiting = { connection, runtime, onWaiting, closed: unwanted };
  const nameOf = (partitionId: number, kind: StreamKind) =>
    streamName(settings.clusterName, kind, partitionId);
  const definitionOf = (partitionId: number, kind: StreamKind): StreamDefinition => {
    const partition = partitionOf(configuration.current, partitionId);
    if (partition === undefined) throw new Error(`The cluster has no partition ${partitionId}.`);
    return streamDefinition(settings, partition, kind);
  };
  const bootstraps = new Map<number, Promise<void>>();
  const bootstrapRecord = (partitionId: number) => bootstrapRecordOf(settings.clusterName, partitionId);
  const followsSettings = () =>
    !hasChanged(configuration.current) && brokerOf(configuration.current, settings.nodeId) !== undefined;
  let isImporting = settings.bringsData === true;
  const refuseOther = (partitionId: number): Promise<void> => {
    const create = () => ensureStream(() => definitionOf(partitionId, 'snapshot'), waiting);
    const bootstrap =
      bootstraps.get(partitionId) ??
      refuseOtherSettings(settings, { ...waiting, ...bootstrapRecord(partitionId), ensureStream: create });
    bootstraps.set(partitionId, bootstrap);
    return bootstrap;
  };
  const streamOf = async (partitionId: number, kind: StreamKind): Promise<string> => {
    await admitted;
    if (followsSettings() && !isImporting) await refuseOther(partitionId);
    await ensureStream(() => definitionOf(partitionId, kind), waiting);
    return nameOf(partitionId, kind);
  };

  const snapshotsOf = async (partitionId: number, ending?: 'history'): Promise<SnapshotStore> => {
    const name = await streamOf(partitionId, 'snapshot');
    return new JetStreamSnapshots(connection, name, `${prefix}snapshot.${partitionId}`, runtime, {
      ending,
      isOnBrokerDisks: settings.existingNats === undefined,
      closed: waiting.closed,
    });
  };

  const onLimit = throttledLog(waiting);

  return {
    nats,
    waiting,
    admitted,
    channel: natsChannel(connection, prefix),
    documents: new JetStreamObjects(connection, nameOf(1, 'documents'), `${prefix}documents.1`, runtime),
    async ensureDocuments() {
      await streamOf(1, 'documents');
    },
    server: nats.server,
    hasCaughtUp: () => catchUp.isDone,
    beginCatchingUp: () => catchUp.begin(),
    async refuseOtherSettings() {
      await admitted;
      if (!followsSettings()) return catchUp.begin();
      const isKnown = new AbortController();
      const options = {
        ...waiting,
        closed: AbortSignal.any([unwanted, isKnown.signal]),
        ensureStream: undefined,
      };
      const partitionIds = Array.from({ length: settings.partitionsCount }, (_, index) => index + 1);
      const answers = partitionIds.map((id) =>
        refuseOtherSettings(settings, { ...options, ...bootstrapRecord(id) }),
      );
      await Promise.race(answers).finally(() => isKnown.abort());
      catchUp.begin();
    },
    async log(partitionId, statePosition = 0) {
      await admitted;
      if (statePosition !== 0) {
        const stream = nameOf(partitionId, 'log');
        await refuseLostLog({ ...waiting, ...timeouts, partitionId, statePosition, stream });
      }
      const stream = await streamOf(partitionId, 'log');
      catchUp.begin();
      // The partition's `JetStreamEntries` is reused when its log is reopened. A new one would add NATS subscriptions, which last
      // as long as the connection.
      const entries =
        entriesOf.get(partitionId) ??
        new JetStreamEntries({
          connection,
          stream,
          subject: `${prefix}log.${partitionId}`,
          onLimit,
        });
      entriesOf.set(partitionId, entries);
      return new StreamLog({
        ...timeouts,
        partitionId,
        runtime,
        maxPayloadBytes: nats.maxPayloadBytes - BATCH_MARGIN_BYTES,
        stream: entries,
      });
    },
    async leadStreamHere(partitionId) {
      // A damaged replica must not lead the stream. The check reads the replica's marker file, so that it works on every thread.
      if (existsSync(markerOf(settings.directory, nameOf(partitionId, 'log'), 'pending'))) return;
      if (areStreamsBesideBrokers(settings)) await entriesOf.get(partitionId)?.leadHere();
    },
    claimStreams(partitionId) {
      if (!areStreamsBesideBrokers(settings)) return;
      for (const kind of streamKindsOf(partitionId)) claimStream(connection, nameOf(partitionId, kind));
    },
    probeLog: (partitionId) => probeStream(connection, `${prefix}log.${partitionId}`),
    snapshots: (partitionId) => snapshotsOf(partitionId),
    importedHistory: (partitionId) => snapshotsOf(partitionId, 'history'),
    bootstrap() {
      isImporting = false;
      return refuseOther(1);
    },
    logSize: (partitionId) => logSize(connection, nameOf(partitionId, 'log')),
    missingReplicas: (partitionId) => missingReplicas(connection, nameOf(partitionId, 'log')),
    keepReplicas: nats.keepReplicas,
    logFollowers: (partitionId) => followersOf(connection, nameOf(partitionId, 'log')),
    natsReport: nats.report,
    async metadata(partitionId) {
      const name = await streamOf(partitionId, 'snapshot');
      return new JetStreamPartitionMetadata(
        connection,
        name,
        metadataSubject(settings.clusterName, partitionId),
      );
    },
    async close() {
      closed.abort();
      await nats.close();
    },
  };
}
