/**
 * The Grevy server: a broker with its partitions, a gateway in front of it, and the management endpoints, in one process.
 */
import { DEFAULT_RECORD_FORMAT, type RecordFormat } from '@grevy/protocol';
import { Broker, type BrokerLogger, type ExporterSpec } from '@grevy/broker';
import {
  managementEndpoints,
  type GatewayState,
  type Loggers,
  type ManagementServer,
} from '@grevy/operations';
import type { Logger } from '@grevy/gateway';
import type { JoinedCluster } from '@grevy/cluster';
import { type PublicReadModel, publicReadModel } from '@grevy/read-model';
import {
  type ObjectStorage,
  type RestApi,
  type RestServerSettings,
  type ServerState,
  startRestApi,
} from '@grevy/rest';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { join } from 'node:path';
import { type ServerBackups, serverBackups } from './backup/backups-of-server.js';
import type { BackupSettings } from './backup/open-backup-store.js';
import { brokerReport, type ReportingBroker } from './broker-report.js';
import type { ConfiguredBroker } from './configuration/broker-options.js';
import type { ConfiguredCluster } from './configuration/cluster-options.js';
import type { ConfiguredGateway } from './configuration/gateway-options.js';
import type { ReadModelSettings } from './configuration/read-model-options.js';
import { COMMAND_API_PORT, COMPATIBLE_VERSION } from './compatible-version.js';
import { brokerStorage } from './documents/broker-storage.js';
import type { DocumentSettings } from './documents/document-settings.js';
import { ServerDocuments } from './documents/server-documents.js';
import type { EmbeddedServer } from './embedded-server.js';
import { builtInExporter } from './exporters/built-in-exporters.js';
import { ServerRefusedRecords } from './exporters/server-refused-records.js';
import { handleRequests } from './cluster/handle-requests.js';
import { operatedCluster } from './cluster/operated-cluster.js';
import { replicaProgram } from './cluster/replica-program.js';
import type { RunningGateways } from './gateways/running-gateways.js';
import { startGateways } from './gateways/start-gateways.js';
import { STOP_GRACE_MS } from './limits.js';
import { openManagementPort } from './management-port.js';
import { StepTimes } from './metrics/step-times.js';
import { GatewayMetrics, registerGatewayLoad, registerTopology } from './metrics/gateway-metrics.js';
import { fillReplicaReadModel } from './read-model/fill-gap.js';
import { startReplicaReadModels } from './read-model/replica-read-models.js';
import { gatewayResourceHistory } from './read-model/resource-history.js';
import type { ServerReadModel } from './read-model/server-read-model.js';
import { startSingleBrokerReadModel } from './read-model/single-broker-read-model.js';
import { readModelContext, type ReadModelContext } from './read-model/start-read-model.js';
import { ledPartitions, restServerState } from './rest-server-state.js';
import { ServerPurge } from './server-purge.js';
import { registerReadModelMetrics } from './metrics/read-model-metrics.js';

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
  /** The version that the broker reports in the topology and in its records; `8.3.13` by default. */
  readonly brokerVersion?: string | undefined;
  /** Further names under which the management port answers; those of `rest` by default. */
  readonly managementHostNames?: readonly string[] | undefined;
  /** Undefined keeps everything in memory. */
  readonly dataDirectory: string | undefined;
  /** Partitions of the broker; several run on other threads. Default: 1. */
  readonly partitionCount?: number;
  /** File to which every record is written as a line of JSON. */
  readonly recordsFile: string | undefined;
  /** The record format of that file; `8.3` by default. */
  readonly recordsFileFormat?: RecordFormat;
  readonly exporters?: readonly ExporterSpec[];
  readonly broker?: ConfiguredBroker;
  /** The other brokers; undefined when there are none. It needs a data directory. */
  readonly cluster?: ConfiguredCluster | undefined;
  readonly gateway?: ConfiguredGateway;
  /** The API `/v2`; undefined for none. */
  readonly rest?: RestServerSettings | undefined;
  /** Remembers what happens, for `Server.readModel`; undefined for none. */
  readonly readModel?: ReadModelSettings | undefined;
  /** The stores of `/v2/documents`; by default the built-in one alone. */
  readonly documents?: DocumentSettings | undefined;
  /** Where backups go; undefined for none. It needs a data directory. */
  readonly backups?: BackupSettings | undefined;
  /** Whether a management endpoint answers; all do by default. */
  readonly isEndpointEnabled?: (id: string) => boolean;
  /** The start fails if one of these variables asks for a protection that the options lack; `process.env` by default. */
  readonly environment?: Readonly<Record<string, string | undefined>>;
  readonly logger: Logger & BrokerLogger;
  /** That of the gateway; `logger` by default. */
  readonly gatewayLogger?: Logger;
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

