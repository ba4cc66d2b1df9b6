/** Partitions, and what the reference configures about several brokers (spec 15 §3, §4, §8). */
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

export const CLUSTER_SETTINGS = {
  'zeebe.broker.cluster.nodeId': integer({
    field: 'cluster.nodeId',
    default: 0,
    documentation: 'Number of this broker, from 0.',
  }),
  'zeebe.broker.cluster.partitionsCount': integer({
    field: 'cluster.partitionsCount',
    default: 1,
    min: 1,
    max: MAX_PARTITIONS,
    minError: 'Partition count must not be smaller than 1.',
    documentation: 'Partitions. Not to be changed after the first start.',
  }),
  'zeebe.broker.cluster.replicationFactor': integer({
    field: 'cluster.replicationFactor',
    default: 1,
    documentation:
      'Copies of every partition, each at another broker. Not to be changed after the first start.',
  }),
  'zeebe.broker.cluster.clusterSize': integer({
    field: 'cluster.clusterSize',
    default: 1,
    documentation: 'Number of brokers. Not to be changed after the first start.',
  }),
  'zeebe.broker.cluster.clusterName': text({
    field: 'cluster.clusterName',
    default: 'zeebe-cluster',
    documentation: 'Name that brokers and gateways of a cluster share: letters, digits, `-` and `_`.',
  }),
  'zeebe.broker.cluster.initialContactPoints': list({
    field: 'cluster.initialContactPoints',
    documentation: '`host:port` of other brokers, with the port of `network.internalApi`; some are enough.',
  }),
  'zeebe.broker.cluster.heartbeatInterval': duration({
    default: '250ms',
    documentation: 'Between signs of life of a leader.',
    effect: NO_RAFT,
  }),
  'zeebe.broker.cluster.electionTimeout': duration({
    default: '2500ms',
    min: 1,
    documentation: 'Silence of the leader of a partition after which another broker leads it.',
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
    documentation:
      'Threads that the partitions of a broker share, when it has several; with 0 they stay on its main thread. By default one for each core but one, in a cluster on two cores 0.',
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
  'zeebe.broker.experimental.raft': tree({ documentation: 'Time-outs of Raft.', effect: NO_RAFT }),
  'zeebe.broker.experimental.queryApi.enabled': toggle({
    default: false,
    documentation: 'Queries between brokers.',
    effect: NO_BROKER_TRAFFIC,
  }),
  'grevy.cluster.secret': optionalText({
    documentation:
      'A text of at least 16 characters that all brokers and gateways of a cluster share. Who does not know it cannot join.',
  }),
  'grevy.cluster.secretFile': optionalText({
    documentation: 'A file with that text instead; white space around it does not count.',
  }),
  'grevy.cluster.tlsHostNames': toggle({
    default: true,
    documentation: 'Whether the certificates of other brokers must name their hosts.',
  }),
  'grevy.nats.server': optionalText({
    documentation:
      'Path of the program `nats-server`, which several brokers need; by default it is looked for on the PATH.',
  }),
  'grevy.nats.url': list({
    alias: '--nats-url',
    documentation:
      'Servers of a NATS that you run yourself, such as `nats://host:4222`. With them no `nats-server` is started, and the logs are there.',
  }),
  'grevy.nats.user': optionalText({ documentation: 'User of that NATS.' }),
  'grevy.nats.password': optionalText({ documentation: 'Its password.' }),
  'grevy.nats.credentialsFile': optionalText({
    documentation: 'A `.creds` file instead of user and password.',
  }),
  'grevy.nats.caFile': optionalText({
    documentation:
      'PEM file of those who may have signed the certificates of that NATS. With it, TLS is required; the URLs must name hosts, not addresses.',
  }),
  'grevy.nats.replicas': optionalInteger({
    min: 1,
    max: 5,
    documentation:
      'Copies of each log in that NATS; the replication factor by default. Not to be changed after the first start.',
  }),
  'grevy.nats.systemUser': optionalText({
    documentation:
      'User of its system account, as whom a broker asks at its start whether all servers write to disk before they confirm.',
  }),
  'grevy.nats.systemPassword': optionalText({ documentation: 'Its password.' }),
  'grevy.nats.synced': toggle({
    default: false,
    documentation:
      'Instead of a system user: you have made sure that all servers have `sync_interval: always`.',
  }),
};
