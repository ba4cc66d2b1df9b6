/** Runs a command against the API `/v2`, signed in as calls of the gateway are. */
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
  // The server may stop counting early for the command line, but programs that read the JSON rely on its totals.
  const userAgent = flags.isOn('json') ? `${settings.userAgent} (json)` : settings.userAgent;
  return new RestClient(restTransport(flags, { ...settings, userAgent }));
}
