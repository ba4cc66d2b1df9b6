/** The `nats-server` beside a broker, from its admission to the cluster to its supervision. */
import type { ConfigurationFile } from '@grevy/broker';
import type { NatsConnection } from '@nats-io/transport-node';
import { readAdmissionRecord } from '../admission/admission-record.js';
import { Admission } from '../admission/admission.js';
import { MetaVoters } from '../admission/meta-voters.js';
import { removeStrayVoters } from '../admission/stray-voters.js';
import { channelPrefix, natsChannel } from '../cluster-channel.js';
import { ClusterError } from '../cluster-error.js';
import type { ClusterSettings } from '../cluster-settings.js';
import { otherSettingsMessage } from '../bootstrap-configuration.js';
import { ReplicatedConfiguration } from '../configuration/replicated-configuration.js';
import { bindToInstallation, installationOfBroker } from '../installation/broker-installation.js';
import { InstallationFollower } from '../installation/find-installation.js';
import { BlockSync } from '../integrity/block-sync.js';
import type { StoreReport } from '../integrity/damaged-replicas.js';
import { ReplicaPeers } from '../integrity/replica-peers.js';
import { ReplicaRepair } from '../integrity/replica-repair.js';
import { ReplicaScrubber } from '../integrity/replica-scrubber.js';
import { StreamStore } from '../integrity/stream-store.js';
import { JetStreamPlacement } from '../jetstream/jetstream-placement.js';
import type { WaitingOptions } from '../jetstream/until-answered.js';
import { alertBrokers } from '../roles/alerts.js';
import { hasChanged, hasSameDimensions, type StreamPlacement, type Voters } from '@grevy/scaling';
import { CatchUp } from './catch-up.js';
import { KnownBrokers } from './known-brokers.js';
import type { NatsReport } from './nats-report.js';
import { Refusals } from './refusals.js';
import { dataOwnerOf, refuseOtherNode } from './same-node.js';
import {
  brokerRole,
  configuredRole,
  maxPayloadOf,
  withPaddedRoutes,
  type ClientAccess,
} from './server-configuration.js';
import { ServerRoleFollower } from './server-role-follower.js';
import { connectWhenReady, startConnected } from './start-connected.js';

export interface NatsOfBroker {
  readonly connection: NatsConnection;
  /** The limit that the server reported at the start. It is cached because a connection does not know it while reconnecting. */
  readonly maxPayloadBytes: number;
  /**
   * Resolves when the broker's `nats-server` takes part in JetStream, or is known not to be a member. See
   * `ClusterStreams.admitted`.
   */
  readonly admitted: Promise<void>;
  /** The access to the `nats-server` that was started for this broker; undefined if none was started. */
  readonly server: ClientAccess | undefined;
  readonly catchUp: Pick<CatchUp, 'begin' | 'isDone'>;
  /**
   * Starts or stops the replication of streams on this machine, without deleting their files. Undefined if this machine has no
   * replicas.
   */
  readonly keepReplicas: ((isKeeping: boolean) => Promise<void>) | undefined;
  readonly report: () => Promise<NatsReport>;
  close(): Promise<void>;
}

/** The means by which one broker takes part in reconfiguring its cluster, such as adding brokers or moving replicas. */
export interface ClusterMember {
  /** Once the broker is admitted, `configuration.current` is the configuration of the cluster. */
  readonly configuration: ReplicatedConfiguration;
  readonly voters: Voters;
  readonly streams: StreamPlacement;
  /**
   * Returns the newest version of the cluster configuration that the `nats-server` has applied (its server tags and its JetStream
   * role).
   */
  readonly appliedVersion: () => number;
  /** Reports damaged stream replicas. Undefined if the streams are not on this machine's disk. */
  readonly storeReports?: () => readonly StoreReport[];
}

export interface NatsOfMember extends NatsOfBroker {
  readonly member: ClusterMember;
}

/**
 * Starts the `nats-server` beside a broker, connects to it, and begins the broker's admission to the cluster.
 * @throws {ClusterError} SETTINGS, NO_SERVER, SERVER_FAILED
 */
