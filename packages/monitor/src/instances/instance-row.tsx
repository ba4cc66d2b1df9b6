/**
 * The row of one process instance in a list. It shows the instance's display name, its current element, and what it waits for.
 */
import type { JobType, ListedProblem, ListedInstance, ProcessInstance, WaitState } from '@grevy/api';
import { OUTCOME_WORDS, outcomeOf } from '../format/outcome.js';
import { toInstance } from '../address.js';
import { State } from '../parts/icon.js';
import { Key } from '../parts/key.js';
import { Time } from '../parts/time.js';
import { messageOf } from '../format/reasons.js';
import { between, durationText } from '../format/times.js';
import { useNames } from '../people/names.js';
import { ValueCells, type ValueColumns } from './value-columns.js';

interface InstanceRowProps {
  readonly instance: ListedInstance;
  /** The wait state of the instance; undefined until it is known, and null if there is none. */
  readonly place: WaitState | null | undefined;
  /** The row's `aria-rowindex`, which counts from 1 and includes the header row. */
  readonly number: number;
  readonly jobTypes: readonly JobType[] | undefined;
  readonly problems: readonly ListedProblem[] | undefined;
  readonly showsProcess: boolean;
  /** Whether the time column shows the end date instead of the start date. */
  readonly showsEnd: boolean;
  /** Whether the key has a column of its own, because the first column shows case names. */
  readonly showsKey: boolean;
  readonly columns: ValueColumns;
  readonly isChosen: boolean;
  readonly onToggle: (key: string) => void;
}

export function InstanceRow({
  instance,
  place,
  number,
  jobTypes,
  problems,
  showsProcess,
  showsEnd,
  showsKey,
  columns,
  isChosen,
  onToggle,
}: InstanceRowProps) {
  const { processInstanceKey: key, caseName } = instance;
  const to = toInstance(key);
  const names = useNames();
  const words =
    place === null || place === undefined
      ? undefined
      : messageOf(place, {
          jobTypes,
          problems,
          process: instance,
          names,
          nameOf: (id) => id,
          sourcesOf: (ids) => ids,
          now: Date.now(),
        });
  const outcome = outcomeOf(instance);
  const took =
    outcome === 'unknown' ? '' : ` after ${durationText(between(instance.startDate, instance.endDate))}`;
  const why =
    outcome === undefined ? (words?.short ?? '') : (instance.outcome ?? OUTCOME_WORDS[outcome]) + took;
  const sign =
    outcome ??
    (instance.state === 'SUSPENDED'
      ? 'suspended'
      : instance.hasIncident
        ? 'incident'
        : (words?.state ?? 'active'));
  return (
    <tr data-row tabIndex={-1} data-open={to} class={isChosen ? 'on' : ''} aria-rowindex={number}>
      <td class="tick">
        <input
          type="checkbox"
          aria-label={`Select ${caseName ?? key}`}
          checked={isChosen}
          onChange={() => onToggle(key)}
        />
      </td>
      <td class="c-case" title={caseName ?? undefined}>
        <State name={sign} size={11} />
        <a href={to}>{caseName === null ? <Key value={key} /> : <bdi>{caseName}</bdi>}</a>
      </td>
      <ValueCells columns={columns} instanceKey={key} />
      {showsProcess && <td class="c-process">{processNameOf(instance)}</td>}
      <td class="num c-version" title={instance.processDefinitionVersionTag ?? undefined}>
        v{instance.processDefinitionVersion}
      </td>
      <td class="num c-time">
        <Time date={(showsEnd ? instance.endDate : null) ?? instance.startDate} />
      </td>
      <td class="c-at">{place?.elementName}</td>
      <td class="reason" title={why}>
        {why}
      </td>
      {showsKey && (
        <td class="c-key">
          <Key value={key} />
        </td>
      )}
    </tr>
  );
}

export function processNameOf({ processDefinitionName, processDefinitionId }: ProcessInstance): string {
  return processDefinitionName ?? processDefinitionId;
}
