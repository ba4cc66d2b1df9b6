/** What is kept on the disk, and how much room it must leave (spec 15 §5, §6, §8). */
import {
  choice,
  dataSize,
  decimal,
  duration,
  integer,
  optionalText,
  text,
  toggle,
} from '../values/setting-types.js';
import { tree } from '../values/setting-tree.js';
import { ENGINE_FIXED, NO_BACKUP_STORES, NO_COMPRESSION } from './effects.js';

const ONE_MINUTE_MS = 60_000;

export const DATA_SETTINGS = {
  'zeebe.broker.data.directory': text({
    default: './grevy-data',
    alias: '--data',
    documentation: 'Directory of log, state and exporter positions.',
  }),
  'zeebe.broker.data.runtimeDirectory': optionalText({
    documentation: 'Directory of the runtime state.',
    effect: ENGINE_FIXED,
  }),
  'zeebe.broker.data.logSegmentSize': dataSize({
    field: 'partitions.log.segmentBytes',
    default: '64MB',
    min: 1024 * 1024,
    documentation: 'Size of one file of the log. Disk space is reserved and freed in these steps.',
  }),
  'grevy.data.stateMemory': dataSize({
    field: 'partitions.state.budgetBytes',
    default: '32MB',
    min: 16 * 1024,
    documentation:
      'Memory for the instances, jobs, variables and messages of each partition. What is beyond it stays on disk and is read when it is needed.',
  }),
  'zeebe.broker.data.logIndexDensity': integer({
    default: 100,
    documentation: 'Entries of the log per entry of its index.',
    effect: ENGINE_FIXED,
  }),
  'zeebe.broker.data.snapshotPeriod': duration({
    field: 'partitions.checkpoints.periodMs',
    default: '1m',
    min: ONE_MINUTE_MS,
    boundsError: 'Snapshot period {} needs to be larger then or equals to one minute.',
    documentation: 'How often the state is written to disk, so that a restart replays little.',
  }),
  'zeebe.broker.data.disk.enableMonitoring': toggle({
    default: true,
    documentation: 'Whether free disk space is watched.',
  }),
  'zeebe.broker.data.disk.monitoringInterval': duration({
    default: '1s',
    min: 1,
    documentation: 'How often free disk space is looked at.',
  }),
  'zeebe.broker.data.disk.freeSpace.processing': dataSize({
    default: '2GB',
    min: 0,
    documentation: 'Below this much free space commands are refused and processing pauses.',
  }),
  'zeebe.broker.data.disk.freeSpace.replication': dataSize({
    default: '1GB',
    min: 0,
    documentation:
      'Below this much free space the log should not grow any more; it is reported as an error, and a broker of a cluster leads nothing and keeps no copies.',
  }),
  'zeebe.broker.data.diskUsageMonitoringEnabled': toggle({
    default: true,
    documentation: 'Deprecated: `disk.enableMonitoring`, which counts if both are given.',
  }),
  'zeebe.broker.data.diskUsageCommandWatermark': decimal({
    default: 0.97,
    min: 0,
    max: 1,
    documentation:
      'Deprecated: used share of the disk instead of `disk.freeSpace.processing`, which counts if both are given.',
  }),
  'zeebe.broker.data.diskUsageReplicationWatermark': decimal({
    default: 0.99,
    min: 0,
    max: 1,
    documentation:
      'Deprecated: used share of the disk instead of `disk.freeSpace.replication`, which counts if both are given.',
  }),
  'zeebe.broker.data.diskUsageMonitoringInterval': duration({
    default: '1s',
    min: 1,
    documentation: 'Deprecated: `disk.monitoringInterval`, which counts if both are given.',
  }),
  'zeebe.broker.data.backup.store': choice(['NONE', 'FILESYSTEM', 'S3', 'GCS', 'AZURE'], {
    default: 'NONE',
    documentation: 'Where backups go: `FILESYSTEM` is a directory. GCS and AZURE stop the start.',
  }),
  'zeebe.broker.data.backup.filesystem.basePath': optionalText({
    documentation: 'Directory for backups; the brokers of a cluster share it.',
  }),
  'zeebe.broker.data.backup.s3.bucketName': optionalText({
    documentation: 'Bucket for backups.',
  }),
  'zeebe.broker.data.backup.s3.endpoint': optionalText({
    documentation: 'URL of an S3 server that is not Amazon’s.',
  }),
  'zeebe.broker.data.backup.s3.region': text({
    default: 'us-east-1',
    documentation: 'Region of the bucket.',
  }),
  'zeebe.broker.data.backup.s3.accessKey': optionalText({
    documentation: 'Id of the key with which backups are written.',
  }),
  'zeebe.broker.data.backup.s3.secretKey': optionalText({
    documentation: 'The key itself.',
  }),
  'zeebe.broker.data.backup.s3.basePath': optionalText({
    documentation: 'In front of the names of all objects, so that clusters can share a bucket.',
  }),
  'zeebe.broker.data.backup.s3.forcePathStyleAccess': toggle({
    default: false,
    documentation:
      'Whether the bucket stands in the path and not in the name of the host, as many servers want it.',
  }),
  'zeebe.broker.data.backup.s3.apiCallTimeout': duration({
    default: 'PT180S',
    min: 1,
    documentation: 'How long one call may take.',
  }),
  'zeebe.broker.data.backup.s3.compression': optionalText({
    documentation: 'Compression of backups.',
    effect: NO_COMPRESSION,
  }),
  'zeebe.broker.data.backup.gcs': tree({
    documentation: 'The backup store of Google Cloud Storage: bucketName, basePath, host, auth.',
    effect: NO_BACKUP_STORES,
  }),
};
