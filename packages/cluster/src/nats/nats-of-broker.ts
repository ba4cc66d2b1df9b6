/** The NATS that keeps the logs of a broker: the `nats-server` beside it, or one that is there already. */
import type { NatsConnection } from '@nats-io/transport-node';
import type { ClusterSettings, ExistingNats } from '../cluster-settings.js';
import { untilAnswered, type WaitingOptions } from '../jetstream/until-answered.js';
import { CONNECT_TIMEOUT_MS } from '../limits.js';
import { CatchUp } from './catch-up.js';
import { connectTo } from './connection.js';
import { connectToExisting, refuseUnsafeNats } from './existing-nats.js';
import { Refusals } from './refusals.js';
import { refuseOtherNode } from './same-node.js';
import { brokerRole, type ClientAccess } from './server-configuration.js';
import { startConnected } from './start-connected.js';

export interface NatsOfBroker {
  readonly connection: NatsConnection;
  /** Of the `nats-server` that was started for it; undefined when none was. */
  readonly server: ClientAccess | undefined;
  readonly catchUp: Pick<CatchUp, 'begin' | 'isDone'>;
  /** Has this machine keep its copies, or leave them as they are; undefined where it has none. */
  readonly keepCopies: ((isKeeping: boolean) => Promise<void>) | undefined;
  close(): Promise<void>;
}

/** @throws {ClusterError} SETTINGS, NO_SERVER, SERVER_FAILED, CLOSED */
export function natsOfBroker(settings: ClusterSettings, waiting: WaitingOptions): Promise<NatsOfBroker> {
  const { existingNats } = settings;
  return existingNats === undefined ? own(settings, waiting) : existing(existingNats, settings, waiting);
}

/**
 * One more connection to what `natsOfBroker` has started or checked.
 * @param server undefined for a NATS that exists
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

async function own(settings: ClusterSettings, { runtime, onWaiting }: WaitingOptions): Promise<NatsOfBroker> {
  await refuseOtherNode(settings);
  const { connection, client, keepStreams, close } = await startConnected(
    settings,
    brokerRole(settings),
    runtime,
  );
  const refusals = new Refusals(settings.directory, runtime, onWaiting);
  const catchUp = new CatchUp(client, runtime, onWaiting);
  return {
    connection,
    server: client,
    catchUp,
    async keepCopies(isKeeping) {
      if (!isKeeping) catchUp.forget();
      await keepStreams(isKeeping);
      if (isKeeping) catchUp.begin();
    },
    async close() {
      refusals.close();
      catchUp.close();
      await close();
    },
  };
}

async function existing(
  nats: ExistingNats,
  settings: ClusterSettings,
  waiting: WaitingOptions,
): Promise<NatsOfBroker> {
  const connection = await connectToExisting(nats, settings, waiting);
  await refuseUnsafeNats(nats, connection, waiting).catch(async (error: unknown) => {
    await connection.close();
    throw error;
  });
  return onlyConnected(connection);
}

/** It looks after no server, and so after no copy of a log that others could miss. */
function onlyConnected(connection: NatsConnection): NatsOfBroker {
  return {
    connection,
    server: undefined,
    catchUp: { begin: () => undefined, isDone: true },
    keepCopies: undefined,
    close: () => connection.close(),
  };
}
