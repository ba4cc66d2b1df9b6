/** Finds one process instance and its called instances in a file of records. */
import {
  EventRouter,
  isInstanceStart,
  keyToText,
  type AnyRecord,
  type Key,
  type RecordOf,
} from '@grevy/protocol';
import type { ScenarioResource } from '../scenario/scenario-engine.js';
import { eventsOfDownload, isDownload } from './downloaded-records.js';
import { batchesOf, kindOf, neededForReplay } from './replayer/recorded-batches.js';
import { RecordedDefinitions } from './replayer/recorded-definitions.js';
import type { Recording } from './replayer/recording.js';
import { SourceFacts } from './replayer/source-facts.js';
import { UsedDefinitions } from './replayer/used-definitions.js';

/** The file does not contain the requested instance, or contains several and none was chosen. */
export class UnknownInstance extends Error {
  override readonly name = 'UnknownInstance';
}

/** The maximum number of instances that an error lists. The newest are listed. */
const MAX_LISTED_INSTANCES = 20;

/**
 * Returns the record that activates the root of the chosen instance.
 * @throws UnknownInstance
 */
export function chosenStart(
  records: readonly AnyRecord[],
  key: string | undefined,
): RecordOf<'PROCESS_INSTANCE'> {
  const rootOf = new Map<Key, RecordOf<'PROCESS_INSTANCE'>>();
  for (const start of records.filter(isInstanceStart)) {
    const { parentProcessInstanceKey: parentKey } = start.value;
    const root = parentKey < 0 ? start : rootOf.get(parentKey);
    if (root !== undefined && keyToText(start.key) === key) return root;
    if (root !== undefined) rootOf.set(start.key, root);
  }
  const roots = [...new Set(rootOf.values())];
  const [first] = roots;
  if (first === undefined)
    throw new UnknownInstance('These records tell of no process instance from its start.');
  if (key === undefined && roots.length === 1) return first;
  throw new UnknownInstance(
    [
      key === undefined
        ? 'The file has several instances. Name one:'
        : `The file has no instance ${key}. It has:`,
      ...roots
        .slice(-MAX_LISTED_INSTANCES)
        .map((root) => `  ${keyToText(root.key)}  ${root.value.bpmnProcessId}`),
    ].join('\n'),
  );
}

/**
 * Collects the events and definitions that the replay of one instance needs.
 * @param records the records of the instance's partition
 * @param givenFiles files that replace the recorded definitions
 * @throws NotRepeatable if a definition is unknown or rejected
 */
export function recordingOf(
  records: readonly AnyRecord[],
  start: RecordOf<'PROCESS_INSTANCE'>,
  givenFiles: readonly ScenarioResource[] | undefined,
): Recording {
  const definitions = new RecordedDefinitions(givenFiles ?? []);
  const facts = new SourceFacts();
  const events: AnyRecord[] = [];
  const keep = (event: AnyRecord): AnyRecord | undefined => {
    if (givenFiles === undefined) definitions.add(event);
    facts.add(event);
    return givenFiles !== undefined && event.valueType === 'DECISION_EVALUATION'
      ? undefined
      : neededForReplay(event);
  };
  const router = new EventRouter({ keep, includes: () => true }, (rootKey, event) => {
    if (rootKey === start.key) events.push(event);
  });
  for (const record of isDownload(records) ? eventsOfDownload(records) : records) router.add(record);
  events.sort((one, other) => one.position - other.position);
  return {
    start,
    events,
    batches: batchesOf(events),
    definitions: new UsedDefinitions(events, definitions),
    facts,
  };
}

/** Returns the record of the message, signal, conditional evaluation or timer that has started an instance. */
export function triggerOf(records: readonly AnyRecord[], start: AnyRecord): AnyRecord | undefined {
  const trigger = records.find((record) => {
    const { valueType, value } = record;
    if (valueType === 'CONDITIONAL_EVALUATION')
      return value.startedProcessInstances.some(({ processInstanceKey }) => processInstanceKey === start.key);
    if (
      valueType === 'MESSAGE_START_EVENT_SUBSCRIPTION' ||
      (valueType === 'TIMER' && value.elementInstanceKey < 0)
    )
      return value.processInstanceKey === start.key;
    return (
      kindOf(record) === 'SIGNAL BROADCASTED' &&
      record.sourceRecordPosition === start.sourceRecordPosition &&
      record.sourceRecordPosition > 0
    );
  });
  return trigger?.valueType === 'TIMER'
    ? records.find((record) => record.key === trigger.key && kindOf(record) === 'TIMER CREATED')
    : trigger;
}
