/** What a broker has of the cluster that it has joined. */
import type { BrokerCluster } from '@grevy/broker';
import type { BrokerRequests } from './bus/broker-requests.js';

export interface JoinedCluster extends BrokerCluster {
  readonly requests: BrokerRequests;
  /**
   * Whether a partition has other replicas, and its log anything yet; it waits for the majority that the log needs. Undefined
   * where the log is on this disk.
   */
  readonly othersMayHaveReadModel?: (partitionId: number) => Promise<boolean>;
}
