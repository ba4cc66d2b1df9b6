/** The settings for partitions, and Zeebe's settings for a cluster of brokers (spec 15 §3, §4, §8). */
import { DEFAULT_SETTINGS } from '@grevy/gateway/default-settings';
import { MAX_PARTITIONS } from '../limits.js';
import {
  choice,
  dataSize,
  duration,
  integer,
  list,
  optionalInteger,
  optionalText,
  text,
  toggle,
} from '../values/setting-types.js';
import { tree } from '../values/setting-tree.js';
import { NO_BROKER_TRAFFIC, NO_JVM, NO_RAFT } from './effects.js';
import { AGREED } from '../values/scope.js';
import { inTopic } from '../values/setting.js';

export const CLUSTER_SETTINGS = inTopic('cluster', {
  'zeebe.broker.cluster.nodeId': integer({
    field: 'cluster.nodeId',
    default: 0,
    scope: 'node',
    documentation: 'ID of this broker, counted from 0.',
  }),
  'zeebe.broker.cluster.partitionsCount': integer({
    field: 'cluster.partitionsCount',
    default: 1,
    min: 1,
    max: MAX_PARTITIONS,
    minError: 'Partition count must not be smaller than 1.',
    scope: 'node',
    documentation: 'Number of partitions at the first start. `grevy cluster scale` adds more.',
  }),
  'zeebe.broker.cluster.replicationFactor': integer({
    field: 'cluster.replicationFactor',
    default: 1,
    scope: 'node',
    documentation:
      'Number of replicas of each partition, each on a different broker, at the first start. `grevy cluster scale` changes it.',
  }),
  'zeebe.broker.cluster.clusterSize': integer({
    field: 'cluster.clusterSize',
    default: 1,
    scope: 'node',
    documentation: 'Number of brokers at the first start. `grevy cluster scale` changes it.',
  }),
  'zeebe.broker.cluster.clusterName': text({
    field: 'cluster.clusterName',
    default: DEFAULT_SETTINGS.clusterId,
    scope: 'node',
    documentation: 'Name that brokers and gateways of a cluster share: letters, digits, `-` and `_`.',
  }),
  'zeebe.broker.cluster.clusterId': optionalText({
    scope: AGREED,
    documentation: 'The `clusterId` that the topology reports. Defaults to the cluster name.',
  }),
  'zeebe.broker.cluster.initialContactPoints': list({
    field: 'cluster.initialContactPoints',
    scope: 'node',
    documentation:
      '`host:port` of other brokers, where the port is their `network.internalApi.port`. The list does not have to be complete.',
  }),
  'zeebe.broker.cluster.heartbeatInterval': duration({
    default: '250ms',
    documentation: 'Interval between the heartbeats of a leader.',
    effect: NO_RAFT,
  }),
  'zeebe.broker.cluster.electionTimeout': duration({
    field: 'leadership.electionTimeoutMs',
    default: '2500ms',
    min: 1,
    scope: 'node',
    documentation: 'Time without a heartbeat from the leader of a partition before a failover.',
  }),
  'zeebe.broker.cluster.raft': tree({ documentation: 'Flushing and elections.', effect: NO_RAFT }),
  'zeebe.broker.cluster.membership': tree({
    documentation: 'Gossip between brokers.',
    effect: NO_BROKER_TRAFFIC,
  }),
  'zeebe.broker.cluster.messageCompression': choice(['NONE', 'GZIP', 'SNAPPY'], {
    default: 'NONE',
    documentation: 'Compression between brokers.',
    effect: NO_BROKER_TRAFFIC,
  }),
  'grevy.broker.partitionThreads': optionalInteger({
    field: 'broker.maxThreads',
    min: 0,
    scope: 'node',
    documentation:
      'Worker threads for a broker with several partitions; 0 keeps them on the main thread. Defaults to the number of cores minus one, or 0 in a cluster on two cores.',
  }),
  'zeebe.broker.threads.cpuThreadCount': integer({
    default: 2,
    documentation: 'Threads that process.',
    effect: NO_JVM,
  }),
  'zeebe.broker.threads.ioThreadCount': integer({
    default: 2,
    documentation: 'Threads that read and write.',
    effect: NO_JVM,
  }),
  'zeebe.broker.experimental.maxAppendsPerFollower': integer({
    default: 2,
    documentation: 'Appends in flight to one follower.',
    effect: NO_RAFT,
  }),
  'zeebe.broker.experimental.maxAppendBatchSize': dataSize({
    default: '32KB',
    documentation: 'Largest append to a follower.',
    effect: NO_RAFT,
  }),
  'zeebe.broker.experimental.raft': tree({ documentation: 'Timeouts of Raft.', effect: NO_RAFT }),
  'zeebe.broker.experimental.queryApi.enabled': toggle({
    default: false,
    documentation: 'Queries between brokers.',
    effect: NO_BROKER_TRAFFIC,
  }),
  'grevy.cluster.secret': optionalText({
    scope: 'node',
    documentation:
      'A string of at least 16 characters that all brokers and gateways need to join the cluster.',
  }),
  'grevy.cluster.secretFile': optionalText({
    scope: 'node',
    documentation:
      'A file that contains the cluster secret. Surrounding whitespace is ignored. When its content changes, the cluster rotates to the new secret.',
  }),
  'grevy.cluster.nextSecret': optionalText({
    scope: 'node',
    documentation:
      'A new cluster secret. The running cluster switches to it once all brokers and gateways have it.',
  }),
  'grevy.cluster.autoRebalance': toggle({
    default: true,
    scope: 'node',
    documentation:
      'Whether leadership returns to the preferred replica of each partition after a restart or a failover.',
  }),
  'grevy.cluster.autoRebalanceDelay': duration({
    default: '5m',
    min: 1,
    scope: 'node',
    documentation: 'How long the preferred replica must have been caught up before leadership returns to it.',
  }),
  'grevy.cluster.tlsCaPath': optionalText({
    topic: 'tls',
    scope: 'node',
    documentation:
      'PEM file with the certificate authorities that a broker or gateway trusts on the cluster port, such as the `ca.crt` of cert-manager. Without this setting, each broker or gateway trusts the certificates in its own certificate chain.',
  }),
  'grevy.cluster.tlsHostNames': toggle({
    topic: 'tls',
    default: true,
    scope: 'node',
    documentation: 'Whether the certificates of other brokers must match their host names.',
  }),
});

