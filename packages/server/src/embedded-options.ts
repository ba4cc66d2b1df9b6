/** What the engine is started with as a library, and what it offers. */
import type { BrokerLogger, ExporterSpec } from '@grevy/broker';
import type { PostgresqlOptions } from '@grevy/exporter-postgresql/settings';
import type { Logger } from '@grevy/gateway';
import type { GatewayCalls } from '@grevy/protocol';
import type { PublicReadModel } from '@grevy/read-model';
import type { ConfiguredBroker } from './configuration/broker-options.js';
import type { ConfiguredGateway } from './configuration/gateway-options.js';
import type { ReadModelSettings } from './configuration/read-model-options.js';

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
  /** Exports the history to PostgreSQL; undefined for no export. It needs a read model. */
  readonly postgresql?: PostgresqlOptions | undefined;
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
