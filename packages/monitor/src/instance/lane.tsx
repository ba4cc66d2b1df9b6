/** One row of the durations view: an element instance with a bar from its start to its end. */
import type { HistoryEntry } from '@grevy/api';
import { Component } from 'preact';
import { outcomeOf } from '../format/outcome.js';
import { setQuery } from '../address.js';
import { State, type StateName } from '../parts/icon.js';
import { between, durationText } from '../format/times.js';
import type { HistoryRow } from './history-rows.js';
import type { Span, Timeline } from './timeline.js';

const INDENT = 16;
const MAX_DEPTH = 8;

interface LaneProps {
  readonly row: HistoryRow;
  /** The `loopCounter` of the element instance, if it is a multi-instance item. */
  readonly item: string | undefined;
  /** When the element instance ran, or undefined if the loaded steps do not include it. */
  readonly span: Span | undefined;
  readonly offsets: Timeline['offsets'];
  /** The index of the timeline's point in time that is shown, or undefined for the present. */
  readonly at: number | undefined;
  readonly isSelected: boolean;
  readonly isIdle: boolean;
}

/** A class component, so that `shouldComponentUpdate` can skip re-rendering the unchanged rows while the user scrolls. */
export class Lane extends Component<LaneProps> {
  override shouldComponentUpdate(next: LaneProps): boolean {
    const now = this.props;
    return (Object.keys(next) as (keyof LaneProps)[]).some((name) => next[name] !== now[name]);
  }

  override render({ row, item, span, offsets, at, isSelected, isIdle }: LaneProps) {
    const { entry, depth, waitsAfterKey } = row;
    const known = at !== undefined && span !== undefined ? stateAt(span, at) : stateNow(entry, isIdle);
    const state = known === 'active' && waitsAfterKey !== undefined ? 'wait' : known;
    const barFrom = (moment: number) => {
      const from = offsets[moment] ?? 0;
      const to = span?.to === undefined ? 1 : (offsets[span.to] ?? 1);
      return `margin-left:${from * 100}%;width:max(3px,${(to - from) * 100}%)`;
    };
    const broken =
      span?.to === undefined ? span?.incidents.find(({ to }) => to === undefined)?.from : undefined;
    return (
      <div
        class={`lane l-${state ?? 'later'}${entry.hasChildren ? ' l-group' : ''}${isSelected ? ' on' : ''}`}
        data-row
        tabIndex={-1}
        role="button"
        aria-pressed={isSelected}
        onClick={() => setQuery({ element: isSelected ? '' : entry.elementId })}
      >
        <span class="lane-name" style={`padding-left:${Math.min(depth, MAX_DEPTH) * INDENT}px`}>
          {state === undefined ? <span class="state" /> : <State name={state} size={11} />}
          <span title={entry.elementName}>
            {entry.type === 'AD_HOC_SUB_PROCESS_INNER_INSTANCE' ? 'Activation' : entry.elementName}
            {item !== undefined && ` #${item}`}
          </span>
        </span>
        <span class="track">
          {span !== undefined && <i class="bar" style={barFrom(span.from)} />}
          {broken !== undefined && <i class="bar bad" style={barFrom(broken)} />}
          {span?.failures.map((failure) => (
            <i key={failure} class="fail" style={`--from:${offsets[failure] ?? 0}`} />
          ))}
        </span>
        <span class="num time">
          {entry.startDate !== null &&
            !(at !== undefined && state !== 'done') &&
            // No duration is shown for elements that ended instantly, such as most gateways.
            entry.startDate !== entry.endDate &&
            durationText(between(entry.startDate, entry.endDate))}
        </span>
      </div>
    );
  }
}

function stateNow(entry: HistoryEntry, isIdle: boolean): StateName {
  return outcomeOf(entry) ?? (entry.hasIncident ? 'incident' : isIdle ? 'idle' : 'active');
}

function stateAt({ from, to, incidents }: Span, at: number): StateName | undefined {
  if (from > at) return undefined;
  if (to !== undefined && to <= at) return 'done';
  const isBroken = incidents.some((incident) => incident.from <= at && (incident.to ?? Infinity) > at);
  return isBroken ? 'incident' : 'active';
}
