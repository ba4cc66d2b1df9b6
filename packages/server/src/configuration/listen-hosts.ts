/** Which address each port listens on. `--host` applies to all of them, unless a more specific setting says otherwise. */
import { SETTINGS, type Configuration } from '@grevy/configuration';

export const ALL_ADDRESSES: readonly string[] = ['0.0.0.0', '::'];

/** The value of `--host`. From a file or a variable, the same setting is that of the gateway's port alone. */
export function hostFlag(configuration: Configuration): string | undefined {
  const setting = SETTINGS['zeebe.broker.gateway.network.host'];
  return configuration.given(setting)?.origin.kind === 'flag' ? configuration.value(setting) : undefined;
}

/**
 * For the port between brokers, when it has no address of its own. A `network.host` that names one address wins, so that
 * `--host 0.0.0.0` never opens this port further than the settings do.
 */
export function clusterHost(configuration: Configuration): string {
  const networkHost = configuration.value(SETTINGS['zeebe.broker.network.host']);
  return ALL_ADDRESSES.includes(networkHost) ? (hostFlag(configuration) ?? networkHost) : networkHost;
}

/** What decides whether a container serves the REST API to others without being told an address. */
export interface RestExposure {
  readonly isContainer: boolean;
  readonly hasSignIn: boolean;
}

/** Loopback, unless the owner has named an address, has declared the API open, or protects it (spec 33 §9). */
export function restHost(configuration: Configuration, { isContainer, hasSignIn }: RestExposure): string {
  const named = configuration.value(SETTINGS['grevy.rest.host']) ?? hostFlag(configuration);
  if (named !== undefined) return named;
  const servesClients =
    configuration.value(SETTINGS['zeebe.broker.gateway.enable']) ||
    configuration.value(SETTINGS['zeebe.standalone.gateway']);
  const isForOthers =
    configuration.value(SETTINGS['grevy.rest.privateHostNames']) ||
    (hasSignIn && configuration.value(SETTINGS['grevy.compatibility']) !== '8.3');
  return isContainer && servesClients && isForOthers ? '0.0.0.0' : '127.0.0.1';
}
