/** Brokers wait for each other: nobody goes on before all have come so far. */
import type { Runtime } from '@grevy/protocol';
import { whileWaiting } from '@grevy/runtime';
import { HEARTBEAT_MS, GONE_AFTER_MS } from './limits.js';
import type { Cluster } from './open-cluster.js';

/**
 * @param state names how far they shall be: letters and digits
 * @param onWaiting is told now and then which brokers are missing
 */
export async function untilAllAre(
  state: string,
  nodeId: number,
  { channel, configuration }: Pick<Cluster, 'channel' | 'configuration'>,
  runtime: Runtime,
  onWaiting: (text: string) => void,
): Promise<void> {
  const there = new Set<string>();
  const unsubscribe = channel.subscribe(`wait.${state}.>`, ({ subject }) => {
    there.add(subject.split('.').at(-1) ?? '');
  });
  const pause = () => new Promise<void>((resolve) => runtime.after(HEARTBEAT_MS, resolve));
  const missing = () =>
    configuration.current.brokers.map(({ id }) => id).filter((id) => !there.has(String(id)));
  const wait = async (): Promise<void> => {
    let allSinceMs: number | undefined;
    // The others have to hear of this one as well.
    while (allSinceMs === undefined || runtime.monotonicMs() - allSinceMs < GONE_AFTER_MS) {
      channel.publish(`wait.${state}.${nodeId}`, new Uint8Array(0));
      await pause();
      if (missing().length === 0) allSinceMs ??= runtime.monotonicMs();
    }
  };
  await whileWaiting(wait(), runtime, () => {
    const ids = missing();
    if (ids.length > 0)
      onWaiting(
        `Waiting for the same command on ${ids.length > 1 ? 'brokers' : 'broker'} ${ids.join(', ')}.`,
      );
  });
  unsubscribe();
}
