/** Projects the CORRELATED events of message subscriptions. Each event becomes one row. */
import { makeKey } from '@grevy/protocol';
import type { ProjectedEvent } from '../../projection/projected-event.js';
import type { Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';
import { keyOrNull } from '../../projection/tables.js';

export type CorrelationEvents = 'PROCESS_MESSAGE_SUBSCRIPTION' | 'MESSAGE_START_EVENT_SUBSCRIPTION';

export function projectCorrelations(tables: Tables): Projector<CorrelationEvents> {
  return {
    PROCESS_MESSAGE_SUBSCRIPTION: (event) => {
      if (event.intent !== 'CORRELATED') return;
      const { elementInstanceKey: elementInstance, elementId } = event.value;
      const definition = tables.messageSubscriptions.find(event.key)?.definition ?? 0;
      addCorrelation(tables, event, { definition, elementInstance, elementId });
    },
    MESSAGE_START_EVENT_SUBSCRIPTION: (event) => {
      if (event.intent !== 'CORRELATED') return;
      const { processDefinitionKey: definition, startEventId: elementId } = event.value;
      addCorrelation(tables, event, { definition, elementInstance: null, elementId });
    },
  };
}

interface CorrelationPlace {
  readonly definition: number;
  readonly elementInstance: number | null;
  readonly elementId: string;
}

function addCorrelation(
  tables: Tables,
  event: ProjectedEvent<'PROCESS_MESSAGE_SUBSCRIPTION'> | ProjectedEvent<'MESSAGE_START_EVENT_SUBSCRIPTION'>,
  place: CorrelationPlace,
): void {
  const { value } = event;
  tables.statements.add(
    `INSERT OR REPLACE INTO correlations
     (key, subscription, message, instance, elementInstance, definition, elementId, messageName, correlationKey, correlatedMs)
     VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
    // A correlation has no key of its own, so the row's key is built from the record's position, which is unique in the
    // partition.
    makeKey(event.partitionId, event.position),
    event.key,
    value.messageKey,
    keyOrNull(value.processInstanceKey),
    place.elementInstance,
    place.definition,
    place.elementId,
    value.messageName,
    value.correlationKey,
    event.timestamp,
  );
}
