/** The catch events that would go on waiting for what the old version says, each with the offer to use the new one. */
import type { ChangedEvent } from '@grevy/api';
import {
  CORRELATION_KEY_ADVICE,
  formatChangedEvent,
  resubscribableIds,
} from '@grevy/api/changed-event-words';
import { counted } from '../format/numbers.js';

interface ChangedEventsProps {
  /** Of the dry run, which no longer lists the events that are resubscribed. */
  readonly events: readonly ChangedEvent[];
  readonly resubscribedIds: readonly string[];
  readonly onChange: (resubscribedIds: readonly string[]) => void;
}

export function ChangedEvents({ events, resubscribedIds, onChange }: ChangedEventsProps) {
  const offeredIds = [...resubscribedIds, ...resubscribableIds(events)];
  const ids = [...new Set([...offeredIds, ...events.map(({ elementId }) => elementId)])].sort();
  const toggle = (id: string, isOn: boolean) =>
    onChange(isOn ? [...resubscribedIds, id] : resubscribedIds.filter((each) => each !== id));
  return (
    <>
      {ids.map((id) => (
        <div key={id} class="error-box changed-event" role="group" aria-label={`Changed event ${id}`}>
          {events
            .filter(({ elementId }) => elementId === id)
            .map((event) => (
              <p key={formatChangedEvent(event)}>
                In {counted(event.count, 'instance')}, {formatChangedEvent(event)}
              </p>
            ))}
          {resubscribedIds.includes(id) && (
            <p>
              '{id}' will use the event definition of the target version. A timer restarts at the migration.
            </p>
          )}
          {offeredIds.includes(id) ? (
            <label class="check">
              <input
                type="checkbox"
                checked={resubscribedIds.includes(id)}
                onChange={({ currentTarget }) => toggle(id, currentTarget.checked)}
              />
              Use the target’s definition
            </label>
          ) : (
            <p class="soft">{CORRELATION_KEY_ADVICE}</p>
          )}
        </div>
      ))}
    </>
  );
}
