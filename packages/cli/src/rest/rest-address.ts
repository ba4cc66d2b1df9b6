/** Where the API `/v2` is: as the user says, or on the machine of the gateway at the usual port. */
import { type ClientSettings, RestTransport } from '@grevy/client';
import { UsageFailure } from '../terminal/failure.js';
import type { FlagValues } from '../terminal/flag-options.js';

export interface RestFlags {
  readonly restAddress: string | undefined;
  readonly caCertificateFile: string | undefined;
}

/**
 * The flag takes precedence over the address of the client.
 * @param settings of the client of the gateway: both ports take the same credentials
 * @param keepAlive reuses connections, until the transport is closed
 * @throws UsageFailure for what is no address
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
  // The gateway may have no TLS, and then the settings of its client name no file.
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