export const NATS_SETTINGS = inTopic('nats', {
  'grevy.nats.server': optionalText({
    scope: 'node',
    documentation:
      'Path of the `nats-server` program, which a cluster needs. By default it is found on the PATH, or else in the cache that `grevy nats install` fills.',
  }),
  'grevy.nats.mirror': text({
    default: 'https://github.com/nats-io/nats-server/releases/download',
    scope: 'node',
    documentation:
      'URL from which `grevy nats install` and `grevy demo --cluster` download `nats-server`. A server never downloads it.',
  }),
  'grevy.nats.url': list({
    field: 'existingNats.urls',
    alias: '--nats-url',
    scope: 'node',
    documentation:
      'Servers of an external NATS, such as `nats://host:4222`. The logs are then stored there, and no `nats-server` is started.',
  }),
  'grevy.nats.user': optionalText({
    topic: 'nats',
    scope: 'node',
    documentation: 'User for the external NATS.',
  }),
  'grevy.nats.password': optionalText({
    topic: 'nats',
    scope: 'node',
    documentation: 'Password for the external NATS.',
  }),
  'grevy.nats.credentialsFile': optionalText({
    scope: 'node',
    documentation: 'A `.creds` file for the external NATS, instead of a user and a password.',
  }),
  'grevy.nats.caFile': optionalText({
    field: 'existingNats.caFile',
    scope: 'node',
    documentation:
      'PEM file with the certificate authorities of the external NATS. It makes TLS mandatory, and the URLs must use host names instead of IP addresses.',
  }),
  'grevy.nats.replicas': optionalInteger({
    field: 'existingNats.replicas',
    min: 1,
    max: 5,
    scope: 'node',
    documentation:
      'Replicas of each log in the external NATS. Defaults to the replication factor. It cannot change after the first start.',
  }),
  'grevy.nats.systemUser': optionalText({
    scope: 'node',
    documentation:
      'User of the system account of the external NATS. At startup, a broker signs in with it to check that all NATS servers sync each write to disk.',
  }),
  'grevy.nats.systemPassword': optionalText({
    topic: 'nats',
    scope: 'node',
    documentation: 'Password of the system user.',
  }),
  'grevy.nats.synced': toggle({
    default: false,
    scope: 'node',
    documentation:
      'Whether to skip the check that the external NATS syncs each write to disk. Set it only if you have verified that all servers have `sync_interval: always`.',
  }),
});
