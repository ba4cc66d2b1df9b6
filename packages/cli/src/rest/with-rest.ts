/** Runs a command against the REST API `/v2`, with the same credentials as for the gRPC gateway. */
import type { GrevyClient } from '@grevy/client';
import type { FlagValues } from '../terminal/flag-options.js';
import { GREVY_CLIENT, gatewayOptions, withClient } from '../terminal/gateway-options.js';
import { restTransport } from './rest-address.js';
import { RestClient } from './rest-client.js';

/** Calls `use` with a REST client. It also provides a gRPC client for the calls that `/v2` lacks, which connects on first use. */
export function withRest<T>(
  flags: FlagValues,
  use: (rest: RestClient, client: GrevyClient) => Promise<T>,
): Promise<T> {
  return withClient(
    gatewayOptions(flags),
    GREVY_CLIENT,
    (client) => use(restClientOf(flags, client), client),
    'REST',
  );
}

export function restClientOf(flags: FlagValues, { settings }: GrevyClient): RestClient {
  // With `--json`, the user agent tells the server that a program reads the output and needs exact totals. Otherwise the server
  // may stop counting search results early.
  const userAgent = flags.isOn('json') ? `${settings.userAgent} (json)` : settings.userAgent;
  // A command that changes many rows keeps its connections. A change that fails on one of them counts as possibly sent.
  return new RestClient(restTransport(flags, { ...settings, userAgent }, true));
}
