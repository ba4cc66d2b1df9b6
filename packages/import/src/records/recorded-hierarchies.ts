/**
 * Groups the events of a source by call hierarchy. They go through a sorted temporary file, so memory holds only the keys
 * of the instances that run at one time, and afterwards the events of one hierarchy.
 */
import {
  EventRouter,
  isInstanceStart,
  NO_KEY,
  type AnyRecord,
  type Key,
  type RoutingOptions,
} from '@grevy/protocol';
import type { RecordedHierarchy } from '@grevy/testing/replay';
import { MAX_HIERARCHY_LENGTH } from '../limits.js';
import type { RecordSource } from './record-source.js';
import { SortedSpill } from './sorted-spill.js';

export interface GroupingOptions extends RoutingOptions {
  onProgress(text: string): void;
}

const PROGRESS_RECORDS = 5_000;

/** Reads the whole source before it yields the first hierarchy. @throws UnreadableSource */
export async function* recordedHierarchies(
  source: RecordSource,
  options: GroupingOptions,
): AsyncGenerator<RecordedHierarchy, void> {
  const spill = new SortedSpill();
  try {
    let count = 0;
    for (const [index, { partitionId }] of source.partitions.entries()) {
      const router = new EventRouter(options, (rootKey, event) => {
        spill.add(partitionId, rootKey, JSON.stringify({ ...event, operationReference: undefined }));
      });
      for await (const record of source.read(partitionId)) {
        router.add(record);
        if (++count % PROGRESS_RECORDS > 0) continue;
        const day = new Date(record.timestamp).toISOString().slice(0, 10);
        options.onProgress(
          `Reading partition ${index + 1} of ${source.partitions.length}: ${day}, ${count} records`,
        );
      }
    }
    for (const { partitionId } of source.partitions) yield* hierarchiesIn(spill, partitionId);
  } finally {
    spill.close();
  }
}

function* hierarchiesIn(spill: SortedSpill, partitionId: number): Generator<RecordedHierarchy, void> {
  let rootKey = NO_KEY;
  let events: AnyRecord[] = [];
  let length = 0;
  const hierarchy = (): RecordedHierarchy => ({
    rootKey,
    events: events.sort((one, other) => one.position - other.position),
    start: events
      .filter(isInstanceStart)
      .find(({ key, value }) => key === rootKey && value.parentProcessInstanceKey < 0),
    isTooLarge: length > MAX_HIERARCHY_LENGTH,
  });
  for (const { order, text } of spill.read(partitionId)) {
    if (order !== rootKey) {
      if (events.length > 0) yield hierarchy();
      // The cast is safe, because each line was added with its root key as the order.
      [rootKey, events, length] = [order as Key, [], 0];
    }
    if ((length += text.length) <= MAX_HIERARCHY_LENGTH) events.push(JSON.parse(text) as AnyRecord);
  }
  if (events.length > 0) yield hierarchy();
}
