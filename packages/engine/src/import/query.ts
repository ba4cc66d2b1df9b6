/** IMPORT_QUERY QUERY: the progress of an import, and page by page the state of a partition that is on hold (spec 37 §6). */
import {
  ALL_ENTRIES,
  asItems,
  isKey,
  makeKey,
  NO_KEY,
  partitionImportStatus,
  VALUE_TYPES,
  type ImportEntry,
  type ImportQueryValue,
  type Key,
  type MessageEntry,
  type PartitionImportStatus,
  type ResourceEntry,
  type StoredHierarchy,
} from '@grevy/protocol';
import type { Processing } from '../kernel/processing.js';
import { IMPORT_PAGE_BATCH_SHARE, IMPORT_PAGE_ITEMS } from '../limits.js';
import type { ElementInstance } from '../state/element-instance.js';
import type { EngineState } from '../state/engine-state.js';
import { splitTenantScoped } from '../state/process-definition.js';
import { readHierarchy } from './read-hierarchy.js';
import { UNTOUCHED_TABLES } from './table-rules.js';

type Partition = Pick<Processing, 'state' | 'environment'>;
type Page = Partial<ImportQueryValue>;

/** The status of the log, which the engine's caller supplies because the engine cannot see the log. */
export interface LogStatus {
  readonly position: number;
  /** Whether no command waits on the log, and the other partitions have processed all that was sent to them. */
  readonly isIdle: boolean;
}

export function queryImport(partition: Partition, query: ImportQueryValue, log: LogStatus): ImportQueryValue {
  const { state, environment } = partition;
  const budget = new PageBudget(environment.limits.maxBatchBytes * IMPORT_PAGE_BATCH_SHARE);
  const { section } = query;
  const page =
    section === 'STATUS' || section === 'HOLD' || !state.imports.isOnHold
      ? {}
      : PAGES[section](state, query, budget);
  const status = { ...statusOf(partition, log), tenantIds: section === 'STATUS' ? tenantIdsOf(state) : [] };
  return VALUE_TYPES.IMPORT_QUERY.value.create({ section, status, ...page });
}

function tenantIdsOf({
  processVersions,
  decisionVersions,
  formVersions,
  resourceVersions,
}: EngineState): string[] {
  const names = [processVersions, decisionVersions, formVersions, resourceVersions].flatMap((table) => [
    ...table.keys(),
  ]);
  return [...new Set(names.map((name) => splitTenantScoped(name).tenantId))];
}

function statusOf({ state, environment }: Partition, { position, isIdle }: LogStatus): PartitionImportStatus {
  return partitionImportStatus.create({
    ...state.imports.status,
    isEmpty: state.tables.areEmptyExcept(UNTOUCHED_TABLES),
    isAtRest: isIdle && state.pendingDistributions.size === 0,
    position,
    highestKey: makeKey(environment.partitionId, state.keys.counter),
    unfinishedBatchOperations: state.batchOperations.table.size,
    routingPartitionCount: environment.partitionCount,
    enforcesUniqueBusinessIds: environment.enforcesUniqueBusinessIds === true,
    runsUserTasksAsJobs: environment.runsUserTasksAsJobs === true,
    allowsStraightThroughLoops: environment.allowsStraightThroughLoops === true,
    maxBatchBytes: environment.limits.maxBatchBytes,
  });
}

/** Limits the bytes of a page. The first entry is always accepted, however large it is. */
class PageBudget {
  #freeBytes: number;
  #isEmpty = true;

  constructor(bytes: number) {
    this.#freeBytes = bytes;
  }

  take({ type, value }: ImportEntry): boolean {
    this.#freeBytes -= ALL_ENTRIES[type].measureSize(value);
    const fits = this.#isEmpty || this.#freeBytes >= 0;
    this.#isEmpty = false;
    return fits;
  }
}

const PAGES = { RESOURCES: resourcePage, INSTANCES: instancePage, MESSAGES: messagePage };

/** Returns a page of resources. The cursor's offset is the number of entries that have been read. */
function resourcePage(state: EngineState, { cursorOffset }: ImportQueryValue, budget: PageBudget): Page {
  const { processDefinitions, decisionRequirements, forms, resources } = state;
  const keys = [processDefinitions, decisionRequirements, forms, resources].flatMap((table) =>
    [...table.keys()].filter(isKey),
  );
  const all = [...keys.sort((one, other) => one - other), ...deletedVersionsOf(state)];
  const entries: ResourceEntry[] = [];
  for (const each of all.slice(cursorOffset)) {
    const entry = typeof each === 'number' ? resourceOf(state, each) : each;
    if (!budget.take(entry)) break;
    entries.push(entry);
  }
  const end = cursorOffset + entries.length;
  return { resources: asItems(entries), cursorOffset: end, hasMore: end < all.length };
}

