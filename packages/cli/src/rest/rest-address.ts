/** Finds the address of the REST API `/v2`. Unless the user gives one, it is the default REST port on the gateway's host. */
import { type ClientSettings, RestTransport } from '@grevy/client';
import { UsageFailure } from '../terminal/failure.js';
import type { FlagValues } from '../terminal/flag-options.js';

export interface RestFlags {
  readonly restAddress: string | undefined;
  readonly caCertificateFile: string | undefined;
}

/**
 * Creates the REST transport. The flag `--rest-address` takes precedence over the address in the client's settings.
 * @param settings the settings of the gRPC client, because both ports take the same credentials
 * @param keepAlive whether to reuse connections until the transport is closed
 * @throws UsageFailure if the address is invalid
 */
export function restTransport(flags: FlagValues, settings: ClientSettings, keepAlive = false): RestTransport {
  const restAddress = flags.optionalText('restAddress');
  return restTransportOf(
    { restAddress, caCertificateFile: flags.optionalText('certPath') },
    settings,
    keepAlive,
  );
}

export function restTransportOf(
  flags: RestFlags,
  settings: ClientSettings,
  keepAlive = false,
): RestTransport {
  const restAddress = flags.restAddress || (settings.restAddress ?? '');
  // The CA file is read directly from the flag or the environment variable. The gRPC client's settings omit it if the gateway has
  // no TLS, but the REST API may still need it.
  const caCertificateFile = flags.caCertificateFile || process.env['ZEEBE_CA_CERTIFICATE_PATH'] || undefined;
  const tls = {
    clientCertificateFile: undefined,
    clientKeyFile: undefined,
    authority: undefined,
    ...settings.tls,
    caCertificateFile,
  };
  try {
    return new RestTransport({ ...settings, restAddress, tls }, keepAlive);
  } catch {
    throw new UsageFailure(
      `--rest-address needs an address such as http://localhost:8080, but got "${restAddress}"`,
    );
  }
}
