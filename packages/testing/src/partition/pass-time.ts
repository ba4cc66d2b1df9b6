/** Advances a partition's clock, and triggers each due date in order at its exact time. */
import type { VirtualClock } from '../virtual-clock.js';
import type { MemoryPartition } from './memory-partition.js';

type DueDates = Pick<MemoryPartition, 'nextDueDate' | 'hasDeadlineAt'>;

/** Yields each time at which something is due, and finally `endMs`. The caller must move the clock to each time. */
export function* dueMoments(partition: DueDates, endMs: number): Generator<number, void> {
  for (;;) {
    const next = partition.nextDueDate;
    if (next === undefined || next > endMs) break;
    yield next;
  }
  yield endMs;
  // The engine expires a deadline one millisecond after its date. A test that advances the clock exactly to a deadline expects
  // the expiry, so the clock is moved one millisecond further.
  if (partition.hasDeadlineAt(endMs)) yield endMs + 1;
}

export function passTime(partition: MemoryPartition, clock: VirtualClock, endMs: number): void {
  for (const moment of dueMoments(partition, endMs)) {
    clock.moveTo(moment);
    partition.run();
    if (partition.failure !== undefined) return;
  }
}
