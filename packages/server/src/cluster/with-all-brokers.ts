/** Connects a command that all brokers run at the same time, while none of them is started. */
import { once } from 'node:events';
import { join } from 'node:path';
import { ConfigurationFile, DataDirectory } from '@grevy/broker';
import type { BrokerBarrier, Cluster } from '@grevy/cluster';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import type { ConfiguredCluster } from '../configuration/cluster-options.js';

export interface StoppableCommand {
  /**
   * Surrounds the time in which the command runs a `nats-server`, which would outlive the process. When `stopped` aborts, the
   * server is stopped and `run` rejects. The work is abandoned as after a kill, so the caller has to end the process then.
   */
  readonly whileConnected?: ((run: (stopped: AbortSignal) => Promise<void>) => Promise<void>) | undefined;
}

/** @param work ends with a barrier, because a broker that leaves earlier takes the majority away that the others still need */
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

/** @throws as `DataDirectory.open`, for example when the broker still runs */
export async function lockBrokerDirectory(
  dataDirectory: string,
  partitionCount: number,
): Promise<DataDirectory> {
  const known = await ConfigurationFile.stored(join(dataDirectory, 'nats'));
  return DataDirectory.open(dataDirectory, known?.routing.messagePartitionCount ?? partitionCount);
}
