/** What happened, one row per element, and the slider that shows the instance as it was. */
import type { HistoryEntry } from '@grevy/api';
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

interface HistoryProps {
  readonly rows: readonly HistoryRow[];
  readonly hasMore: boolean;
  readonly timeline: Timeline;
  /** Index of the moment that is shown. */
  readonly at: number;
  readonly isPast: boolean;
  readonly selected: string | undefined;
  readonly idleElementIds: ReadonlySet<string>;
}

export function History({ rows, hasMore, timeline, at, isPast, selected, idleElementIds }: HistoryProps) {
  const [text, setText] = useState('');
  const list = useRef<HTMLDivElement>(null);
  const { moments, offsets, spans } = timeline;
  const last = Math.max(1, moments.length - 1);
  const wanted = text.trim().toLowerCase();
  // Not with every row that comes into sight: there may be 20,000.
  const found = useMemo(
    () =>
      rows.filter(({ entry }) =>
        wanted === ''
          ? !isPassedOver(entry)
          : `${entry.elementName} ${entry.elementId}`.toLowerCase().includes(wanted),
      ),
    [rows, wanted],
  );
  const rowHeight = isNarrow() ? TOUCH_ROW_HEIGHT : ROW_HEIGHT;
  const { first, end } = useVisibleRows(list, found.length, rowHeight);
  const show = (index: number) => showMoment(timeline, index);
  return (
    <section class="history" aria-label="History">
      <div class="lane-head">
        <input
          class="small"
          value={text}
          onInput={({ currentTarget }) => setText(currentTarget.value)}
          placeholder="Find in history"
          aria-label="Find in history"
        />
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
      <div class="lanes" ref={list} tabIndex={0}>
        <div class="lanes-all" style={`height:${found.length * rowHeight}px;--at:${offsets[at] ?? 1}`}>
          <div style={`height:${first * rowHeight}px`} />
          {found.slice(first, end).map((row) => (
            <Lane
              key={row.entry.elementInstanceKey}
              row={row}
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
    </section>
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

/** Gateways and events without a name say nothing once they are over. */
function isPassedOver({ elementName, elementId, type, state }: HistoryEntry): boolean {
  return elementName === elementId && state === 'COMPLETED' && /GATEWAY|EVENT$/.test(type);
}
