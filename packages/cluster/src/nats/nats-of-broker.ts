/** The NATS that stores a broker's logs: either the `nats-server` beside the broker, or an external NATS. */
import type { ConfigurationFile } from '@grevy/broker';
import type { NatsConnection } from '@nats-io/transport-node';
import { admitToExistingNats } from '../admission/existing-nats-admission.js';
import { NO_VOTERS } from '../admission/meta-voters.js';
import type { ClusterSettings, ExistingNats } from '../cluster-settings.js';
import { ReplicatedConfiguration } from '../configuration/replicated-configuration.js';
import { JetStreamPlacement } from '../jetstream/jetstream-placement.js';
import { untilAnswered, type WaitingOptions } from '../jetstream/until-answered.js';
import { CONNECT_TIMEOUT_MS } from '../limits.js';
import { connectTo } from './connection.js';
import { connectToExisting, refuseUnsafeNats } from './existing-nats.js';
import { reportOfExistingNats } from './nats-report.js';
import { startOwnNats, type ClusterMember, type NatsOfBroker, type NatsOfMember } from './own-nats.js';
import type { ClientAccess } from './server-configuration.js';

export type { ClusterMember, NatsOfBroker };

/**
 * Starts the `nats-server` beside the broker, or connects to the external NATS if one is configured.
 * @throws {ClusterError} SETTINGS, NO_SERVER, SERVER_FAILED, CLOSED
 */
export function natsOfBroker(
  settings: ClusterSettings,
  known: ConfigurationFile,
  waiting: WaitingOptions,
): Promise<NatsOfMember> {
  const { existingNats } = settings;
  return existingNats === undefined
    ? startOwnNats(settings, known, waiting)
    : existing(existingNats, settings, known, waiting);
}

/**
 * Opens a thread's own connection to the NATS that `natsOfBroker` has started or checked.
 * @param server undefined for an external NATS
 * @throws {ClusterError} SETTINGS, CLOSED
 */
export async function natsOfThread(
  settings: ClusterSettings,
  server: ClientAccess | undefined,
  waiting: WaitingOptions,
): Promise<NatsOfBroker> {
  const { existingNats } = settings;
  if (existingNats !== undefined)
    return onlyConnected(await connectToExisting(existingNats, settings, waiting));
  if (server === undefined) throw new Error('The broker has started no nats-server.');
  const connect = () => connectTo(server, { isLasting: true, timeoutMs: CONNECT_TIMEOUT_MS });
  return onlyConnected(await untilAnswered('nats-server', connect, waiting));
}

async function existing(
  nats: ExistingNats,
  settings: ClusterSettings,
  known: ConfigurationFile,
  waiting: WaitingOptions,
): Promise<NatsOfMember> {
  const connection = await connectToExisting(nats, settings, waiting);
  const connected = onlyConnected(connection);
  await refuseUnsafeNats(nats, connection, settings, waiting).catch(async (error: unknown) => {
    await connection.close();
    throw error;
  });
  const configuration = new ReplicatedConfiguration(known, connection, settings);
  const admitted = admitToExistingNats(settings, known, connection, waiting).then(() =>
    configuration.keepCurrent(waiting),
  );
  // This prevents an unhandled rejection if the admission fails before it is awaited.
  admitted.catch(() => undefined);
  const appliedVersion = () => known.current.version;
  const streams = new JetStreamPlacement(connection, undefined, settings);
  return {
    ...connected,
    admitted,
    member: { configuration, voters: NO_VOTERS, streams, appliedVersion },
  };
}

/** Wraps a connection that manages no server. It has no replicas of its own, so it always counts as caught up. */
function onlyConnected(connection: NatsConnection): NatsOfBroker {
  return {
    connection,
    maxPayloadBytes: connection.info?.max_payload ?? 0,
    admitted: Promise.resolve(),
    server: undefined,
    catchUp: { begin: () => undefined, isDone: true },
    keepReplicas: undefined,
    report: () => reportOfExistingNats(connection),
    close: () => connection.close(),
  };
}
