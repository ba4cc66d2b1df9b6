/** The gateway and the REST API of a simulated broker. They are the real server's components, but listen on no ports. */
import { createHash } from 'node:crypto';
import type { Logger, PasswordHashing, SecretSource } from '@grevy/gateway';
import type { ReadModel } from '@grevy/read-model';
import { DocumentStore, type ObjectStorage, type ServerState } from '@grevy/rest';
import { assemble } from '@grevy/server/assembly';
import type { StartedBroker } from '../../simulated-brokers.js';
import { SECRET_NAME, SECRET_VALUE_PREFIX } from '../models/names.js';
import type { Request } from '../product.js';
import { sendGrpc } from './grpc-call.js';
import type { MessageReader, OpenCall } from './open-call.js';
import { portlessFrontend } from './portless-frontend.js';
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
  /** Sends a request as the given user, or without credentials if `username` is undefined. */
  send(request: Request, username: string | undefined, reader?: MessageReader): OpenCall;
  close(): Promise<void>;
}

export const SESSION_SECRET = '0-the-secret-of-an-explored-installation';

/** A fast replacement for scrypt, which would take most of a run's time and complete at nondeterministic times. */
const FAST_HASHING: PasswordHashing = {
  hash: async (password) => digestOf(password),
  verify: async (password, passwordHash) => digestOf(password) === passwordHash,
};

/** An in-memory source of secrets, because reading files would make the timing nondeterministic. */
const SECRETS: SecretSource = {
  read: async (name, tenantId) =>
    name === SECRET_NAME
      ? { kind: 'value', value: SECRET_VALUE_PREFIX + tenantId }
      : { kind: 'NOT_FOUND', reason: 'it does not exist' },
  names: async () => [SECRET_NAME],
};

export async function openFrontend(options: FrontendOptions): Promise<Frontend> {
  const { settings, started, readModel, state, logger } = options;
  if (settings.rest === undefined || settings.documents === undefined)
    throw new Error('The REST API is disabled.');
  const {
    process: runtime,
    broker: { bus },
  } = started;
  // Document IDs come from the seeded generator, because they appear in the audit log and a run must be reproducible.
  const newDocumentId = (): string => `document-${runtime.random()}`;
  const { defaultStoreId } = settings.documents;
  const store = new DocumentStore(defaultStoreId, options.documents, runtime, undefined, newDocumentId);
  const documents = { ...settings.documents, stores: [store] };
  const running = {
    bus,
    readModel,
    state,
    documents,
    installationSecret: async () => SESSION_SECRET,
    clock: runtime,
  };
  const gatewayOptions = {
    settings: settings.gateway?.settings ?? {},
    passwords: FAST_HASHING,
    secretSource: SECRETS,
    runtime,
  };
  const server = await assemble(
    // There is nothing to start or close here, because the simulated cluster starts and stops the broker.
    { start: async () => running, close: () => Promise.resolve() },
    portlessFrontend(gatewayOptions, settings.rest, logger),
  );
  return {
    send(request, username, reader) {
      const authorization = username && `Basic ${Buffer.from(`${username}:${username}`).toString('base64')}`;
      if (request.api === 'grpc') return sendGrpc(server.grpcMethods, request, authorization, reader);
      return sendRest(server.accept, request, authorization);
    },
    close: () => server.stop(),
  };
}

function digestOf(password: string): string {
  return createHash('sha256').update(password).digest('base64');
}
