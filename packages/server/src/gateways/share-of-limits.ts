/** Divides the server's memory limits among its gateways. */
import type { ConnectionSettings, GatewaySettings } from '@grevy/gateway';

/** @param gateways the number of gateways that share the limits */
export function shareOf(
  { connections, maxMessageSizeBytes }: Pick<GatewaySettings, 'connections' | 'maxMessageSizeBytes'>,
  gateways: number,
): ConnectionSettings {
  // One message must fit, however many gateways there are.
  const share = (bytes: number): number =>
    Math.min(bytes, Math.max(Math.ceil(bytes / gateways), maxMessageSizeBytes));
  return {
    ...connections,
    maxRequestBytes: share(connections.maxRequestBytes),
    maxUnreadResponseBytes: share(connections.maxUnreadResponseBytes),
  };
}