export async function startOwnNats(
  settings: ClusterSettings,
  known: ConfigurationFile,
  waiting: WaitingOptions,
): Promise<NatsOfMember> {
  const { runtime, onWaiting } = waiting;
  const { directory, clusterSize, nodeId } = settings;
  const dataOwner = await dataOwnerOf(directory);
  refuseOtherNode(settings, dataOwner);
  const record = await readAdmissionRecord(directory);
  const { createdWith } = record;
  if (!hasChanged(known.current) && createdWith !== undefined && !hasSameDimensions(createdWith, settings)) {
    throw new ClusterError('SETTINGS', otherSettingsMessage(createdWith, settings));
  }
  const configured = configuredRole(known.current, nodeId);
  // A single broker needs no admission, because its NATS server has no peers and no Raft voters.
  const isAlone = clusterSize === 1;
  const isConfirmed = hasChanged(known.current) ? record.hasData : createdWith !== undefined;
  const isAdmitted =
    isAlone ||
    (isConfirmed && configured !== undefined && configured.name === (dataOwner ?? configured.name));
  const assumed = configured ?? brokerRole(settings);
  // Until the broker is admitted to the cluster, its `nats-server` keeps the server name under which its data was written. Only
  // the server's configuration file records that name, so starting under another name would lose it.
  const role = { ...assumed, name: dataOwner ?? assumed.name };
  const onRestart = (): void => catchUp.again();
  const store = new StreamStore(directory, waiting);
  const { restoreId, isBound } = await installationOfBroker(settings, known.current, waiting);
  const knownBrokers = await KnownBrokers.read(settings, known);
  // A server without data gets no further routes, because NATS derives the size of a new cluster from their number.
  const initialContactPoints = record.hasData ? knownBrokers.contactPoints : settings.initialContactPoints;
  const connected = await startConnected({ ...settings, restoreId, initialContactPoints }, role, runtime, {
    isAdmitted,
    guard: store,
    onProblem: onWaiting,
    onRestart,
    members: () => known.current.brokers.map(({ serverName }) => serverName),
  });
  const { server, connection, system } = connected;
  const installation =
    isBound || isAdmitted ? undefined : new InstallationFollower(settings, connected, waiting);
  const channel = natsChannel(connection, channelPrefix(settings.clusterName));
  void system.onConnectionChange(() => alertBrokers(channel));
  knownBrokers.follow(channel, system);
  const refusals = new Refusals(directory, runtime, onWaiting, connected.secret);
  const peers = new ReplicaPeers(nodeId, channel, known);
  const scrubber = new ReplicaScrubber(store, server, system, peers);
  scrubber.start(waiting);
  new BlockSync(store, waiting).start();
  const catchUp: CatchUp = new CatchUp(scrubber, runtime, onWaiting);
  const configuration = new ReplicatedConfiguration(known, connection, settings);
  const follower = new ServerRoleFollower({ nodeId, configuration, server, system, waiting });
  const repair = new ReplicaRepair({
    store,
    peers,
    server,
    system,
    connection,
    configuration,
    waiting,
    async restartServer() {
      await server.restart();
      onRestart();
      await (await connectWhenReady(server, runtime)).close();
    },
  });

  const join = async (): Promise<void> => {
    const admission = new Admission({ settings, record, known, isAdmitted, connection, waiting });
    await repair.start();
    if (!isAdmitted) {
      const isFounder = (await admission.decide()) === 'found';
      await installation?.stop();
      if (!isBound) await bindToInstallation(directory, server.restoreId);
      const decided = configuredRole(known.current, nodeId);
      if (decided !== undefined) {
        await server.admit(isFounder ? decided : withPaddedRoutes(decided));
        await (await connectWhenReady(server, runtime)).close();
      }
    }
    // Raft voters that belong to no broker are removed only after the cluster has confirmed this broker's settings. With wrong
    // settings, this broker could remove the voters of real brokers.
    admission.confirm().then(
      (isSame) => isSame && removeStrayVoters({ system, configuration, nodeId }, waiting),
      () => undefined,
    );
  };
  const admitted = (isAlone ? repair.start() : join()).then(() => {
    configuration.keepCurrent(waiting);
    return follower.start();
  });
  // The admission may fail before anybody awaits it, which must not be an unhandled rejection.
  admitted.catch(() => undefined);

  return {
    connection,
    maxPayloadBytes: maxPayloadOf(settings.maxMessageSize),
    admitted,
    member: {
      configuration,
      voters: new MetaVoters(system, configuration, configuration.stream),
      streams: new JetStreamPlacement(connection, system, settings),
      appliedVersion: () => follower.appliedVersion,
      storeReports: () => store.report(),
    },
    server: server.client,
    catchUp,
    report: connected.report,
    async keepReplicas(isKeeping) {
      if (!isKeeping) catchUp.forget();
      await server.keepStreams(isKeeping);
      if (isKeeping) catchUp.begin();
    },
    async close() {
      refusals.close();
      await installation?.stop();
      catchUp.close();
      await connected.close();
      await knownBrokers.settled();
    },
  };
}
