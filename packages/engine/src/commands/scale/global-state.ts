/**
 * Reads the state that all partitions share, such as definitions, from partition 1, in order to copy it to newly added partitions
 * (ADR 165).
 */
import {
  estimateRecordSize,
  isKey,
  NO_KEY,
  VALUE_TYPES,
  type CopiedEntity,
  type CopiedValue,
  type Key,
  type ScaleValue,
} from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { COPY_PAGE_BATCH_SHARE, COPY_PAGE_KEYS } from '../../limits.js';
import type { EngineState } from '../../state/engine-state.js';
import type { TableWithScope } from '../../state/table-scopes.js';

export type CopyPass = 'COPY_DEFINITIONS' | 'COPY_START_EVENTS';

type Page = Pick<ScaleValue, 'entities' | 'lastKey'>;

/** A table of partition 1 whose entities are copied to a newly added partition. */
interface CopiedTable {
  keys(): Iterable<number>;
  /** Returns the entities to copy for a key, or an empty list if the table does not have the key. */
  entitiesOf(key: Key): readonly CopiedEntity[];
}

/**
 * Returns the small part of the shared state, such as the clock and the global listeners, that a new partition gets with the
 * command ANNOUNCE. The rest is copied in pages.
 */
export function announcedState(state: EngineState, key: Key): Partial<ScaleValue> {
  const { purgedId: purgeId, purgedKey: purgeKey } = state.purges.value;
  const { key: clockKey, isPinned: isClockPinned, valueMs: clockMs } = state.clock.value;
  // Only the global listeners that were created through the API are copied. Each partition reads the others from its own broker's
  // settings.
  const entities = state.globalListeners.all
    .filter(({ source }) => source === 'API')
    .map((value): CopiedEntity => ({ key, content: { type: 'GLOBAL_LISTENER', value } }));
  const lowestKeyCounter = state.lowestKey.counterOfAddedPartitions;
  return { purgeId, purgeKey, clockKey, isClockPinned, clockMs, lowestKeyCounter, entities };
}

/**
 * Returns the next page of entities to copy to a new partition. Their keys lie between `afterKey` and `endKey`, in ascending
 * order. On the final page, `lastKey` equals `endKey`.
 */
export function nextPage(
  { state, environment }: Processing,
  pass: CopyPass,
  afterKey: Key,
  endKey: Key,
): Page {
  const tables = pass === 'COPY_DEFINITIONS' ? Object.values(definitionTables(state)) : [startEvents(state)];
  const keys = keysBefore(endKey, state, tables);
  const first = keys.findIndex((key) => key > afterKey);
  const entities: CopiedEntity[] = [];
  let freeBytes = environment.limits.maxBatchBytes * COPY_PAGE_BATCH_SHARE;
  let lastKey = afterKey;
  for (const key of first < 0 ? [] : keys.slice(first, first + COPY_PAGE_KEYS)) {
    const ofKey = tables.flatMap((table) => table.entitiesOf(key));
    freeBytes -= ofKey.reduce((bytes, entity) => bytes + bytesOf(entity), 0);
    if (freeBytes < 0 && entities.length > 0) break;
    entities.push(...ofKey);
    lastKey = key;
  }
  return { entities, lastKey: lastKey < (keys.at(-1) ?? NO_KEY) ? lastKey : endKey };
}

function definitionTables(state: EngineState): Record<TableWithScope<'copied'>, CopiedTable> {
  const { clusterVariables } = state;
  const activeProcesses = {
    keys: () => state.processDefinitions.keys(),
    get: (key: Key) => state.activeProcess(key),
  };
  return {
    'process-definitions': copied(activeProcesses, ({ value }) => ({ type: 'PROCESS', value })),
    'decision-requirements': copied(state.decisionRequirements, ({ value }) => ({
      type: 'DECISION_REQUIREMENTS',
      value,
    })),
    decisions: copied(state.decisions, ({ value }) => ({ type: 'DECISION', value })),
    forms: copied(state.forms, ({ value }) => ({ type: 'FORM', value })),
    resources: copied(state.resources, ({ value }) => ({ type: 'RESOURCE', value })),
    'cluster-variables': copied(clusterVariables.table, (value) => ({ type: 'CLUSTER_VARIABLE', value })),
    'job-policies': copied(state.jobPolicies.table, (value) => ({ type: 'JOB_POLICY', value })),
    'group-names': copied(state.groupNames.table, (group, key) => ({
      type: 'GROUP_NAMES',
      value: VALUE_TYPES.GROUP_NAMES.value.create({ groups: [{ ...group, key, isDeleted: false }] }),
    })),
  };
}

function copied<Row>(
  table: { keys(): Iterable<number>; get(key: number): Row | undefined },
  contentOf: (row: Row, key: Key) => CopiedValue,
): CopiedTable {
  return {
    keys: () => table.keys(),
    entitiesOf(key) {
      const row = table.get(key);
      return row === undefined ? [] : [{ key, content: contentOf(row, key) }];
    },
  };
}

/**
 * Lists the start event subscriptions of each definition, for copying to a new partition. That partition cannot derive them from
 * the model, because a message or signal name may come from a cluster variable that has changed since.
 */
function startEvents(state: EngineState): CopiedTable {
  return {
    keys: () => state.processDefinitions.keys(),
    entitiesOf: (key) =>
      [
        ...state.messageStartEventSubscriptions
          .ofDefinition(key)
          .map(({ value }): CopiedValue => ({ type: 'MESSAGE_START_EVENT_SUBSCRIPTION', value })),
        ...state.signalSubscriptions
          .ofSubscriber(key)
          .map(({ value }): CopiedValue => ({ type: 'SIGNAL_SUBSCRIPTION', value })),
        ...state.conditionalSubscriptions
          .ofSubscriber(key)
          .map(({ value }): CopiedValue => ({ type: 'CONDITIONAL_SUBSCRIPTION', value })),
      ].map((content) => ({ key: NO_KEY, content })),
  };
}

/**
 * Caches the sorted keys of the entities that are being copied to a new partition. Entities that are created later cannot be
 * missing from it: only keys below `endKey` are copied, and new keys are higher. It may still list deleted entities.
 */
const KEYS_OF_PASS = new WeakMap<EngineState, { readonly endKey: Key; readonly keys: readonly Key[] }>();

function keysBefore(endKey: Key, state: EngineState, tables: readonly CopiedTable[]): readonly Key[] {
  const known = KEYS_OF_PASS.get(state);
  if (known?.endKey === endKey) return known.keys;
  const all = tables.flatMap((table) => [...table.keys()].filter(isKey));
  const keys = all.filter((key) => key < endKey).sort((one, other) => one - other);
  KEYS_OF_PASS.set(state, { endKey, keys });
  return keys;
}

function bytesOf({ content }: CopiedEntity): number {
  if (content === null) return 0;
  return estimateRecordSize({ valueType: content.type, value: content.value, rejectionReason: '' });
}