/** See `startServer`. */
export async function startListening(options: ServerOptions): Promise<Server> {
  const server = new StartingServer(options);
  try {
    return await server.start();
  } catch (error) {
    await server.stop();
    throw error;
  }
}

class StartingServer {
  readonly #steps = new StepTimes();
  readonly #refusedRecords: ServerRefusedRecords;
  #management: ManagementServer | undefined;
  #endpoints: ReturnType<typeof managementEndpoints> | undefined;
  #broker: Broker | undefined;
  #cluster: JoinedCluster | undefined;
  #history: ServerReadModel | undefined;
  #backups: ServerBackups | undefined;
  #documents: ServerDocuments | undefined;
  #gateway: RunningGateways | undefined;
  #rest: RestApi | undefined;
  #purge: ServerPurge | undefined;
  #gatewayState: GatewayState = 'INITIAL';

  constructor(private readonly options: ServerOptions) {
    this.#refusedRecords = new ServerRefusedRecords(options.dataDirectory);
  }

  async start(): Promise<Server> {
    const steps = this.#steps;
    const management = (this.#management = await steps.starting('management', () => this.#startManagement()));
    const broker = (this.#broker = await steps.starting('broker', () => this.#startBroker()));
    steps.register(broker.metrics.registry);
    const history = this.#history;
    if (history !== undefined) registerReadModelMetrics(broker, history, () => SYSTEM_RUNTIME.now());
    this.#gatewayState = 'STARTING';
    const gateway = (this.#gateway = await steps.starting('gateway', () => this.#startGateway(broker)));
    const purge = (this.#purge = this.#purgeOf(gateway, broker));
    const { rest: settings } = this.options;
    if (settings !== undefined) {
      this.#rest = await steps.starting('rest', () => this.#startRest(settings, gateway, broker, purge));
    }
    // A server that was told to stop while it started is never ready.
    if (this.options.stopped?.aborted !== true) {
      gateway.reportServing();
      this.#gatewayState = 'RUNNING';
    }
    return {
      calls: gateway.calls,
      gatewayAddress: gateway.address,
      managementAddress: management.address,
      restAddress: this.#rest?.address,
      readModel: history && publicReadModel(history.readModel),
      stop: () => this.stop(),
    };
  }

  /** Stops what has been started; the probes answer until the end. */
  async stop(): Promise<void> {
    this.#gatewayState = 'SHUTDOWN';
    const rest = this.#rest;
    const gateway = this.#gateway;
    const broker = this.#broker;
    const history = this.#history;
    // Together, because requests for jobs over either of them wait in the gateway, which lets them go.
    await Promise.all([
      rest && this.#steps.closing('rest', () => rest.close(STOP_GRACE_MS)),
      gateway && this.#steps.closing('gateway', () => gateway.close(STOP_GRACE_MS)),
    ]);
    this.#documents?.close();
    await history?.stopRepairs?.();
    if (broker !== undefined) await this.#steps.closing('broker', () => broker.close());
    if (history !== undefined) await this.#steps.closing('read-model', () => history.close());
    await this.#refusedRecords.close();
    this.#endpoints?.close();
    await this.#management?.close();
  }

  #startManagement(): Promise<ManagementServer> {
    const { loggers, isEndpointEnabled } = this.options;
    this.#endpoints = managementEndpoints({
      broker: () => this.#broker,
      cluster: () => this.#cluster && operatedCluster(this.#cluster.requests),
      gatewayState: () => this.#gatewayState,
      backups: () => this.#backups,
      purge: () => this.#purge,
      readModelFailure: () => this.#history?.failure(),
      ownRefusedRecords: () => this.#refusedRecords.own?.list(),
      refusedRecords: () => this.#refusedRecords.control,
      loggers,
      isEnabled: isEndpointEnabled ?? (() => true),
    });
    return openManagementPort(this.options, this.#endpoints.endpoints);
  }

  async #startBroker(): Promise<Broker> {
    const { dataDirectory, partitionCount, readModel } = this.options;
    const advertised = this.#advertisedAddress;
    const cluster = (this.#cluster = await this.#joinCluster());
    const broker = await Broker.start({
      dataDirectory,
      partitionCount,
      clusterId: this.options.gateway?.settings?.clusterId,
      version: this.options.brokerVersion ?? COMPATIBLE_VERSION,
      advertisedHost: advertised.host,
      advertisedPort: advertised.port,
      cluster,
      exporters: this.#exporters(),
      startCompanion:
        readModel &&
        (async (partitions) =>
          (this.#history = await this.#steps.starting('read-model', () =>
            this.#startReadModel(readModel, partitions),
          ))),
      logger: this.options.logger,
      ...this.options.broker,
    });
    const storage = brokerStorage({
      broker,
      replicated: cluster?.documents,
      dataDirectory,
      neededDiskBytes: this.#neededDiskBytes,
    });
    const documents = (this.#documents = new ServerDocuments({
      settings: this.options.documents,
      builtIn: cluster === undefined ? { own: storage } : { cluster: cluster.requests },
      clock: broker.adjustableClock ?? SYSTEM_RUNTIME,
      logger: this.options.logger,
    }));
    this.#backups = this.#startBackups(broker, documents.builtIn);
    const refusedRecords = this.#refusedRecords.start(broker, cluster?.requests);
    if (cluster !== undefined) {
      const asked = {
        managed: broker,
        refusedRecords,
        documents: storage,
        backups: () => this.#backups,
        readModel: this.#history,
        partitions: (isFresh: boolean) => ledPartitions(broker, isFresh),
        report: () => brokerReport(this.#reporting(broker)),
      };
      handleRequests(cluster.requests, asked);
    }
    // Other replicas can ask this one by now, so brokers that start together do not wait for each other.
    await this.#history?.start();
    return broker;
  }

