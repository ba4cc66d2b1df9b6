/**
 * Handles the SCALE commands that a partition receives while partitions are added: ANNOUNCE, COPY_DEFINITIONS, COPY_START_EVENTS
 * and FINISH. `scale-up.ts` sends them.
 */
import { NO_KEY, VALUE_TYPES, type CopiedEntity, type EventIntentOf, type ScaleValue } from '@grevy/protocol';
import { acknowledgeDistribution } from '../../behaviours/partitions/command-distribution.js';
import { isReadyPartition } from '../../behaviours/partitions/partitions.js';
import { closeStartEventSubscriptions } from '../../behaviours/events/start-event-subscriptions.js';
import type { Processing } from '../../kernel/processing.js';
import { adoptClock } from '../clock/change.js';
import type { CommandHandler } from '../handler.js';
import { purgePartition } from '../purge/purge.js';

export const announcePartitions = distributedStep('ANNOUNCED', (processing, value) => {
  if (isReadyPartition(processing)) return;
  const { purgeId, purgeKey, clockKey: key, isClockPinned: isPinned, clockMs: valueMs } = value;
  if (value.lowestKeyCounter > 0)
    processing.event('LOWEST_KEY', 'RAISED', NO_KEY, { counter: value.lowestKeyCounter, previousCounter: 0 });
  // A new partition records the cluster's last purge in its own log. After a purge, read models ignore a partition's records
  // until that purge appears in its log. Without this record, they would ignore the new partition for ever.
  if (purgeId > 0) purgePartition(processing, purgeKey, purgeId);
  if (key !== NO_KEY || isPinned || valueMs !== 0) adoptClock(processing, { key, isPinned, valueMs });
  create(processing, value.entities);
});

export const copyDefinitions = distributedStep('DEFINITIONS_COPIED', (processing, { entities }) => {
  const { deletedResources } = processing.state;
  // Skip deleted entities, because a rejected page is resent and may then arrive after later deletions.
  const isDeleted = ({ key, content }: CopiedEntity): boolean =>
    deletedResources.has(content?.type === 'DECISION' ? content.value.decisionRequirementsKey : key);
  create(
    processing,
    entities.filter((entity) => !isDeleted(entity)),
  );
});

export const copyStartEvents = distributedStep('START_EVENTS_COPIED', (processing, { entities }) => {
  const definitionKeys = entities.flatMap(({ content }) =>
    content !== null && 'processDefinitionKey' in content.value ? [content.value.processDefinitionKey] : [],
  );
  // Close any existing start event subscriptions of the copied process versions, to avoid duplicates. This partition may have
  // opened them itself, when a newer version of the process was deleted.
  closeStartEventSubscriptions(processing, [...new Set(definitionKeys)]);
  create(processing, entities);
});

export const finishScaleUp = distributedStep('SCALED_UP');

function distributedStep(
  event: EventIntentOf<'SCALE'>,
  process?: (processing: Processing, value: ScaleValue) => void,
): CommandHandler<'SCALE'> {
  return {
    process(processing, command) {
      const { key, value } = command;
      if (key > processing.state.scaling.value.lastStepKey) {
        process?.(processing, value);
        const { partitionCount } = value;
        const readyPartitionCount = event === 'SCALED_UP' ? partitionCount : value.readyPartitionCount;
        processing.event(
          'SCALE',
          event,
          key,
          VALUE_TYPES.SCALE.value.create({ partitionCount, readyPartitionCount }),
        );
      } else {
        processing.reject('ALREADY_EXISTS', 'This step of adding partitions has been applied before');
      }
      acknowledgeDistribution(processing, command);
    },
  };
}

/** Writes the copied entities with ordinary CREATED events, so that read models and exporters need no special handling. */
function create(processing: Processing, entities: readonly CopiedEntity[]): void {
  for (const { key, content } of entities) {
    if (content === null) continue;
    processing.event(content.type, 'CREATED', key === NO_KEY ? processing.newKey() : key, content.value);
  }
}
