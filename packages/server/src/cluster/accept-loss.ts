/**
 * Lets a partition continue with what remains of its log after acknowledged records have been lost. All brokers must run this
 * command at the same time. That ensures that none is serving requests, that all replicas of the log are available, and that no
 * broker keeps a state with the lost records.
 */
import { isCopy, partitionOf } from '@grevy/scaling';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { partitionRoot } from '@grevy/broker';
import {
  acceptEndOfLog,
  type BrokerBarrier,
  type Cluster,
  despiteElections,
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
import { lockBrokerDirectory, type StoppableCommand, withAllBrokers } from './with-all-brokers.js';

export interface AcceptLossOptions extends SkipOptions, StoppableCommand {
  /** The partition to recover, or undefined for all partitions. */
  readonly partitionId: number | undefined;
  readonly dataDirectory: string;
  readonly cluster: ConfiguredCluster;
}

/**
 * The steps at which the brokers wait for each other while they recover from a loss of log records. A broker whose state reflects
 * lost records moves that state aside only after all logs have been advanced past the lost positions (`skipped`). Until then,
 * that state keeps the broker from starting on the unrepaired log.
 */
const STEPS = { present: 1, checked: 2, skipped: 3, done: 4 } as const;

/**
 * Runs this broker's part of accepting the loss, in step with the other brokers, which must run the same command. A state or
 * history that contains lost records is moved aside, and the next start rebuilds it.
 * @throws Error if no state can be rebuilt, or if the broker is still running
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
  // Wait until this broker is admitted. If its data directory is empty, it only then learns the cluster configuration.
  await cluster.admitted;
  await barrier.reach(STEPS.present);
  const { current } = cluster.configuration;
  const holdersOf = (id: number) => partitionOf(current, id)?.replicas.map(({ brokerId }) => brokerId) ?? [];
  const named = partitionId === undefined ? current.partitions.map(({ id }) => id) : [partitionId];
  const own = named.filter((id) => holdersOf(id).includes(nodeId));
  if (own.length === 0) report(`This broker has no replica of partition ${named.join(', ')}.`);
  try {
    for (const id of own) {
      const position = await despiteElections(SYSTEM_RUNTIME, () => acceptEndOfLog(cluster, id, scratch));
      report(`Partition ${id} continues after position ${position}.`);
    }
  } finally {
    // Wait for the other brokers even after an error. If this broker exited, the log could lose its quorum before the other
    // brokers have detected the same error.
    await barrier.reach(STEPS.checked);
  }
  const skipOptions = { ...options, isCopy: isCopy(current) };
  for (const id of own.filter((each) => Math.min(...holdersOf(each)) === nodeId)) {
    await withLog(cluster, id, async (log) =>
      appendSkip(log, nodeId, await planSkip(await replayStreams(cluster, log, scratch), skipOptions)),
    );
  }
  await barrier.reach(STEPS.skipped);
  for (const id of own) await withLog(cluster, id, (log) => moveLostAside(log, options));
  await barrier.reach(STEPS.done);
  report('The loss is accepted, and no key or position will be used again. Start the brokers.');
}

/**
 * Runs work on a log, and retries it if the stream elects a new leader. That can happen when a broker repeats the command, which
 * restarts its `nats-server`.
 */
function withLog(
  cluster: Cluster,
  partitionId: number,
  work: (log: PartitionLog) => Promise<void>,
): Promise<void> {
  return despiteElections(SYSTEM_RUNTIME, async () => {
    const log = await cluster.log(partitionId, 'existing');
    await work(log).finally(() => log.close());
  });
}

/**
 * Moves the partition's read model and engine state to another directory if they contain records that the log has lost. The
 * engine state is moved last. If the move is interrupted, that state is still in place and keeps the broker from starting.
 */
async function moveLostAside(log: PartitionLog, { dataDirectory, report }: AcceptLossOptions): Promise<void> {
  const { partitionId } = log;
  const history = readModelDirectory(dataDirectory, partitionId);
  const state = partitionRoot(dataDirectory, partitionId);
  // If a check fails with an error, the files are treated as not matching the log. Unreadable files are therefore moved aside
  // too.
  const proves = (check: () => Promise<boolean>) =>
    despiteElections(SYSTEM_RUNTIME, check).catch(() => false);
  const keepsHistory = !existsSync(history) || (await proves(() => isHistoryOfLog(log, history)));
  const keepsState = !existsSync(state) || (keepsHistory && (await proves(() => isStateOfLog(log, state))));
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
