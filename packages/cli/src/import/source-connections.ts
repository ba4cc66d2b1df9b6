/** Connects to the REST API and the Tasklist of a source. The credentials of the target are never sent there. */
import { join } from 'node:path';
import { type ClientOptions, GrevyClient, RestTransport } from '@grevy/client';
import { type ImportTransport, NoResponseError, ServerConnection } from '@grevy/import';
import { createTemporaryDirectory } from '@grevy/runtime/temporary-directory';
import { IMPORT_REQUEST_TIMEOUT_MS } from '../limits.js';
import { UsageFailure } from '../terminal/failure.js';
import { GREVY_CLIENT } from '../terminal/gateway-options.js';
import type { ProgressLine } from '../terminal/progress-line.js';
import type { ReadOptions } from './read-options.js';
import type { SourceApiFlags } from './source-api-options.js';
import { importTransport } from './with-server.js';

/**
 * Returns the location that is the URL of a REST API, if there is one.
 * @throws UsageFailure if other locations are given with it
 */
export function restAddressAmong(locations: readonly string[]): string | undefined {
  const address = locations.find((location) => /^https?:\/\/.*\/v2\/*$/i.test(location));
  if (address === undefined || locations.length === 1) return address;
  throw new UsageFailure('The REST API is read alone, so name no other source beside it.');
}

export class SourceConnections {
  readonly #closers: (() => unknown)[] = [];

  /**
   * Creates the connections to the system from which data is imported.
   * @param hasApiUser false if `--source-user` names a user of the search server, and not of the REST API
   */
  constructor(
    private readonly options: SourceApiFlags & Pick<ReadOptions, 'tasklistAudience'>,
    private readonly hasApiUser: boolean,
    private readonly progress: ProgressLine,
  ) {}

  api(address: string): Promise<ServerConnection> {
    return this.#connect(address, this.options.sourceAudience, '');
  }

  /** Connects to Tasklist. The transport prefixes paths with `/v2`, so `/../v1` is added to reach Tasklist's API. */
  tasklist(address: string): Promise<ServerConnection> {
    const { tasklistAudience, sourceAudience } = this.options;
    return this.#connect(address.replace(/\/v1\/*$/, ''), tasklistAudience ?? sourceAudience, '/../v1');
  }

  async close(): Promise<void> {
    for (const close of this.#closers.splice(0)) await close();
  }

  async #connect(
    restAddress: string,
    audience: string | undefined,
    prefix: string,
  ): Promise<ServerConnection> {
    const url =
      /^https?:\/\//i.test(restAddress) && URL.canParse(restAddress) ? new URL(restAddress) : undefined;
    // The message leaves the address out, because it may have a password.
    if (url === undefined || url.username !== '')
      throw new UsageFailure(
        'The address of a source is a URL without credentials, such as https://camunda.example.com/v2.',
      );
    const client = new GrevyClient({
      ...(await this.#credentials(audience)),
      address: url.hostname,
      restAddress,
      tls: true,
      caCertificateFile: this.options.sourceCa,
      userAgent: GREVY_CLIENT.userAgent,
      environment: {},
    });
    const rest = new RestTransport(client.settings, true, true);
    this.#closers.push(
      () => rest.close(),
      () => client.close(),
    );
    const transport = importTransport(rest, IMPORT_REQUEST_TIMEOUT_MS);
    const send: ImportTransport['send'] = (request) =>
      transport.send({ ...request, path: prefix + request.path }).catch((error: unknown) => {
        if (!(error instanceof NoResponseError) || !/certificate/i.test(error.message)) throw error;
        throw new UsageFailure(`${error.message}. Name its certificate authority with --source-ca.`);
      });
    return new ServerConnection({ ...transport, send }, (reason) =>
      this.progress.show(`Retrying: ${reason}`),
    );
  }

  async #credentials(audience: string | undefined): Promise<ClientOptions> {
    const {
      sourceClientId: clientId,
      sourceTokenUrl: authorizationUrl,
      sourceScope: scope,
      sourceUser: username,
    } = this.options;
    if (clientId === undefined) {
      const hasUser = username !== undefined && this.hasApiUser;
      return hasUser
        ? { basicAuth: { username, password: secretOf('--source-user', 'GREVY_SOURCE_PASSWORD') } }
        : {};
    }
    const clientSecret = secretOf('--source-client-id', 'GREVY_SOURCE_CLIENT_SECRET');
    if (authorizationUrl === undefined)
      throw new UsageFailure('--source-client-id needs --source-token-url.');
    // The source gets its own token cache, because the usual cache is keyed by audience and could return the target's token.
    const cache = await createTemporaryDirectory({ prefix: 'grevy-source-token-' });
    this.#closers.push(cache.remove);
    return {
      oauth: {
        clientId,
        clientSecret,
        authorizationUrl,
        audience,
        scope,
        cacheFile: join(cache.path, 'tokens'),
      },
    };
  }
}

function secretOf(flag: string, variable: string): string {
  const secret = process.env[variable]?.replace(/[\r\n]+$/, '');
  if (!secret) throw new UsageFailure(`${flag} needs the environment variable ${variable}.`);
  return secret;
}
