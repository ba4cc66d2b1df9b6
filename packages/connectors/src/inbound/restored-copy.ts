/**
 * Detects whether the server is a copy that was restored from a backup. Inbound connectors do not listen on such a copy, because
 * they would take e-mails, Kafka messages and webhooks away from the original server (ADR 76).
 */
import { GatewayError } from '@grevy/client';
import { COPY_NOTICE } from '@grevy/protocol/restored-copy';
import type { ConnectorServices } from '../services.js';

/**
 * Returns a function that checks whether the server is a copy that was restored from a backup. That function throws
 * `GatewayError` while no broker is reachable.
 */
export function copyCheck({
  client,
  log,
}: Pick<ConnectorServices, 'client' | 'log'>): () => Promise<boolean> {
  let wasCopy = false;
  return async () => {
    const { brokers, isCopy = false } = await client.topology();
    if (brokers.length === 0) throw new GatewayError('Topology', 'UNAVAILABLE', 'No broker is reachable.');
    if (isCopy && !wasCopy) log.warn(`Inbound connectors do not listen. ${COPY_NOTICE}`);
    wasCopy = isCopy;
    return isCopy;
  };
}
