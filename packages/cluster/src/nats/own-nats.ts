/** The `nats-server` beside a broker, from its admission to the cluster to its supervision. */
import type { NatsConnection } from '@nats-io/transport-node';
import { readAdmissionRecord } from '../admission/admission-record.js';
import { Admission } from '../admission/admission.js';
import { removeStrayVoters } from '../admission/stray-voters.js';
import { ClusterError } from '../cluster-error.js';
import type { ClusterSettings } from '../cluster-settings.js';
import { otherSettingsMessage } from '../bootstrap-configuration.js';
import type { WaitingOptions } from '../jetstream/until-answered.js';
import { hasSameDimensions } from '@grevy/scaling';
import { CatchUp } from './catch-up.js';
import { Refusals } from './refusals.js';
import { refuseOtherNode } from './same-node.js';
import { brokerRole, maxPayloadOf, withPaddedRoutes, type ClientAccess } from './server-configuration.js';
import { connectWhenReady, startConnected } from './start-connected.js';

export interface NatsOfBroker {
  readonly connection: NatsConnection;
  /** As the server has said it at the start: a connection does not know it while it reconnects. */
  readonly maxPayloadBytes: number;
  /** See `Cluster.admitted`. */
  readonly admitted: Promise<void>;
  /** Of the `nats-server` that was started for it; undefined when none was. */
  readonly server: ClientAccess | undefined;
  readonly catchUp: Pick<CatchUp, 'begin' | 'isDone'>;
  /** Has this machine keep its replicas, or leave them as they are; undefined where it has none. */
  readonly keepReplicas: ((isKeeping: boolean) => Promise<void>) | undefined;
  close(): Promise<void>;
}

/** @throws {ClusterError} SETTINGS, NO_SERVER, SERVER_FAILED */
export async function startOwnNats(
  settings: ClusterSettings,
  waiting: WaitingOptions,
): Promise<NatsOfBroker> {
  const { runtime, onWaiting } = waiting;
  const { directory, clusterSize } = settings;
  await refuseOtherNode(settings);
  const record = await readAdmissionRecord(directory);
  if (record.createdWith !== undefined && !hasSameDimensions(record.createdWith, settings)) {
    throw new ClusterError('SETTINGS', otherSettingsMessage(record.createdWith, settings));
  }
  const role = brokerRole(settings);
  // A server without routes has no voters.
  const isAlone = clusterSize === 1;
  const isAdmitted = isAlone || record.createdWith !== undefined;
  const connected = await startConnected(settings, role, runtime, {
    isAdmitted,
    onProblem: onWaiting,
    onRestart: () => catchUp.again(),
  });
  const { server, connection, system } = connected;
  const refusals = new Refusals(directory, runtime, onWaiting);
  const catchUp: CatchUp = new CatchUp(system, runtime, onWaiting);

  const join = async (): Promise<void> => {
    const admission = new Admission(settings, record, connection, waiting);
    if (!isAdmitted) {
      const isFounder = (await admission.decide()) === 'found';
      await server.admit(isFounder ? role : withPaddedRoutes(role));
      await (await connectWhenReady(server, runtime)).close();
    }
    // A broker whose settings the cluster has not confirmed could take real brokers for strays.
    admission.confirm().then(
      (isConfirmed) => isConfirmed && removeStrayVoters(system, clusterSize, waiting),
      () => undefined,
    );
  };
  const admitted = isAlone ? Promise.resolve() : join();
  // It may fail before anybody waits for it.
  admitted.catch(() => undefined);

  return {
    connection,
    maxPayloadBytes: maxPayloadOf(settings.maxMessageSize),
    admitted,
    server: server.client,
    catchUp,
    async keepReplicas(isKeeping) {
      if (!isKeeping) catchUp.forget();
      await server.keepStreams(isKeeping);
      if (isKeeping) catchUp.begin();
    },
    async close() {
      refusals.close();
      catchUp.close();
      await connected.close();
    },
  };
}
