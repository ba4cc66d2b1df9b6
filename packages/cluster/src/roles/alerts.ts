/**
 * An alert signals that a process of the cluster may have started or stopped. Brokers then probe their leaders and send
 * heartbeats at the full rate for a while. An alert is only a hint, so a spurious alert does no harm (ADR 35).
 */
import { NO_BYTES } from '@grevy/protocol';
import type { ClusterChannel } from '../cluster-channel.js';

const SUBJECT = 'alert';

export function alertBrokers(channel: Pick<ClusterChannel, 'publish'>): void {
  channel.publish(SUBJECT, NO_BYTES);
}

/**
 * Calls the listener with each alert.
 * @returns a function that ends the subscription
 */
export function onAlert(channel: ClusterChannel, listener: () => void): () => void {
  return channel.subscribe(SUBJECT, listener);
}
