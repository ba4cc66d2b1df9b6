/**
 * SCALE SCALE_UP: partition 1 initializes new, empty partitions (ADR 165). Each step is a distributed command, and begins when
 * all receivers have acknowledged the previous one:
 * 1. ANNOUNCE, to all other partitions: from now on, distributed commands also go to the new partitions.
 * 2. COPY_DEFINITIONS, page by page: the definitions, cluster variables and group names from before the announcement.
 * 3. COPY_START_EVENTS, page by page: the subscriptions of the definitions' start events.
 * 4. FINISH: the new partitions accept requests.
 *
 * Pages and later changes are sent through the same queue, so they arrive in order. The new partitions therefore end up with the
 * state of partition 1, and deployments need not wait.
 */
import {
  MAX_PARTITIONS,
  NO_KEY,
  SCALE_PARTITION_ID,
  VALUE_TYPES,
  type Key,
  type ScaleValue,
} from '@grevy/protocol';
import { stepDistributor } from '../../behaviours/partitions/command-distribution.js';
import { currentPartitionCount, readyPartitionCount } from '../../behaviours/partitions/partitions.js';
import type { Processing } from '../../kernel/processing.js';
import type { CommandHandler } from '../handler.js';
import { announcedState, nextPage, type CopyPass } from './global-state.js';

const { value: scaleValue } = VALUE_TYPES.SCALE;

type Counts = Pick<ScaleValue, 'partitionCount' | 'readyPartitionCount'>;

export const scaleUp: CommandHandler<'SCALE'> = {
  process(processing, { value: { partitionCount } }) {
    const violation = violationOf(processing, partitionCount);
    if (violation !== undefined) {
      processing.rejectAndRespond(
        'INVALID_STATE',
        `Expected to scale up to ${partitionCount} partitions, but ${violation}`,
      );
      return;
    }
    const counts = scaleValue.create({
      partitionCount,
      readyPartitionCount: readyPartitionCount(processing),
    });
    const key = processing.newEvent('SCALE', 'ANNOUNCED', counts);
    processing.respond('SCALE', 'ANNOUNCED', key, counts);
    distributeStep(processing, 'ANNOUNCE', key, { ...counts, ...announcedState(processing.state, key) });
  },
};

/** Builds the response to SCALE QUERY. */
export function scalingProgress(partition: Pick<Processing, 'state' | 'environment'>): ScaleValue {
  return scaleValue.create({
    partitionCount: currentPartitionCount(partition),
    readyPartitionCount: readyPartitionCount(partition),
  });
}

/** Takes the next step of a scale-up, after every receiver has acknowledged the step with this key. */
export function continueScaleUp(processing: Processing, key: Key, step: string, value: ScaleValue): void {
  const { partitionCount, lastKey, endKey } = value;
  const counts = { partitionCount, readyPartitionCount: value.readyPartitionCount };
  if (step === 'ANNOUNCE') {
    distributePage(processing, 'COPY_DEFINITIONS', counts, NO_KEY, key);
  } else if (step === 'FINISH') {
    processing.event('SCALE', 'SCALED_UP', key, { ...value, readyPartitionCount: partitionCount });
  } else if (lastKey < endKey) {
    distributePage(
      processing,
      step === 'COPY_DEFINITIONS' ? step : 'COPY_START_EVENTS',
      counts,
      lastKey,
      endKey,
    );
  } else if (step === 'COPY_DEFINITIONS') {
    // The next step copies the start event subscriptions of all definitions up to a freshly generated key. That includes
    // definitions that were deployed during the scale-up, for which the new partitions have no subscriptions yet.
    distributePage(processing, 'COPY_START_EVENTS', counts, NO_KEY, processing.newKey());
  } else {
    distributeStep(processing, 'FINISH', processing.newKey(), counts, newPartitions(counts));
  }
}

function violationOf(processing: Processing, partitionCount: number): string | undefined {
  const current = currentPartitionCount(processing);
  const { clearedId, completedId } = processing.state.purges.value;
  if (processing.environment.partitionId !== SCALE_PARTITION_ID) {
    return `only partition ${SCALE_PARTITION_ID} does that`;
  }
  if (readyPartitionCount(processing) < current) return `the change to ${current} is still running`;
  if (partitionCount <= current) return `there are ${current} already`;
  if (partitionCount > MAX_PARTITIONS) return `there can be at most ${MAX_PARTITIONS}`;
  return clearedId > completedId ? `the purge with change id ${clearedId} is still running` : undefined;
}

function distributePage(
  processing: Processing,
  pass: CopyPass,
  counts: Counts,
  afterKey: Key,
  endKey: Key,
): void {
  const page = nextPage(processing, pass, afterKey, endKey);
  distributeStep(
    processing,
    pass,
    processing.newKey(),
    { ...counts, ...page, endKey },
    newPartitions(counts),
  );
}

const distributeStep = stepDistributor('SCALE');

function newPartitions({ partitionCount, readyPartitionCount: ready }: Counts): readonly number[] {
  return Array.from({ length: partitionCount - ready }, (_, index) => ready + index + 1);
}
