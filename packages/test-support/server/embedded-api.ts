// The API in the process of the test: over a broker and a read model in memory, with the settings that a test needs.
import { Broker } from '@grevy/broker';
import { openGateway, startGateway, type GatewayHandle, type GatewayOptions } from '@grevy/gateway';
import { startReadModel, type ReadModel } from '@grevy/read-model';
import {
  DocumentStore,
  type DocumentStores,
  MemoryStorage,
  type RestServerSettings,
  startRestApi,
  type ServerState,
} from '@grevy/rest';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { pino } from 'pino';
import { gatewayResourceHistory } from '../../server/src/read-model/resource-history.js';

export interface EmbeddedApi {
  /** `host:port` of the API. */
  readonly restAddress: string;
  /** What it reads, also when it was told that there is none. */
  readonly readModel: ReadModel;
  /** The gRPC gateway that it shares. */
  readonly gateway: GatewayHandle;
  /** A gateway with the same settings and the same broker, but nothing in its memory. It stops with this one. */
  startOtherGateway(): Promise<{ readonly restAddress: string }>;
  stop(): Promise<void>;
}

interface Options extends Pick<GatewayOptions, 'settings' | 'authenticate'> {
  /** Whether the API knows the read model. */
  readonly isReadable?: boolean;
  readonly maskedVariables?: readonly string[];
  /** Two by default, because what happens in one shows in the other a little later. */
  readonly partitionCount?: number;
  /** Any free port by default. */
  readonly port?: number;
  readonly gatewayPort?: number;
  readonly mayUseOtherPort?: boolean;
  readonly isClockAdjustable?: boolean;
  readonly documents?: DocumentStores;
  readonly isReadOnly?: boolean;
  /** Further settings of the API. */
  readonly rest?: Partial<RestServerSettings>;
}

export function documentsInMemory(): DocumentStores {
  const stores = [new DocumentStore('local', new MemoryStorage(), SYSTEM_RUNTIME)];
  return { stores, defaultStoreId: 'local', maxFileBytes: 10_000_000, maxRequestBytes: 20_000_000 };
}

export function serverStateOf(broker: Broker): ServerState {
  const partitions = async () =>
    broker.partitions.map(({ partitionId, status: { health, confirmedPosition } }) => ({
      partitionId,
      health,
      position: confirmedPosition,
      backPressure: undefined,
    }));
  return { partitions, disk: () => undefined, brokers: async () => [], backups: async () => undefined };
}

export async function startEmbeddedApi({
  isReadable = true,
  partitionCount = 2,
  port = 0,
  gatewayPort = 0,
  mayUseOtherPort = false,
  maskedVariables = [],
  isClockAdjustable = false,
  documents = documentsInMemory(),
  isReadOnly = false,
  rest: restSettings,
  ...options
}: Options = {}): Promise<EmbeddedApi> {
  const logger = pino({ level: 'silent' });
  const { readModel, exporter, close } = await startReadModel({
    directory: undefined,
    runtime: SYSTEM_RUNTIME,
  });
  const broker = await Broker.start({
    dataDirectory: undefined,
    partitionCount,
    threads: false,
    isClockAdjustable,
    version: '8.3.13',
    advertisedHost: '127.0.0.1',
    advertisedPort: 26501,
    exporters: [exporter],
    logger,
  });
  const { partitions } = serverStateOf(broker);
  const resourceHistory = gatewayResourceHistory(isReadable ? readModel : undefined, broker.bus, partitions);
  const gateway = await startGateway({
    bus: broker.bus,
    resourceHistory,
    host: '127.0.0.1',
    port: gatewayPort,
    logger,
    ...options,
  });
  const restOptions = {
    host: '127.0.0.1',
    port,
    mayUseOtherPort,
    hostNames: [],
    hasSignIn: options.authenticate !== undefined,
    isReadOnly,
    documents,
    maskedVariables,
    ...restSettings,
    gateway: gateway.services,
    readModel: isReadable ? readModel : undefined,
    server: serverStateOf(broker),
    runtime: SYSTEM_RUNTIME,
    logger,
  };
  const rest = await startRestApi(restOptions);
  const others: { close(graceMs: number): Promise<void> }[] = [];
  return {
    restAddress: `127.0.0.1:${rest.address.port}`,
    readModel,
    gateway,
    async startOtherGateway() {
      const core = openGateway({ bus: broker.bus, logger, ...options });
      const other = await startRestApi({ ...restOptions, port: 0, gateway: core.services });
      others.push(other, core);
      return { restAddress: `127.0.0.1:${other.address.port}` };
    },
    async stop() {
      for (const other of others) await other.close(0);
      await rest.close(0);
      await gateway.close(0);
      await broker.close();
      await close();
    },
  };
}
