/** Which address each port listens on. `--host` applies to all of them, unless a more specific setting says otherwise. */
import { SETTINGS, type Configuration } from '@grevy/configuration';

export const ALL_ADDRESSES: readonly string[] = ['0.0.0.0', '::'];

/**
 * Returns the value of `--host`. If the same setting comes from a file or a variable, it applies only to the gateway's port, and
 * is not returned.
 */
export function hostFlag(configuration: Configuration): string | undefined {
  const setting = SETTINGS['zeebe.broker.gateway.network.host'];
  return configuration.given(setting)?.origin.kind === 'flag' ? configuration.value(setting) : undefined;
}

/**
 * Returns the default host on which a broker listens for other brokers. If the setting `network.host` is a specific address, it
 * overrides the flag `--host`. So `--host 0.0.0.0` never exposes this port more widely than the settings do.
 */
export function clusterHost(configuration: Configuration): string {
  const networkHost = configuration.value(SETTINGS['zeebe.broker.network.host']);
  return ALL_ADDRESSES.includes(networkHost) ? (hostFlag(configuration) ?? networkHost) : networkHost;
}

/** The facts that decide whether a container exposes the REST API if no address is configured. */
export interface RestExposure {
  readonly isContainer: boolean;
  readonly hasSignIn: boolean;
}

/**
 * Returns the host of the REST API. It is loopback unless the operator has named an address, has declared the API open, or
 * protects it (spec 33 §9).
 */
export function restHost(configuration: Configuration, { isContainer, hasSignIn }: RestExposure): string {
  const named = configuration.value(SETTINGS['grevy.rest.host']) ?? hostFlag(configuration);
  if (named !== undefined) return named;
  const servesClients = configuration.value(SETTINGS['zeebe.broker.gateway.enable']);
  const isForOthers =
    configuration.value(SETTINGS['grevy.rest.privateHostNames']) ||
    (hasSignIn && configuration.value(SETTINGS['grevy.compatibility']) !== '8.3');
  return isContainer && servesClients && isForOthers ? '0.0.0.0' : '127.0.0.1';
}
