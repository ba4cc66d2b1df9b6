/** The NATS that keeps the logs of a broker: the `nats-server` beside it, or one that is there already. */
import type { NatsConnection } from '@nats-io/transport-node';
import type { ClusterSettings, ExistingNats } from '../cluster-settings.js';
import type { WaitingOptions } from '../jetstream/until-answered.js';
import { CatchUp } from './catch-up.js';
import { connectToExisting, refuseUnsafeNats } from './existing-nats.js';
import { Refusals } from './refusals.js';
import { refuseOtherNode } from './same-node.js';
import { brokerRole } from './server-configuration.js';
import { startConnected } from './start-connected.js';

export interface NatsOfBroker {
  readonly connection: NatsConnection;
  /** Whether copies of the logs are on the machines of their brokers. */
  readonly isBesideBrokers: boolean;
  /** Of each stream. */
  readonly replicas: number;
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

async function own(settings: ClusterSettings, { runtime, onWaiting }: WaitingOptions): Promise<NatsOfBroker> {
  await refuseOtherNode(settings);
  const { connection, client, keepStreams, close } = await startConnected(settings, brokerRole(settings), runtime);
  const refusals = new Refusals(settings.directory, runtime, onWaiting);
  const catchUp = new CatchUp(client, runtime, onWaiting);
  return {
    connection,
    isBesideBrokers: settings.clusterSize > 1,
    replicas: settings.replicationFactor,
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
  return {
    connection,
    isBesideBrokers: false,
    replicas: nats.replicas ?? settings.replicationFactor,
    // This broker holds no copy of a log that others could miss.
    catchUp: { begin: () => undefined, isDone: true },
    keepCopies: undefined,
    close: () => connection.close(),
  };
}
