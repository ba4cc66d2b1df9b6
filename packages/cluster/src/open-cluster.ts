/** What a broker has of its cluster: the logs of partitions, messages to other processes, snapshots. */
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
    /** @throws {ClusterError} CLOSED */
    untilConfigurationIsCurrent(): Promise<void>;
  };

/** See cluster-bootstrap.ts. Both throw as the functions there. */
export interface ClusterBootstrap {
  /** For a broker without data. */
  untilBootstrapped(): Promise<void>;
  /** For a broker that brings data, before each attempt to copy it. */
  deletePartialImport(): Promise<void>;
}

/** What threads of replicas have as well. */
export interface ClusterStreams {
  /**
   * Resolves when the `nats-server` of this broker takes part in JetStream, or is known not to be a member. Logs, metadata and snapshots wait for it by
   * themselves.
   * @throws {ClusterError} SETTINGS when the broker does not belong to the cluster, SERVER_FAILED, CLOSED
   */
  readonly admitted: Promise<void>;
  /**
   * Makes sure that the cluster was created with the settings of this broker, which holds no partition. Those that do are
   * checked with their logs. Waits for a majority that knows it, unless the cluster has changed.
   * @throws {ClusterError} SETTINGS, CLOSED
   */
  refuseOtherSettings(): Promise<void>;
  /**
   * The log of a partition that this broker holds a replica of. It waits for the majority that the log needs, at the first
   * start of a cluster for all brokers.
   * @param statePosition up to which this broker has the state of the partition: such a log is not created anew, nor is one
   * that is said to be `existing`
   * @throws {ClusterError} SETTINGS, OTHER_STREAM, LOST_LOG, CLOSED
   */
  log(partitionId: number, statePosition?: number | 'existing'): Promise<PartitionLog>;
  /** Has the stream of such a log led on this machine, if it has a replica that is up to date. @throws when that fails */
  leadStreamHere(partitionId: number): Promise<void>;
  /** Asks the leaders of all streams of such a partition to step down in favour of this machine, without waiting for them. */
  claimStreams(partitionId: number): void;
  /** Whether the leader of the stream of such a log responds. */
  probeLog(partitionId: number): Promise<boolean>;
  /** The replicas of such a log that are away or behind. @throws when it has no leader at the moment */
  missingReplicas(partitionId: number): Promise<readonly MissingReplica[]>;
  /** Has this machine keep its replicas of the logs, or leave them as they are; undefined where they are elsewhere. */
  readonly keepReplicas: NatsOfBroker['keepReplicas'];
  /** The servers that follow the leader of such a log. @throws when it has no leader at the moment */
  readonly logFollowers: (partitionId: number) => Promise<readonly StreamFollower[]>;
  readonly natsReport: NatsOfBroker['report'];
  /** The snapshots of such a partition; waits and throws as `log`. */
  snapshots(partitionId: number): Promise<SnapshotStore>;
  /** The read model that a single broker had of such a partition, until the next snapshot; waits and throws as `log`. */
  importedHistory(partitionId: number): Promise<SnapshotStore>;
  /** Writes the first bootstrap note, which a broker that brings data holds back until then; waits and throws as `log`. */
  bootstrap(): Promise<void>;
  /** How much the log of such a partition holds. */
  logSize(partitionId: number): Promise<LogSize>;
  /** What its replicas tell those that come after them; waits and throws as `log`. */
  metadata(partitionId: number): Promise<PartitionMetadata>;
  /** The documents of the cluster, in a stream on the brokers of partition 1. */
  readonly documents: JetStreamObjects;
  /** Creates that stream unless it exists; waits and throws as `log`. */
  ensureDocuments(): Promise<void>;
  readonly channel: ClusterChannel;
  /** How other threads reach the `nats-server` beside the broker; undefined where it has none. */
  readonly server: NatsOfBroker['server'];
  /** Whether this broker has the logs as the others have them; before, no other one should be stopped. */
  hasCaughtUp(): boolean;
  /** For a broker whose logs were opened on other threads: from now on it looks whether it has caught up. */
  beginCatchingUp(): void;
  /** Logs must be closed before. */
  close(): Promise<void>;
}

export interface ClusterContext {
  readonly runtime: Runtime;
  /** Called every 10 s with what a start waits for. */
  readonly onWaiting?: (reason: string) => void;
  /** How long a stream, or its last entries, may be unknown to its servers before they count as lost; 30 s by default. */
  readonly lostAfterMs?: number;
  /** Aborts when nobody waits for the majority of a stream any more. */
  readonly stopped?: AbortSignal | undefined;
}

/**
 * Connects to NATS: to the `nats-server` beside this broker, which it starts, or to one that exists.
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

/** The cluster over one connection; each thread of replicas has its own. @throws as `connect` */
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
  /** Of the log that was opened last for each partition. */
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
      // The subscriptions of these entries last as long as the connection, so a replica that returns uses them again.
      const entries =
        entriesOf.get(partitionId) ??
        new JetStreamEntries({
          connection,
          stream,
          subject: `${prefix}log.${partitionId}`,
          tailSubject: `${prefix}tail.${partitionId}`,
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
      // The marker of a damaged replica is a file, which the threads of replicas see as well.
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
