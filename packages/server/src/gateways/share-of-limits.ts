/** Divides the server's memory limits among its gateways. */
import type { ConnectionSettings, GatewaySettings } from '@grevy/gateway';

/**
 * Returns one gateway's share of the server's memory limits for connections.
 * @param gateways the number of gateways that share the limits
 */
export function shareOf(
  { connections, maxMessageSizeBytes }: Pick<GatewaySettings, 'connections' | 'maxMessageSizeBytes'>,
  gateways: number,
): ConnectionSettings {
  // Each share must fit at least one message, however many gateways there are.
  const share = (bytes: number): number =>
    Math.min(bytes, Math.max(Math.ceil(bytes / gateways), maxMessageSizeBytes));
  return {
    ...connections,
    maxRequestBytes: share(connections.maxRequestBytes),
    maxUnreadResponseBytes: share(connections.maxUnreadResponseBytes),
  };
}
