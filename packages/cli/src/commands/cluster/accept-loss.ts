/** `grevy log accept-loss`: lets a partition of a cluster continue with the remaining part of its log. */
import { acceptLoss as accept } from '@grevy/server';
import { sharesLogs } from '@grevy/server/configuration';
import { UsageFailure } from '../../terminal/failure.js';
import { deferStopSignals } from '../../terminal/stop-signals.js';
import { failCommand, settingsOfServer, type StoppedServerOptions } from '../server/stopped-server.js';

interface AcceptLossCommandOptions extends StoppedServerOptions {
  readonly partition?: string;
}

/**
 * Runs `grevy log accept-loss` on the data of a stopped broker.
 * @throws CommandFailure when no state can be rebuilt, or the broker still runs
 */
export async function acceptLoss(options: AcceptLossCommandOptions): Promise<void> {
  const { dataDirectory, cluster, backups, broker } = settingsOfServer(options);
  if (!sharesLogs(cluster) || dataDirectory === undefined) {
    throw new UsageFailure(
      'These are not the settings of a broker in a cluster. A single broker has the only replica of its log: restore a backup.',
    );
  }
  const { partition } = options;
  const partitionId =
    partition === undefined ? undefined : partitionIdOf(partition, cluster.settings.partitionsCount);
  const lowestKeyCounter = broker?.partitions?.engine?.lowestKeyCounter;
  const report = (text: string): void => console.log(text);
  const accepted = { partitionId, dataDirectory, cluster, backups, lowestKeyCounter, report };
  await accept({ ...accepted, whileConnected: deferStopSignals }).catch(failCommand);
}

function partitionIdOf(text: string, partitionsCount: number): number {
  const partitionId = /^\d+$/.test(text) ? Number(text) : 0;
  if (partitionId >= 1 && partitionId <= partitionsCount) return partitionId;
  throw new UsageFailure(`--partition is a number from 1 to ${partitionsCount}, not '${text}'`);
}
