/** Connects the brokers for a command that all of them run at the same time while they are stopped. */
import { once } from 'node:events';
import { join } from 'node:path';
import { ConfigurationFile, DataDirectory } from '@grevy/broker';
import type { BrokerBarrier, Cluster } from '@grevy/cluster';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import type { ConfiguredCluster } from '../configuration/cluster-options.js';

export interface StoppableCommand {
  /**
   * Wraps the part of the command during which a `nats-server` runs. The caller can use it to make sure that this server does not
   * outlive the command's process. Aborting `stopped` stops the server and makes `run` reject. The caller must then exit, because
   * the unfinished work is not cleaned up.
   */
  readonly whileConnected?: ((run: (stopped: AbortSignal) => Promise<void>) => Promise<void>) | undefined;
}

/**
 * Connects to the cluster and runs `work`, which gets a barrier at which it can wait until all brokers have reached the same
 * step.
 * @param work must wait at the barrier as its last step. A broker that exits early could leave the others without a majority.
 */
export async function withAllBrokers(
  command: string,
  settings: ConfiguredCluster['settings'],
  options: StoppableCommand & { readonly dataDirectory: string; readonly report: (text: string) => void },
  work: (cluster: Cluster, barrier: BrokerBarrier) => Promise<void>,
): Promise<void> {
  const { BrokerBarrier, openCluster } = await import('@grevy/cluster');
  const { dataDirectory, report, whileConnected = neverStopped } = options;
  const own = { ...settings, directory: join(dataDirectory, 'nats') };
  await whileConnected(async (stopped) => {
    const cluster = await openCluster(own, { runtime: SYSTEM_RUNTIME, onWaiting: report, stopped });
    const barrier = new BrokerBarrier({
      command,
      nodeId: settings.nodeId,
      cluster,
      runtime: SYSTEM_RUNTIME,
      report,
    });
    try {
      stopped.throwIfAborted();
      await Promise.race([work(cluster, barrier), once(stopped, 'abort')]);
      stopped.throwIfAborted();
    } finally {
      await barrier.close();
      await cluster.close();
    }
  });
}

function neverStopped(run: (stopped: AbortSignal) => Promise<void>): Promise<void> {
  return run(new AbortController().signal);
}

/**
 * Locks the data directory of a stopped broker.
 * @throws the errors of `DataDirectory.open`, for example if the broker still runs
 */
export async function lockBrokerDirectory(
  dataDirectory: string,
  partitionCount: number,
): Promise<DataDirectory> {
  const known = await ConfigurationFile.stored(join(dataDirectory, 'nats'));
  return DataDirectory.open(dataDirectory, known?.routing.messagePartitionCount ?? partitionCount);
}
