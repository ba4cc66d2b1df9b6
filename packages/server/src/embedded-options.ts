/** The options and the interface of the engine when it is used as a library. */
import type { BrokerLogger, ExporterSpec } from '@grevy/broker';
import type { PostgresqlOptions } from '@grevy/exporter-postgresql/settings';
import type { Logger } from '@grevy/gateway';
import type { GatewayCalls } from '@grevy/protocol';
import type { PublicReadModel } from '@grevy/read-model';
import type { ConfiguredBroker } from './configuration/broker-options.js';
import type { ConfiguredGateway } from './configuration/gateway-options.js';
import type { ReadModelSettings } from './configuration/read-model-options.js';

export interface EmbeddedOptions {
  /** The folder for all data, or undefined to keep everything in memory. Only one process may use it at a time. */
  readonly dataDirectory: string | undefined;
  /**
   * The number of partitions. The default is 1, which runs in the application's thread. With several, each has its own thread.
   */
  readonly partitionCount?: number;
  readonly exporters?: readonly ExporterSpec[];
  readonly broker?: ConfiguredBroker;
  readonly gateway?: Pick<ConfiguredGateway, 'settings'>;
  /** The settings of the read model behind `EmbeddedServer.readModel`. If they are undefined, there is no read model. */
  readonly readModel?: ReadModelSettings | undefined;
  /** Exports the history to PostgreSQL; undefined for no export. It needs a read model. */
  readonly postgresql?: PostgresqlOptions | undefined;
  /** The logger. By default, warnings and errors go to standard error. */
  readonly logger?: Logger & BrokerLogger;
}

export interface EmbeddedServer {
  /** For clients in the same process: `new GrevyClient({ transport: inProcess(server) })`. */
  readonly calls: GatewayCalls;
  /** Answers queries about history and current state; undefined when the server has none. */
  readonly readModel: PublicReadModel | undefined;
  /** Completes the requests in progress, takes a last checkpoint and releases all resources. */
  stop(): Promise<void>;
}