function resourceOf(state: EngineState, key: Key): ResourceEntry {
  const process = state.processDefinitions.get(key);
  if (process !== undefined) {
    const startTimers = [...state.timers.ofOwner(key)].map((timer) => ({ ...timer, createdMs: 0 }));
    return {
      type: 'PROCESS',
      value: { createdMs: 0, value: process.value, startTimers, keepsSemantics: true },
    };
  }
  const graph = state.decisionRequirements.get(key);
  if (graph !== undefined) {
    const decisions = state.decisionsOf(key).map(({ value }) => value);
    return { type: 'DECISION_REQUIREMENTS', value: { createdMs: 0, value: graph.value, decisions } };
  }
  const form = state.forms.get(key);
  if (form !== undefined) return { type: 'FORM', value: { createdMs: 0, value: form.value } };
  return { type: 'RESOURCE', value: { createdMs: 0, value: state.resources.getOrThrow(key).value } };
}

function deletedVersionsOf(state: EngineState): ResourceEntry[] {
  const sources = [
    ['PROCESS', state.processVersions, state.processDefinitions],
    ['FORM', state.formVersions, state.forms],
    ['RESOURCE', state.resourceVersions, state.resources],
  ] as const;
  return sources.flatMap(([resourceType, versionsById, table]) =>
    [...versionsById.entries()].flatMap(([name, versions]): ResourceEntry[] => {
      const version = 'highestVersion' in versions ? versions.highestVersion : versions.latestVersion;
      if (table.get(versions.latestKey)?.value.version === version) return [];
      return [{ type: 'DELETED_VERSION', value: { resourceType, ...splitTenantScoped(name), version } }];
    }),
  );
}

/**
 * Returns a page of hierarchies. The cursor holds the root key of the next hierarchy, and how many of its entries have been read.
 */
function instancePage(
  state: EngineState,
  { cursorKey, cursorOffset, rootKeys }: ImportQueryValue,
  budget: PageBudget,
): Page {
  const keys =
    rootKeys.length === 0
      ? state.elementInstances.keysAfter(cursorKey - 1)
      : [...new Set(rootKeys)].filter((key) => key >= cursorKey).sort((one, other) => one - other);
  const hierarchies: StoredHierarchy[] = [];
  for (const key of keys) {
    const root = state.elementInstances.get(key);
    if (root === undefined || !isRoot(state, root)) continue;
    if (hierarchies.length === IMPORT_PAGE_ITEMS) return { hierarchies, cursorKey: root.key, hasMore: true };

    const { entries, findings } = readHierarchy(state, root);
    const start = key === cursorKey ? cursorOffset : 0;
    const unfitting = entries.findIndex((entry, index) => index >= start && !budget.take(entry));
    const isComplete = unfitting < 0;
    // If the call hierarchy does not fit into the rest of this page, it starts the next page. It is split only if it exceeds a
    // whole page.
    if (!isComplete && hierarchies.length > 0) return { hierarchies, cursorKey: root.key, hasMore: true };
    hierarchies.push({
      rootKey: root.key,
      bpmnProcessId: root.value.bpmnProcessId,
      tenantId: root.value.tenantId,
      entries: asItems(entries.slice(start, isComplete ? undefined : unfitting)),
      findings: start === 0 ? findings.all : [],
      isComplete,
    });
    if (!isComplete) return { hierarchies, cursorKey: root.key, cursorOffset: unfitting, hasMore: true };
  }
  return { hierarchies };
}

/**
 * Whether an element instance is the root of a hierarchy. An instance whose caller is missing counts too, so that validation
 * reports it.
 */
function isRoot(state: EngineState, { value }: ElementInstance): boolean {
  return value.bpmnElementType === 'PROCESS' && !state.elementInstances.has(value.parentElementInstanceKey);
}

/**
 * Returns a page of buffered messages, followed by the correlation key locks of message start events. `cursorKey` is the last key
 * that was read. `cursorOffset` is 0 while messages are read, and 1 while locks are read.
 */
function messagePage(
  state: EngineState,
  { cursorKey, cursorOffset }: ImportQueryValue,
  budget: PageBudget,
): Page {
  const { locks } = state.messageStartEventSubscriptions;
  const entries: MessageEntry[] = [];
  let cursor = { cursorKey, cursorOffset };
  const take = (entry: MessageEntry, key: Key, offset: number): boolean => {
    if (!budget.take(entry)) return false;
    entries.push(entry);
    cursor = { cursorKey: key, cursorOffset: offset };
    return true;
  };
  const unfinished = (): Page => ({ messages: asItems(entries), ...cursor, hasMore: true });

  for (const key of cursorOffset === 0 ? state.messages.table.keysAfter(cursorKey) : []) {
    const stored = state.messages.table.getOrThrow(key);
    const createdMs = Math.max(0, stored.value.deadline - stored.value.timeToLive);
    if (isKey(key) && !take({ type: 'BUFFERED_MESSAGE', value: { key, createdMs, ...stored } }, key, 0))
      return unfinished();
  }
  for (const key of locks.keysAfter(cursorOffset === 0 ? NO_KEY : cursorKey)) {
    const value = locks.getOrThrow(key);
    if (!state.bannedInstances.has(key) && !take({ type: 'START_LOCK', value }, value.processInstanceKey, 1))
      return unfinished();
  }
  return { messages: asItems(entries) };
}
