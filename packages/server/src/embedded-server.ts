/**
 * The engine as a library: brokers and a gateway that listen nowhere, for clients and workers in the same process. What
 * is acknowledged is on disk, as with a server of its own.
 */
import { Broker, type BrokerLogger, type ExporterSpec } from '@grevy/broker';
import { openGateway, type Logger } from '@grevy/gateway';
import type { GatewayCalls } from '@grevy/protocol';
import { type PublicReadModel, publicReadModel } from '@grevy/read-model';
import { COMMAND_API_PORT, COMPATIBLE_VERSION } from './compatible-version.js';
import type { ConfiguredBroker } from './configuration/broker-options.js';
import type { ConfiguredGateway } from './configuration/gateway-options.js';
import type { ReadModelSettings } from './configuration/read-model-options.js';
import { STOP_GRACE_MS } from './limits.js';
import { gatewayResourceHistory } from './read-model/resource-history.js';
import type { ServerReadModel } from './read-model/server-read-model.js';
import { startSingleBrokerReadModel } from './read-model/single-broker-read-model.js';
import { readModelContext } from './read-model/start-read-model.js';
import { ledPartitions } from './rest-server-state.js';

export interface EmbeddedOptions {
  /** Folder that keeps everything; undefined keeps it in memory. One process may use it at a time. */
  readonly dataDirectory: string | undefined;
  /** Several have a thread each. Default: 1, which runs in the thread of the application. */
  readonly partitionCount?: number;
  readonly exporters?: readonly ExporterSpec[];
  readonly broker?: ConfiguredBroker;
  readonly gateway?: Pick<ConfiguredGateway, 'settings'>;
  /** Remembers what happens, for `EmbeddedServer.readModel`; undefined for none. */
  readonly readModel?: ReadModelSettings | undefined;
  /** Warnings and errors go to the error output by default. */
  readonly logger?: Logger & BrokerLogger;
}

export interface EmbeddedServer {
  /** For clients in the same process: `new GrevyClient({ transport: inProcess(server) })`. */
  readonly calls: GatewayCalls;
  /** Answers queries about history and current state; undefined when the server has none. */
  readonly readModel: PublicReadModel | undefined;
  /** Answers what is being answered, takes a last checkpoint and frees everything. */
  stop(): Promise<void>;
}

/** @throws when the data directory is locked, damaged or of a newer format */
export async function startEmbedded(options: EmbeddedOptions): Promise<EmbeddedServer> {
  const { dataDirectory, partitionCount = 1, exporters = [], readModel, logger = ERROR_OUTPUT } = options;
  let history: ServerReadModel | undefined;
  const broker = await Broker.start({
    dataDirectory,
    partitionCount,
    version: COMPATIBLE_VERSION,
    advertisedHost: 'localhost',
    advertisedPort: COMMAND_API_PORT,
    exporters,
    startCompanion:
      readModel &&
      (async (partitions) => {
        const context = readModelContext({ ...options, logger }, readModel, partitions);
        return (history = await startSingleBrokerReadModel(context));
      }),
    logger,
    ...options.broker,
  }).catch(async (error: unknown) => {
    await history?.close();
    throw error;
  });
  const resourceHistory = gatewayResourceHistory(history?.readModel, broker.bus, () =>
    ledPartitions(broker, true),
  );
  const gateway = openGateway({ bus: broker.bus, logger, resourceHistory, ...options.gateway });
  let stopped: Promise<void> | undefined;
  const stop = async (): Promise<void> => {
    await gateway.close(STOP_GRACE_MS);
    await broker.close();
    await history?.close();
  };
  return {
    calls: gateway.calls,
    readModel: history && publicReadModel(history.readModel),
    stop: () => (stopped ??= stop()),
  };
}

const ignore = (): void => undefined;
const print = (fields: object, message: string): void => console.error(`@grevy/server: ${message}`, fields);
const ERROR_OUTPUT: Logger & BrokerLogger = {
  trace: ignore,
  debug: ignore,
  info: ignore,
  warn: print,
  error: print,
};
