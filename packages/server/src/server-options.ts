/** What a server that listens is started with, and what it offers. */
import type { BrokerLogger, ExporterSpec } from '@grevy/broker';
import type { PostgresqlOptions } from '@grevy/exporter-postgresql/settings';
import type { Logger } from '@grevy/gateway';
import type { Loggers } from '@grevy/management';
import type { RecordFormat } from '@grevy/protocol';
import type { PublicReadModel } from '@grevy/read-model';
import type { RestServerSettings } from '@grevy/rest';
import type { BackupSettings } from './backup/open-backup-store.js';
import type { ConfiguredBroker } from './configuration/broker-options.js';
import type { ConfiguredCluster } from './configuration/cluster-options.js';
import type { ConfiguredGateway } from './configuration/gateway-options.js';
import type { ReadModelSettings } from './configuration/read-model-options.js';
import type { DocumentSettings } from './documents/document-settings.js';
import type { EmbeddedServer } from './embedded-options.js';
import type { NotificationSettings } from './notifications/notification-settings.js';

export interface ServerOptions {
  readonly host: string;
  /** gRPC port; 0 for any free one. */
  readonly port: number;
  /** Host that the topology shows to clients; `host` by default. */
  readonly advertisedHost?: string | undefined;
  /** Port of the broker that the topology shows to clients; nothing listens there. */
  readonly advertisedPort?: number;
  /** `host` by default. */
  readonly managementHost?: string | undefined;
  readonly managementPort: number;
  /** A path such as `/orchestration`, below which the management endpoints respond as well. */
  readonly managementBasePath?: string | undefined;
  /** The bearer token for the management endpoints, except health checks and metrics; undefined for none. */
  readonly managementToken?: string | undefined;
  /** The version that the broker reports in the topology and in its records; `8.3.13` by default. */
  readonly brokerVersion?: string | undefined;
  /** Further names under which the management port answers; those of `rest` by default. */
  readonly managementHostNames?: readonly string[] | undefined;
  /** Undefined keeps everything in memory. */
  readonly dataDirectory: string | undefined;
  /** The time within which deleted values leave the data directory; seven days by default. */
  readonly erasureDeadlineMs?: number;
  /** Partitions of the broker; several run on other threads. Default: 1. */
  readonly partitionCount?: number;
  /** File to which every record is written as a line of JSON. */
  readonly recordsFile: string | undefined;
  /** The record format of that file; `8.3` by default. */
  readonly recordsFileFormat?: RecordFormat;
  /** Whether a file that was written in another format keeps that one. */
  readonly isRecordsFileFormatImplied?: boolean;
  readonly exporters?: readonly ExporterSpec[];
  readonly broker?: ConfiguredBroker;
  /** The other brokers; undefined when there are none. It needs a data directory. */
  readonly cluster?: ConfiguredCluster | undefined;
  readonly gateway?: ConfiguredGateway;
  /** The API `/v2`; undefined for none. */
  readonly rest?: RestServerSettings | undefined;
  /** Remembers what happens, for `Server.readModel`; undefined for none. */
  readonly readModel?: ReadModelSettings | undefined;
  /** Sentences for the list of problems, each beginning with a setting that deletes later than it says. */
  readonly retentionWarnings?: readonly string[];
  /** Exports the history to PostgreSQL; undefined for no export. It needs a read model. */
  readonly postgresql?: PostgresqlOptions | undefined;
  /** The stores of `/v2/documents`; by default the built-in one alone. */
  readonly documents?: DocumentSettings | undefined;
  /** Where backups go; undefined for none. It needs a data directory. */
  readonly backups?: BackupSettings | undefined;
  /** Notifications of user tasks, and alerts; undefined for none. They need a read model. */
  readonly notifications?: NotificationSettings | undefined;
  /** Whether a management endpoint answers; all do by default. */
  readonly isEndpointEnabled?: (id: string) => boolean;
  /** The start fails if one of these variables asks for a protection that the options lack; `process.env` by default. */
  readonly environment?: Readonly<Record<string, string | undefined>>;
  readonly logger: Logger & BrokerLogger;
  /** That of the gateway; `logger` by default. */
  readonly gatewayLogger?: Logger;
  /** Gets the changes on the management port, and should not be among `loggers`; `logger` by default. */
  readonly managementLogger?: Pick<Logger, 'info'>;
  /** The loggers whose levels `/actuator/loggers` changes. */
  readonly loggers?: Loggers;
  /** Aborts when the server is to stop before it has started: it waits for no other broker then, and the start fails. */
  readonly stopped?: AbortSignal | undefined;
}

export interface Server extends EmbeddedServer {
  readonly gatewayAddress: { readonly host: string; readonly port: number };
  readonly managementAddress: { readonly host: string; readonly port: number };
  /** Undefined when the API `/v2` is not served. */
  readonly restAddress: { readonly host: string; readonly port: number } | undefined;
  /** Answers queries about history and current state; undefined when the server has none. */
  readonly readModel: PublicReadModel | undefined;
}
