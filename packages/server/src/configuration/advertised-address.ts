/** The address that the topology reports for a broker. */
import { hostname } from 'node:os';
import { SETTINGS, type Configuration } from '@grevy/configuration';
import type { ServerOptions } from '../server-options.js';
import { ALL_ADDRESSES } from './listen-hosts.js';

type Listening = Pick<ServerOptions, 'host' | 'port' | 'cluster'>;

/**
 * Returns the address that a broker shows in the topology. Unless an address is configured, a single broker shows Zeebe's default
 * address, although nothing listens there. In a cluster, each broker shows a real address, so that an operator can tell the
 * brokers apart.
 */
export function advertisedAddress(
  configuration: Configuration,
  listening: Listening,
): Pick<ServerOptions, 'advertisedHost' | 'advertisedPort'> {
  const commandPort = SETTINGS['zeebe.broker.network.commandApi.port'];
  const offset = configuration.value(SETTINGS['zeebe.broker.network.portOffset']) * 10;
  const real = addressInCluster(configuration, listening);
  const realPort = configuration.given(commandPort) === undefined ? real?.port : undefined;
  const host =
    configuration.value(SETTINGS['zeebe.broker.network.commandApi.advertisedHost']) ??
    configuration.value(SETTINGS['zeebe.broker.network.advertisedHost']) ??
    real?.host ??
    configuration.value(SETTINGS['zeebe.broker.network.host']);
  return {
    advertisedHost: real !== undefined && ALL_ADDRESSES.includes(host) ? hostname() : host,
    advertisedPort:
      configuration.value(SETTINGS['zeebe.broker.network.commandApi.advertisedPort']) ??
      realPort ??
      configuration.value(commandPort) + offset,
  };
}

function addressInCluster(
  configuration: Configuration,
  { host, port, cluster }: Listening,
): { readonly host: string; readonly port: number | undefined } | undefined {
  if (cluster === undefined) return undefined;
  const { existingNats, internalApi } = cluster.settings;
  // With an external NATS, the broker's internal port is closed, so its gRPC address is reported instead. The exception is the
  // gRPC port 0, which stands for any free port: its real number is unknown until the gateway listens.
  if (existingNats !== undefined) return port === 0 ? { ...internalApi, port: undefined } : { host, port };
  return {
    host:
      configuration.value(SETTINGS['zeebe.broker.network.internalApi.advertisedHost']) ?? internalApi.host,
    port:
      configuration.value(SETTINGS['zeebe.broker.network.internalApi.advertisedPort']) ?? internalApi.port,
  };
}
