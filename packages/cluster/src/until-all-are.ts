/** Brokers wait for each other: nobody goes on before all have come so far. */
import type { Runtime } from '@grevy/protocol';
import { HEARTBEAT_MS, GONE_AFTER_MS } from './limits.js';
import type { Cluster } from './open-cluster.js';

/** @param state names how far they shall be: letters and digits */
export async function untilAllAre(
  state: string,
  nodeId: number,
  { channel, configuration }: Pick<Cluster, 'channel' | 'configuration'>,
  runtime: Runtime,
): Promise<void> {
  const there = new Set<string>();
  const unsubscribe = channel.subscribe(`wait.${state}.>`, ({ subject }) => {
    there.add(subject.split('.').at(-1) ?? '');
  });
  const pause = () => new Promise<void>((resolve) => runtime.after(HEARTBEAT_MS, resolve));
  let allSinceMs: number | undefined;
  // The others have to hear of this one as well.
  while (allSinceMs === undefined || runtime.monotonicMs() - allSinceMs < GONE_AFTER_MS) {
    channel.publish(`wait.${state}.${nodeId}`, new Uint8Array(0));
    await pause();
    if (configuration.current.brokers.every(({ id }) => there.has(String(id))))
      allSinceMs ??= runtime.monotonicMs();
  }
  unsubscribe();
}
