/** A simulated log as an oracle reads it: each entry at once when it is stored, and without the faults that brokers meet. */
import { type EntryStream, type PartitionLog, StreamLog } from '@grevy/log';
import type { Runtime } from '@grevy/protocol';
import type { SimulatedStream } from './simulated-stream.js';

export type ObservedLog = Pick<PartitionLog, 'partitionId' | 'follow'>;

export function observedLog(partitionId: number, simulated: SimulatedStream, runtime: Runtime): ObservedLog {
  return {
    partitionId,
    follow(from, signal) {
      let lastSeen = 0;
      const stream: EntryStream = simulated.connect(runtime);
      stream.read = async function* (first, maxBytes) {
        lastSeen = simulated.last;
        yield* simulated.entriesFrom(first, maxBytes, 0);
      };
      const pause = () => simulated.grownBeyond(lastSeen);
      return new StreamLog({ partitionId, stream, runtime }).follow(from, signal, { pause });
    },
  };
}
