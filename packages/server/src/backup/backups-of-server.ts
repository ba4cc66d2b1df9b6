/** The backups of a server: of its own partitions, or of those of the whole cluster. */
import { join } from 'node:path';
import type { Broker, BrokerLogger, DiskWatermarks, Transfers } from '@grevy/broker';
import type { BrokerRequests } from '@grevy/cluster';
import type { Backups } from '@grevy/management';
import { hasFeature } from '@grevy/protocol';
import { currentDimensions, isAddingPartitions } from '@grevy/scaling';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { callBroker } from '../cluster/call-broker.js';
import { COMPATIBLE_VERSION } from '../compatible-version.js';
import type { BackupStep } from '../cluster/broker-request.js';
import type { EffectiveRules } from '../rules/effective-rules.js';
import { BackupScheduler } from './backup-scheduler.js';
import { BackupSpace } from './backup-space.js';
import { BrokerBackup, type BrokerBackupOptions } from './broker-backup.js';
import type { PointSteps } from './chain/broker-points.js';
import { chainOfServer } from './chain/chain-of-server.js';
import type { ContinuousBackups } from './chain/continuous-backups.js';
import { emptyChainOf } from './chain/stored-chain.js';
import { CoordinatedBackups } from './coordinated-backups.js';
import { readManifests, removePartitionBackup } from './manifest.js';
import { type BackupSettings, openBackupStore } from './open-backup-store.js';
import { scheduleStart } from './schedule-start.js';
import { storedBackups } from './stored-backups.js';

export interface ServerBackups extends Backups {
  /** Carries out this broker's part of a backup step. */
  carryOut(step: BackupStep, backupId: number): Promise<readonly number[]>;
  readonly scheduler: BackupScheduler;
  readonly continuous: ContinuousBackups;
  /** This broker's part of a restore point. */
  readonly pointSteps: PointSteps;
  /** Stops the schedule, and writes a last restore point. */
  close(): Promise<void>;
}

export interface ServerBackupOptions {
  readonly settings: BackupSettings;
  /** The rules of the installation, whose schedule and retention then replace those of `settings`. */
  readonly rules?: Pick<EffectiveRules, 'backupTiming' | 'isConfirmed' | 'onChange'> | undefined;
  readonly broker: Broker;
  readonly readModel: BrokerBackupOptions['readModel'];
  readonly documents: BrokerBackupOptions['documents'];
  readonly areDocumentsDamaged?: BrokerBackupOptions['areDocumentsDamaged'];
  /** Returns a text that changes whenever a built-in document is stored or removed. */
  readonly documentsVersion: () => Promise<string>;
  readonly requests: BrokerRequests | undefined;
  readonly dataDirectory: string;
  readonly watermarks: DiskWatermarks | undefined;
  readonly transfers: Transfers;
  readonly logger: BrokerLogger;
}