  #startBackups(broker: Broker, documents: ObjectStorage): ServerBackups | undefined {
    const { backups: settings, dataDirectory, logger } = this.options;
    if (settings === undefined || dataDirectory === undefined) return undefined;
    const requests = this.#cluster?.requests;
    return serverBackups({
      settings,
      broker,
      readModel: this.#history,
      documents,
      requests,
      dataDirectory,
      logger,
    });
  }

  get #advertisedAddress(): { readonly host: string; readonly port: number } {
    const { host, advertisedHost, advertisedPort } = this.options;
    return { host: advertisedHost ?? host, port: advertisedPort ?? COMMAND_API_PORT };
  }

  async #joinCluster(): Promise<JoinedCluster | undefined> {
    const { cluster, dataDirectory, readModel, logger, stopped } = this.options;
    if (cluster === undefined) return undefined;
    if (dataDirectory === undefined) {
      throw new Error('Several brokers need a data directory each: start without --ephemeral.');
    }
    // A broker that is alone does not wait for what only several need.
    const { joinCluster } = await import('@grevy/cluster');
    const history = readModel && dataDirectory;
    return joinCluster(
      { ...cluster.settings, directory: join(dataDirectory, 'nats') },
      {
        ...this.#advertisedAddress,
        version: this.options.brokerVersion ?? COMPATIBLE_VERSION,
        electionTimeoutMs: cluster.electionTimeoutMs,
        fillReadModel: fillReplicaReadModel(history, logger),
        isReadModelCaughtUp:
          readModel && ((partitionId) => this.#history?.isCaughtUp?.(partitionId) === true),
        replicaProgram: replicaProgram(history),
        logger,
        runtime: SYSTEM_RUNTIME,
        stopped,
      },
    );
  }

  #exporters(): readonly ExporterSpec[] {
    const { exporters = [], recordsFile, recordsFileFormat } = this.options;
    const configured = [
      ...exporters,
      ...(recordsFile === undefined ? [] : [recordsExporter(recordsFile, recordsFileFormat)]),
    ];
    return this.#refusedRecords.register(configured);
  }

  async #startReadModel(
    settings: ReadModelSettings,
    partitions: ReadModelContext['partitions'],
  ): Promise<ServerReadModel> {
    const { dataDirectory, stopped } = this.options;
    const cluster = this.#cluster;
    const context = readModelContext(this.options, settings, partitions);
    if (cluster?.openPartition !== undefined && dataDirectory !== undefined) {
      return startReplicaReadModels({ ...context, dataDirectory }, cluster, stopped);
    }
    const started = await startSingleBrokerReadModel(context);
    if (cluster !== undefined) started.readModel.onChange((change) => cluster.requests.publish(change));
    return started;
  }

  #purgeOf(gateway: RunningGateways, broker: Broker): ServerPurge {
    return new ServerPurge({
      settings: this.options.broker,
      gateway: gateway.services,
      readModel: this.#history?.readModel,
      documents: this.#documents?.stores,
      ledPartitions: () => this.#stateOf(broker).partitions(true),
    });
  }

  #startRest(
    settings: RestServerSettings,
    gateway: RunningGateways,
    broker: Broker,
    purge: ServerPurge,
  ): Promise<RestApi> {
    const { logger, gatewayLogger } = this.options;
    if (this.#documents === undefined) throw new Error('The REST API starts after the broker.');
    return startRestApi({
      ...settings,
      documents: this.#documents.stores,
      gateway: gateway.services,
      readModel: this.#history?.readModel,
      server: { ...this.#stateOf(broker), lastCompletedChangeId: () => purge.lastCompletedChangeId() },
      runtime: broker.adjustableClock ?? SYSTEM_RUNTIME,
      logger: gatewayLogger ?? logger,
    });
  }

  get #neededDiskBytes(): number {
    return this.options.broker?.diskWatermarks?.processingBytes ?? 0;
  }

  #stateOf(broker: Broker): ServerState {
    return restServerState(this.#reporting(broker), this.#cluster?.requests, this.#backups);
  }

  #reporting(broker: Broker): ReportingBroker {
    return {
      broker,
      nodeId: this.#cluster?.requests.nodeId ?? 0,
      neededDiskBytes: this.#neededDiskBytes,
      refusedRecords: () => this.#refusedRecords.own?.list(),
    };
  }

  async #startGateway(broker: Broker): Promise<RunningGateways> {
    const { host, port, gateway, logger, gatewayLogger = logger, loggers } = this.options;
    const { registry } = broker.metrics;
    const { processes = 1, ...settings } = gateway ?? {};
    const { bus } = broker;
    const observer = new GatewayMetrics(registry);
    const state = this.#stateOf(broker);
    const resourceHistory = gatewayResourceHistory(this.#history?.readModel, bus, () =>
      state.partitions(true),
    );
    const gateways = await startGateways(
      { bus, host, port, logger: gatewayLogger, observer, resourceHistory, ...settings },
      processes,
    );
    registerGatewayLoad(registry, gateways.load);
    registerTopology(registry, broker.bus);
    broker.metrics.include(() => gateways.metrics());
    loggers?.onChange(() => gateways.logLevelsChanged());
    return gateways;
  }
}

function recordsExporter(file: string, recordFormat = DEFAULT_RECORD_FORMAT): ExporterSpec {
  return { id: 'records', module: builtInExporter('jsonl'), recordFormat, args: { path: file } };
}
