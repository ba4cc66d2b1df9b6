/** The gateway and the REST API of a simulated broker. They are those of a server, without its ports. */
import { createHash } from 'node:crypto';
import { gatewayMethods, type Logger, openGateway, type PasswordHashing } from '@grevy/gateway';
import type { ReadModel } from '@grevy/read-model';
import { DocumentStore, type ObjectStorage, openRestApi, type ServerState } from '@grevy/rest';
import { gatewayResourceHistory } from '@grevy/server/assembly';
import type { StartedBroker } from '../../simulated-brokers.js';
import type { Request } from '../product.js';
import { sendGrpc } from './grpc-call.js';
import type { OpenCall } from './open-call.js';
import type { ProductSettings } from './product-settings.js';
import { sendRest } from './rest-call.js';

export interface FrontendOptions {
  readonly settings: ProductSettings;
  readonly started: StartedBroker;
  readonly readModel: ReadModel;
  readonly state: ServerState;
  readonly documents: ObjectStorage;
  readonly logger: Logger;
}

export interface Frontend {
  /** @param username undefined sends no credentials */
  send(request: Request, username: string | undefined): OpenCall;
  close(): Promise<void>;
}

export const SESSION_SECRET = '0-the-secret-of-an-explored-installation';

/** scrypt would take most of a run, and ends at a moment that no seed decides. */
const FAST_HASHING: PasswordHashing = {
  hash: async (password) => digestOf(password),
  verify: async (password, passwordHash) => digestOf(password) === passwordHash,
};

export async function openFrontend(options: FrontendOptions): Promise<Frontend> {
  const { settings, started, readModel, state, logger } = options;
  if (settings.rest === undefined || settings.documents === undefined)
    throw new Error('The REST API is disabled.');
  const {
    process: runtime,
    broker: { bus },
  } = started;
  const gateway = openGateway({
    bus,
    settings: settings.gateway?.settings ?? {},
    resourceHistory: gatewayResourceHistory(readModel, bus, () => state.partitions(true), runtime),
    passwords: FAST_HASHING,
    runtime,
    logger,
  });
  const store = new DocumentStore(settings.documents.defaultStoreId, options.documents, runtime);
  const rest = await openRestApi({
    ...settings.rest,
    gateway: gateway.services,
    readModel,
    documents: { ...settings.documents, stores: [store] },
    installationSecret: async () => SESSION_SECRET,
    server: state,
    runtime,
    logger,
  });
  const methods = gatewayMethods(gateway.services);
  return {
    send(request, username) {
      const authorization = username && `Basic ${Buffer.from(`${username}:${username}`).toString('base64')}`;
      if (request.api === 'grpc') return sendGrpc(methods, request, authorization);
      return sendRest((connection) => rest.accept(connection), request, authorization);
    },
    async close() {
      await Promise.all([rest.close(0), gateway.close(0)]);
    },
  };
}

function digestOf(password: string): string {
  return createHash('sha256').update(password).digest('base64');
}