export async function serverBackups(options: ServerBackupOptions): Promise<ServerBackups> {
  const { settings, rules, broker, readModel, requests, dataDirectory, logger } = options;
  const timing = () => rules?.backupTiming ?? settings;
  let sinceMs: number | undefined;
  const noteSchedule = async (): Promise<void> => {
    if (timing().schedule !== undefined || timing().retention !== undefined)
      sinceMs ??= await scheduleStart(dataDirectory, SYSTEM_RUNTIME.now());
  };
  await noteSchedule();
  rules?.onChange(() => void noteSchedule());
  const store = openBackupStore(settings);
  const partitionsCount = () => currentDimensions(broker.configuration.current).partitionsCount;
  const space = new BackupSpace(
    dataDirectory,
    'directory' in settings ? settings.directory : undefined,
    options.watermarks,
  );
  const intervalMs = () => {
    const { checkpointIntervalMs } = timing();
    if (checkpointIntervalMs === undefined) return undefined;
    // A broker of an earlier release cannot take part in a restore point.
    const level = broker.bus.topology()?.featureLevel;
    return level !== undefined && hasFeature(level, 'GREVY_2_2') ? checkpointIntervalMs : undefined;
  };
  const own: BrokerBackup = new BrokerBackup({
    store,
    broker,
    readModel,
    documents: options.documents,
    areDocumentsDamaged: options.areDocumentsDamaged,
    isContinuous: () => intervalMs() !== undefined,
    brokerId: requests?.nodeId ?? 0,
    brokerVersion: COMPATIBLE_VERSION,
    get partitionsCount() {
      return partitionsCount();
    },
    // The directory for temporary checkpoint copies is not called `backup`. Operators often give that name to their backup store,
    // and both have a subdirectory for each partition, so the two could collide.
    directory: join(dataDirectory, 'checkpoint-copies.tmp'),
    space,
    onEnd: () => scheduler.invalidate(),
    transfers: options.transfers,
    logger,
  });
  void own.failInterrupted();
  const carryOut = (step: BackupStep, backupId: number) => {
    // The chain of this backup will need the log from its cut on, also after the backup itself has ended.
    if (step === 'hold') keptLog.keep('same');
    return own.carryOut(step, backupId).finally(() => scheduler.invalidate());
  };
  const brokers = {
    get partitionsCount() {
      return partitionsCount();
    },
    get isAddingPartitions() {
      return isAddingPartitions(broker.configuration.current);
    },
    leaders: () => JSON.stringify(requests?.partitions?.map(({ nodeIds, epoch }) => [nodeIds[0], epoch])),
    carryOut: requests === undefined ? carryOut : everywhere(requests),
    failInterrupted: () => own.failInterrupted(),
  };
  const backups = new CoordinatedBackups(store, brokers, logger);
  const isBrokerUp = (id: number) =>
    broker.bus.topology()?.brokers.some(({ nodeId }) => nodeId === id) === true;
  const scheduler: BackupScheduler = new BackupScheduler({
    get schedule() {
      return timing().schedule;
    },
    get retention() {
      return timing().retention;
    },
    get sinceMs() {
      return sinceMs ?? SYSTEM_RUNTIME.now();
    },
    leadsFirstPartition: () => leadsFirstPartition(broker),
    neededMs: (stored) => continuous.fullBackupDueMs(stored),
    async list() {
      await own.failInterrupted();
      return storedBackups(await readManifests(store, partitionsCount()), isBrokerUp);
    },
    take(backupId) {
      own.scheduledId = backupId;
      return backups.schedule(backupId);
    },
    async remove({ backupId, manifests }) {
      if (backupId === continuous.latestBackupId)
        throw new Error('Its chain still has the latest restore point.');
      await emptyChainOf(store, backupId);
      // The manifests that are marked as scheduled are removed last, so that a partly deleted backup is still recognized as a
      // scheduled backup.
      const ordered = [...manifests].sort(
        (one, other) => Number(one.isScheduled ?? 0) - Number(other.isScheduled ?? 0),
      );
      for (const manifest of ordered) await removePartitionBackup(store, manifest, logger);
    },
    runtime: SYSTEM_RUNTIME,
    logger,
  });
  const { continuous, pointSteps, keptLog } = chainOfServer({
    ...options,
    store,
    space,
    scheduler,
    intervalMs,
    isOff: () =>
      (rules?.isConfirmed !== false && timing().checkpointIntervalMs === undefined) ||
      broker.bus.topology()?.upgradeBlockers?.some(({ reason }) => reason === 'OLDER') === true,
    leadsFirstPartition: () => leadsFirstPartition(broker),
  });
  const close = async () => {
    // The last restore point may need a full backup first.
    await continuous.close();
    scheduler.close();
    own.close();
  };
  return Object.assign(backups, { carryOut, scheduler, continuous, pointSteps, close });
}

function leadsFirstPartition({ partitions }: Broker): boolean {
  const status = partitions.find(({ partitionId }) => partitionId === 1)?.status;
  if (status === undefined || status.isFollower === true || status.isThreadHung === true) return false;
  return status.health === 'HEALTHY' || status.health === 'UNHEALTHY';
}

function everywhere(requests: BrokerRequests) {
  return async (step: BackupStep, backupId: number): Promise<readonly number[]> => {
    // A broker that has lost its leadership during the backup has to end its part too.
    const count = step === 'cancel' ? Infinity : 1;
    const brokers = new Set((requests.partitions ?? []).flatMap(({ nodeIds }) => nodeIds.slice(0, count)));
    const parts = await Promise.all(
      [...brokers].map((nodeId) => callBroker(requests, nodeId, { kind: 'backup-step', step, backupId })),
    );
    return (parts as (readonly number[])[]).flat();
  };
}
