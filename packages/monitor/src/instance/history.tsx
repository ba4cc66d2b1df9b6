/** Shows the history of an instance as events or as one bar for each element, with the slider that shows an earlier state. */
import type { HistoryEntry } from '@grevy/api';
import { containsWords } from '@grevy/api/search';
import type { ComponentChildren } from 'preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import { setQuery } from '../address.js';
import { Icon } from '../parts/icon.js';
import { isNarrow } from '../parts/narrow.js';
import { useVisibleRows } from '../parts/visible-rows.js';
import { timeText } from '../format/times.js';
import type { HistoryRow } from './history-rows.js';
import { Lane } from './lane.js';
import type { Span, Timeline } from './timeline.js';

const ROW_HEIGHT = 25;
const TOUCH_ROW_HEIGHT = 36;

interface DurationsProps {
  readonly rows: readonly HistoryRow[];
  readonly hasMore: boolean;
  readonly timeline: Timeline;
  /** The index in `timeline.moments` of the point in time that is shown. */
  readonly at: number;
  readonly isPast: boolean;
  readonly selected: string | undefined;
  readonly idleElementIds: ReadonlySet<string>;
  /** The `loopCounter` of each multi-instance item, keyed by element instance key. */
  readonly itemNumbers: ReadonlyMap<string, string>;
}

export function History({ events, ...props }: DurationsProps & { readonly events: ComponentChildren }) {
  const { timeline, at, isPast } = props;
  const [hasDurations, setDurations] = useState(false);
  const { moments } = timeline;
  const last = Math.max(1, moments.length - 1);
  const show = (index: number) => showMoment(timeline, index);
  return (
    <section class="history" aria-label="History">
      <div class="lane-head">
        <div class="history-views">
          <button type="button" class="link" aria-pressed={!hasDurations} onClick={() => setDurations(false)}>
            Events
          </button>
          <button type="button" class="link" aria-pressed={hasDurations} onClick={() => setDurations(true)}>
            Durations
          </button>
        </div>
        <div class="slider">
          <button
            type="button"
            class="ghost square"
            aria-label="Earlier"
            disabled={at <= 0}
            onClick={() => show(at - 1)}
          >
            <Icon name="left" size={11} />
          </button>
          <input
            type="range"
            min="0"
            max={last}
            value={at}
            onInput={({ currentTarget }) => show(Number(currentTarget.value))}
            aria-label="Show the instance as it was"
            aria-valuetext={moments[at]?.text ?? 'now'}
          />
          <button
            type="button"
            class="ghost square"
            aria-label="Later"
            disabled={!isPast}
            onClick={() => show(at + 1)}
          >
            <Icon name="right" size={11} />
          </button>
        </div>
        <span class="num at">{isPast ? timeText(moments[at]?.date ?? '') : 'now'}</span>
      </div>
      {hasDurations ? <Durations {...props} /> : events}
    </section>
  );
}

function Durations({
  rows,
  hasMore,
  timeline,
  at,
  isPast,
  selected,
  idleElementIds,
  itemNumbers,
}: DurationsProps) {
  const [text, setText] = useState('');
  const list = useRef<HTMLDivElement>(null);
  const { offsets, spans } = timeline;
  const wanted = text.trim();
  // The filtered rows are memoized, because scrolling re-renders the list and there may be 20,000 rows.
  const found = useMemo(() => {
    const hasWords = containsWords(wanted);
    return rows.filter(({ entry }) =>
      wanted === '' ? !isPassedOver(entry) : hasWords(`${entry.elementName} ${entry.elementId}`),
    );
  }, [rows, wanted]);
  const rowHeight = isNarrow() ? TOUCH_ROW_HEIGHT : ROW_HEIGHT;
  const { first, end } = useVisibleRows(list, found.length, rowHeight);
  return (
    <>
      <input
        class="small lane-find"
        value={text}
        onInput={({ currentTarget }) => setText(currentTarget.value)}
        placeholder="Find in history"
        aria-label="Find in history"
      />
      <div class="lanes" ref={list} tabIndex={0}>
        <div class="lanes-all" style={`height:${found.length * rowHeight}px;--at:${offsets[at] ?? 1}`}>
          <div style={`height:${first * rowHeight}px`} />
          {found.slice(first, end).map((row) => (
            <Lane
              key={row.entry.elementInstanceKey}
              row={row}
              item={itemNumbers.get(row.entry.elementInstanceKey)}
              span={spanOf(row, spans)}
              offsets={offsets}
              at={isPast ? at : undefined}
              isSelected={selected === row.entry.elementId}
              isIdle={idleElementIds.has(row.entry.elementId)}
            />
          ))}
          <div class={`shown-time${isPast ? ' past' : ''}`} />
        </div>
        {found.length === 0 && wanted !== '' && <p class="nothing">No element matches ‘{text.trim()}’.</p>}
        {hasMore && <p class="nothing">The history is too long to show in full.</p>}
      </div>
    </>
  );
}

function spanOf({ entry, waitsAfterKey }: HistoryRow, spans: Timeline['spans']): Span | undefined {
  if (waitsAfterKey === undefined) return spans.get(entry.elementInstanceKey);
  const from = spans.get(waitsAfterKey)?.to;
  return from === undefined ? undefined : { from, to: undefined, incidents: [], failures: [] };
}

export function showMoment({ moments }: Timeline, index: number): void {
  const moment = index >= moments.length - 1 ? undefined : moments[Math.max(0, index)];
  setQuery({ at: moment === undefined ? '' : String(moment.position) });
}

/**
 * Whether the list hides this entry by default. Completed gateways and events without a name are hidden, because they add no
 * information.
 */
function isPassedOver({ elementName, elementId, type, state }: HistoryEntry): boolean {
  return elementName === elementId && state === 'COMPLETED' && /GATEWAY|EVENT$/.test(type);
}
