/**
 * Lets a partition go on with what is left of its log, after the log has lost acknowledged records. All brokers do it at the
 * same time, as they restore a backup: so none runs meanwhile, no copy of the log is away, and none keeps a state that has
 * what is lost.
 */
import { isCopy, partitionOf } from '@grevy/scaling';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { partitionRoot } from '@grevy/broker';
import {
  acceptEndOfLog,
  type BrokerBarrier,
  type Cluster,
  hasLostRecord,
  isStateOfLog,
  replayStreams,
} from '@grevy/cluster';
import { moveDurably, type PartitionLog } from '@grevy/log';
import { lastRecordIn, READ_MODEL_FILE } from '@grevy/read-model';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { appendSkip } from '../backup/import-partition.js';
import { planSkip, type SkipOptions } from '../backup/plan-skip.js';
import { refuseUnfinishedRestore } from '../backup/restore-progress.js';
import type { ConfiguredCluster } from '../configuration/cluster-options.js';
import { readModelDirectory } from '../read-model/start-read-model.js';
import { lockBrokerDirectory, withAllBrokers } from './with-all-brokers.js';

export interface AcceptLossOptions extends SkipOptions {
  /** Undefined for all partitions. */
  readonly partitionId: number | undefined;
  readonly dataDirectory: string;
  readonly cluster: ConfiguredCluster;
}

/** The skip comes before anything is moved aside: until then, a state with lost records stops the start. */
const STEPS = { present: 1, checked: 2, skipped: 3, done: 4 } as const;

/**
 * Waits for all brokers. A state or history with lost records is moved aside, and the next start rebuilds it.
 * @throws Error which says why no state can be rebuilt, or that the broker still runs
 */
export async function acceptLoss(options: AcceptLossOptions): Promise<void> {
  const { dataDirectory, cluster, partitionId = 'all' } = options;
  if (!existsSync(dataDirectory))
    throw new Error(
      `There is no data directory ${dataDirectory}. For a broker that has lost its disk, create an empty one.`,
    );
  await refuseUnfinishedRestore(dataDirectory);
  const directory = await lockBrokerDirectory(dataDirectory, cluster.settings.partitionsCount);
  try {
    await withAllBrokers(`accept-loss-${partitionId}`, cluster.settings, options, (opened, barrier) =>
      accept(options, opened, barrier),
    );
  } finally {
    await directory.close();
  }
}

async function accept(options: AcceptLossOptions, cluster: Cluster, barrier: BrokerBarrier): Promise<void> {
  const { partitionId, dataDirectory, report } = options;
  const { nodeId } = options.cluster.settings;
  const scratch = join(dataDirectory, 'snapshot-to-check');
  report('Waiting until all brokers run this command.');
  // A broker with an empty directory learns the configuration when it is admitted.
  await cluster.admitted;
  await barrier.reach(STEPS.present);
  const { current } = cluster.configuration;
  const holdersOf = (id: number) => partitionOf(current, id)?.replicas.map(({ brokerId }) => brokerId) ?? [];
  const named = partitionId === undefined ? current.partitions.map(({ id }) => id) : [partitionId];
  const own = named.filter((id) => holdersOf(id).includes(nodeId));
  if (own.length === 0) report(`This broker has no replica of partition ${named.join(', ')}.`);
  try {
    for (const id of own)
      report(`Partition ${id} continues after position ${await acceptEndOfLog(cluster, id, scratch)}.`);
  } finally {
    // The other replicas need their majority to find the same error.
    await barrier.reach(STEPS.checked);
  }
  const skipOptions = { ...options, isCopy: isCopy(current) };
  const logs = await Promise.all(own.map((id) => cluster.log(id, 'existing')));
  try {
    for (const log of logs.filter((each) => Math.min(...holdersOf(each.partitionId)) === nodeId))
      await appendSkip(log, nodeId, await planSkip(await replayStreams(cluster, log, scratch), skipOptions));
    await barrier.reach(STEPS.skipped);
    for (const log of logs) await moveLostAside(log, options);
  } finally {
    await Promise.all(logs.map((log) => log.close()));
  }
  await barrier.reach(STEPS.done);
  report('The loss is accepted, and no key or position will be used again. Start the brokers.');
}

/** The history goes first: if this is cut short, the state that is left still stops the start. */
async function moveLostAside(log: PartitionLog, { dataDirectory, report }: AcceptLossOptions): Promise<void> {
  const { partitionId } = log;
  const history = readModelDirectory(dataDirectory, partitionId);
  const state = partitionRoot(dataDirectory, partitionId);
  // Files that cannot be read prove nothing, so they are moved too.
  const keepsHistory = !existsSync(history) || (await isHistoryOfLog(log, history).catch(() => false));
  const keepsState =
    !existsSync(state) || (keepsHistory && (await isStateOfLog(log, state).catch(() => false)));
  if (keepsHistory && keepsState) return;
  const time = new Date(SYSTEM_RUNTIME.now()).toISOString().replaceAll(/[:.]/g, '-');
  const aside = join(dataDirectory, `before-loss-${partitionId}-${time}`);
  if (!keepsHistory) await moveDurably(history, join(aside, 'read-model'));
  if (!keepsState) await moveDurably(state, join(aside, 'partition'));
  report(`This broker's previous data for partition ${partitionId} is in ${aside}.`);
}

async function isHistoryOfLog(log: PartitionLog, directory: string): Promise<boolean> {
  const last = lastRecordIn(join(directory, READ_MODEL_FILE), log.partitionId);
  return last === undefined || !(await hasLostRecord(log, last.position, last.recordTimeMs));
}
