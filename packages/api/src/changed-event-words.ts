/** What a migration says about an event that goes on waiting as before, for the monitor and the command line. */
import type { ChangedEvent } from './grevy/migration.js';

const PROPERTY_NAMES: Readonly<Record<ChangedEvent['property'], string>> = {
  MESSAGE_NAME: 'message',
  CORRELATION_KEY: 'correlation key',
  SIGNAL_NAME: 'signal',
  TIMER: 'timer',
  CONDITION: 'condition',
};

export const CORRELATION_KEY_ADVICE =
  'To use a new correlation key for the same message, start the element again after the migration: move its token to itself.';

export function formatChangedEvent({ elementId, property, kept, target }: ChangedEvent): string {
  return `'${elementId}' keeps the ${PROPERTY_NAMES[property]} '${kept}'; the target has '${target}'.`;
}

/** The engine cannot resubscribe an event of which only the correlation key has changed. */
export function resubscribableIds(events: readonly ChangedEvent[]): readonly string[] {
  const resubscribable = events.filter(({ property }) => property !== 'CORRELATION_KEY');
  return [...new Set(resubscribable.map(({ elementId }) => elementId))];
}
