/**
 * Lets a partition go on with what is left of its log, after the log has lost acknowledged records. All brokers do it at the
 * same time, as they restore a backup: so none runs meanwhile, no copy of the log is away, and none keeps a state that has
 * what is lost.
 */
import { replicaOf } from '@grevy/scaling';
import { existsSync } from 'node:fs';
import { mkdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { ConfigurationFile, DataDirectory } from '@grevy/broker';
import { syncDirectory } from '@grevy/log';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import type { ConfiguredCluster } from '../configuration/cluster-options.js';
import { readModelDirectory } from '../read-model/start-read-model.js';

export interface AcceptLossOptions {
  readonly partitionId: number;
  readonly dataDirectory: string;
  readonly cluster: ConfiguredCluster;
  /** Is told what is being done. */
  readonly report: (text: string) => void;
}

/**
 * Waits for all brokers. What this one has of the partition is moved aside; its next start rebuilds it.
 * @throws Error which says why no state can be rebuilt, or that the broker still runs
 */
export async function acceptLoss(options: AcceptLossOptions): Promise<void> {
  const { dataDirectory, cluster } = options;
  if (!existsSync(dataDirectory)) throw new Error(`There is no data directory ${dataDirectory}.`);
  const known = await ConfigurationFile.stored(join(dataDirectory, 'nats'));
  const firstCount = known?.routing.messagePartitionCount ?? cluster.settings.partitionsCount;
  const directory = await DataDirectory.open(dataDirectory, firstCount);
  try {
    await withAllBrokers(options);
  } finally {
    await directory.close();
  }
}

async function withAllBrokers(options: AcceptLossOptions): Promise<void> {
  const { partitionId, dataDirectory, report } = options;
  const { acceptEndOfLog, openCluster, untilAllAre } = await import('@grevy/cluster');
  const settings = { ...options.cluster.settings, directory: join(dataDirectory, 'nats') };
  const cluster = await openCluster(settings, { runtime: SYSTEM_RUNTIME, onWaiting: report });
  const untilAll = (state: string) =>
    untilAllAre(`${state}${partitionId}`, settings.nodeId, cluster, SYSTEM_RUNTIME, report);
  try {
    report(
      `Waiting until all ${cluster.configuration.current.brokers.length} brokers run this command for partition ${partitionId}.`,
    );
    await untilAll('accepting');
    try {
      if (replicaOf(cluster.configuration.current, partitionId, settings.nodeId) !== undefined) {
        const end = await acceptEndOfLog(cluster, partitionId, join(dataDirectory, 'snapshot-to-check'));
        const aside = await moveAside(dataDirectory, partitionId);
        report(
          `Partition ${partitionId} continues after position ${end}. This broker's previous data for it is in ${aside}.`,
        );
      } else report(`This broker has no replica of partition ${partitionId}.`);
    } finally {
      // A broker that leaves earlier takes the majority away that the others still need.
      await untilAll('accepted');
    }
  } finally {
    await cluster.close();
  }
}

/** The history goes first: if this is cut short, the state that is left still stops the start. @returns where they are */
async function moveAside(dataDirectory: string, partitionId: number): Promise<string> {
  const moment = new Date(SYSTEM_RUNTIME.now()).toISOString().replaceAll(/[:.]/g, '-');
  const aside = join(dataDirectory, `before-loss-${partitionId}-${moment}`);
  await mkdir(aside);
  const parents = {
    'read-model': readModelDirectory(dataDirectory),
    partition: join(dataDirectory, 'partitions'),
  };
  for (const [name, parent] of Object.entries(parents)) {
    const own = join(parent, String(partitionId));
    if (!existsSync(own)) continue;
    await rename(own, join(aside, name));
    await syncDirectory(parent);
  }
  return aside;
}
