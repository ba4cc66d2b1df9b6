/** The REST API of a server: its HTTP listener, and the services that its operations use. */
import { type GatewayServices, type Logger, reportedVersion, VERSION_8_10 } from '@grevy/gateway';
import type { Runtime } from '@grevy/protocol';
import type { ReadModel } from '@grevy/read-model';
import { ChangeNotifications } from './change-notifications.js';
import type { DocumentStores } from './documents/document-stores.js';
import { RestServer, type RestServerSettings } from './http/rest-server.js';
import { OPERATIONS } from './operations/operations.js';
import { ResponseCache } from './response-cache.js';
import type { RestServices, ServerState } from './rest-services.js';
import { type ReadSecret, secretInMemory } from './sign-in/session-secret.js';

export interface RestApiOptions extends RestServerSettings {
  readonly gateway: GatewayServices;
  /** The read model, or undefined for a server that only takes commands. */
  readonly readModel: ReadModel | undefined;
  readonly listProblems: RestServices['listProblems'];
  readonly listWorkers: RestServices['listWorkers'];
  readonly documents: DocumentStores;
  /** Reads the secret of the installation. The default is a random secret. */
  readonly installationSecret?: ReadSecret;
  readonly server: ServerState;
  readonly runtime: Runtime;
  readonly logger: Logger;
}

export interface RestApi {
  readonly address: { readonly host: string; readonly port: number };
  /** The keys that new connections get; undefined without TLS. */
  tlsKeys(): RestServer['tlsKeys'];
  /** Takes no more connections, and waits up to `timeoutMs` for each open one to end with a last response. */
  drain(timeoutMs: number): Promise<void>;
  /** Takes no more requests, and waits up to `graceMs` for those that are being answered. */
  close(graceMs: number): Promise<void>;
}

/**
 * Starts the REST API on its port.
 * @throws Error if the address cannot be bound
 */
export async function startRestApi(options: RestApiOptions): Promise<RestApi> {
  const http = await RestServer.start(servicesOf(options), options, OPERATIONS);
  return {
    address: http.address,
    tlsKeys: () => http.tlsKeys,
    drain: (timeoutMs) => http.drain(timeoutMs),
    close: (graceMs) => http.close(graceMs),
  };
}

/** Opens the REST API without a port, for in-memory connections. */
export function openRestApi(options: RestApiOptions): Promise<Pick<RestServer, 'accept' | 'close'>> {
  return RestServer.open(servicesOf(options), options, OPERATIONS);
}

function servicesOf(options: RestApiOptions): RestServices {
  const { gateway, readModel, server, runtime, logger, isReadOnly } = options;
  const notifications = readModel === undefined ? undefined : new ChangeNotifications(readModel, runtime);
  return {
    gateway,
    readModel,
    listProblems: options.listProblems,
    listWorkers: options.listWorkers,
    documents: options.documents,
    installationSecret: options.installationSecret ?? secretInMemory(),
    notifications,
    responseCache: notifications && new ResponseCache(notifications, runtime),
    runtime,
    server,
    logger,
    isReadOnly,
    hasPages: options.pagesDirectory !== undefined,
    hasPlay: options.hasPlay === true,
    listsStartEventsOnce: options.listsStartEventsOnce === true,
    get apiVersion() {
      return reportedVersion(options.apiVersion ?? VERSION_8_10, gateway.bus.topology());
    },
  };
}
