/** The messages between a broker and a replica thread, in addition to the messages of every partition thread (ADR 26). */
import type { ClusterConfiguration } from '@grevy/scaling';
import type { ClusterSettings } from '../cluster-settings.js';
import type { ClientAccess } from '../nats/server-configuration.js';
import type { LeadershipSettings } from '../roles/leadership-settings.js';
import type { BrokerIdentity, PartitionHeartbeat } from '../roles/node-heartbeat.js';

/** The entry module of a replica thread, which calls `serveReplicas`, and the plain data that is passed to that module. */
export interface ReplicaProgram<Own = unknown> {
  readonly entry: URL;
  readonly own: Own;
}

/** The data with which a replica thread starts. */
export interface ReplicaThreadData<Own = unknown> {
  readonly settings: ClusterSettings;
  readonly configuration: ClusterConfiguration;
  /** The access to the `nats-server` beside the broker; undefined if the broker has no such server. */
  readonly server: ClientAccess | undefined;
  readonly identity: BrokerIdentity;
  readonly leadership: LeadershipSettings;
  readonly own: Own;
}

export type ToReplicas =
  | { readonly kind: 'eligibility'; readonly isIneligible: boolean }
  | { readonly kind: 'configuration'; readonly configuration: ClusterConfiguration }
  /** Makes the replicas that are still opening stop waiting for other brokers. */
  | { readonly kind: 'stop-waiting' };

export interface FromReplicas {
  readonly kind: 'heartbeats';
  readonly partitions: readonly PartitionHeartbeat[];
  /** Whether these heartbeats contain a change that the other brokers need to hear about promptly. */
  readonly hasChanged: boolean;
}
