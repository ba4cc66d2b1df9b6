/** Lists the events of an instance and of its called instances in chronological order, with their dates and users. */
import type { InstanceEvent, InstanceEvents } from '@grevy/api';
import {
  formatScopes,
  eventsPath,
  lacksEarlierEvents,
  type WantedEvents,
  withEarlierEvents,
  formatOmission,
  sentenceOf,
} from '@grevy/api/instance-events';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { toInstance } from '../address.js';
import { State, type StateName } from '../parts/icon.js';
import { Loading } from '../parts/loading.js';
import { Time } from '../parts/time.js';
import { useNames } from '../people/names.js';
import { get } from '../server/request.js';
import { type Concerns, useQuery } from '../server/use-query.js';
import { valueLinesOf } from './event-values.js';
import { formatQueryRejection } from '../format/rejections.js';

const EVENTS_PER_STEP = 200;
/** How many characters of an event's variables are shown while they are collapsed. */
const SUMMARY_LENGTH = 200;

const SIGNS: Partial<Record<InstanceEvent['kind'], StateName>> = {
  INCIDENT_CREATED: 'incident',
  JOB_FAILED: 'incident',
  JOB_TIMED_OUT: 'incident',
  MESSAGE_MISSED: 'incident',
  INSTANCE_COMPLETED: 'done',
  INSTANCE_CANCELED: 'cancelled',
  SUSPENDED: 'suspended',
};

interface EventsProps {
  readonly instanceKey: string;
  readonly concerns: Concerns;
  readonly selected: string | undefined;
}

export function Events({ instanceKey, concerns, selected }: EventsProps) {
  const [limit, setLimit] = useState(EVENTS_PER_STEP);
  const [allSteps, setAllSteps] = useState(false);
  // The current list stays on screen while a longer one loads.
  const shown = useRef<InstanceEvents | undefined>(undefined);
  const { value, rejection } = useQuery(
    `${instanceKey} ${limit} ${allSteps}`,
    (signal) => latestEvents(instanceKey, { limit, allSteps }, signal),
    concerns,
  );
  const events = (shown.current = value ?? shown.current);
  const list = useRef<HTMLDivElement>(null);
  // Users mostly want the latest events, so the list stays scrolled to its end until the user scrolls up.
  const isAtEnd = useRef(true);
  useLayoutEffect(() => {
    if (isAtEnd.current) list.current?.scrollTo(0, list.current.scrollHeight);
  }, [events?.items.at(-1)?.id]);
  return (
    <div
      class="events"
      ref={list}
      role="group"
      aria-label="Events"
      tabIndex={0}
      onScroll={({ currentTarget: { scrollHeight, scrollTop, clientHeight } }) =>
        (isAtEnd.current = scrollHeight - scrollTop - clientHeight < 2)
      }
    >
      {rejection !== undefined && <p class="soft">{formatQueryRejection(rejection)}</p>}
      {events === undefined && rejection === undefined && <Loading />}
      {events !== undefined && (
        <>
          {events.earlierCursor !== null && (
            <button type="button" class="link" onClick={() => setLimit(limit + EVENTS_PER_STEP)}>
              Show earlier events
            </button>
          )}
          <ol>
            {events.items.map((event) => (
              <Event key={event.id} event={event} instanceKey={instanceKey} selected={selected} />
            ))}
          </ol>
          {events.omissions.map((omission) => (
            <p key={omission} class="soft">
              {formatOmission(omission)}
            </p>
          ))}
          <button type="button" class="link" onClick={() => setAllSteps(!allSteps)}>
            {allSteps ? 'Hide' : 'Show'} script tasks and gateways
          </button>
        </>
      )}
    </div>
  );
}

function Event({ event, instanceKey, selected }: Omit<EventsProps, 'concerns'> & { event: InstanceEvent }) {
  const { kind, date, element, processInstanceKey, text } = event;
  const [before, subject, after] = sentenceOf(event, useNames());
  const scopes = formatScopes(event);
  const sign = SIGNS[kind];
  const isOwn = processInstanceKey === instanceKey;
  const elementId = kind.startsWith('INSTANCE_') ? undefined : element?.id;
  const isSelected = isOwn && elementId !== undefined && elementId === selected;
  return (
    <li class={isSelected ? 'on' : undefined}>
      <span class="soft">{date === null ? '–' : <Time date={date} />}</span>
      {sign === undefined ? <span /> : <State name={sign} size={11} label="" />}
      <div>
        <p>
          {before}
          {isOwn && elementId === undefined ? (
            <bdi>{subject}</bdi>
          ) : (
            <a class="link" href={toInstance(processInstanceKey, { element: elementId ?? '' })}>
              {subject}
            </a>
          )}
          {after}
          {scopes !== '' && <span class="soft"> · {scopes}</span>}
        </p>
        {text !== null && <p class={sign === 'incident' ? 'red' : 'soft'}>{text}</p>}
        <Values event={event} />
      </div>
    </li>
  );
}

/** Shows an event's variables on one line, which expands on click to one line for each variable. */
function Values({ event }: { event: InstanceEvent }) {
  const [isOpen, setOpen] = useState(false);
  const lines = valueLinesOf(event);
  if (lines.length === 0) return null;
  return (
    <button type="button" class="event-values mono" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
      {isOpen ? lines.join('\n') : lines.join(', ').slice(0, SUMMARY_LENGTH)}
    </button>
  );
}

async function latestEvents(key: string, wanted: WantedEvents, signal: AbortSignal): Promise<InstanceEvents> {
  const read = (known?: InstanceEvents) => get<InstanceEvents>(eventsPath(key, wanted, known), signal);
  let events = await read();
  while (lacksEarlierEvents(events, wanted)) events = withEarlierEvents(events, await read(events));
  return events;
}
