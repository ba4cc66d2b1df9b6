/**
 * The history that is to be imported, in a temporary file. All of it is read before anything is sent, so that the user learns
 * beforehand how much there is, and how much retention would remove at once.
 */
import type { HistoryRetention } from '@grevy/api';
import { retentionByProcess } from '@grevy/api/process-retention';
import {
  HISTORY_ENTRIES,
  isDefinitionEntry,
  keyOfHistoryEntry,
  partitionOfKey,
  VALUE_TYPES,
  variantToObject,
  type HistoryEntry,
  type Key,
} from '@grevy/protocol';
import { SortedSpill } from '../records/sorted-spill.js';

/** The counts of the history to import. A called instance is not counted separately from its root. */
export interface HistoryCounts {
  endedInstances: number;
  runningInstances: number;
  /** Ended instances that began before the oldest record. */
  withoutStart: number;
  /** Ended instances that retention will remove at once. */
  expired: number;
  /**
   * The instances that are omitted because they ended before `sinceMs`. `tooLarge` counts those whose records do not fit into
   * memory.
   */
  endedEarlier: number;
  tooLarge: number;
  entries: number;
}

export interface PlanOptions {
  readonly retention: HistoryRetention['retention'];
  readonly nowMs: number;
  readonly sinceMs?: number | undefined;
}

const DEFINITIONS = 0;

export class HistoryPlan {
  readonly counts: HistoryCounts = {
    endedInstances: 0,
    runningInstances: 0,
    withoutStart: 0,
    expired: 0,
    endedEarlier: 0,
    tooLarge: 0,
    entries: 0,
  };
  /** The entries of the definitions whose files the source has. A reader adds a definition before any entry that uses it. */
  readonly definitions = new Map<Key, HistoryEntry>();
  #retentionOf: ReturnType<typeof retentionByProcess> | undefined;
  readonly #options: PlanOptions;
  readonly #spill = new SortedSpill();
  readonly #partitionIds = new Set<number>();
  readonly #addedDefinitions = new Set<Key>();

  constructor(options: PlanOptions) {
    this.#options = options;
  }

  /** Returns whether something that ended at this time is recent enough to be imported. */
  includes(endedMs: number): boolean {
    return endedMs >= (this.#options.sinceMs ?? 0);
  }

  /**
   * Adds a call hierarchy.
   * @param entries its entries, each after the entries that it belongs to
   */
  addHierarchy(rootKey: Key, entries: readonly HistoryEntry[]): void {
    const { counts } = this;
    const root = entries.flatMap(({ type, value }) =>
      type === 'ELEMENT_INSTANCE' && value.key === rootKey ? [value] : [],
    )[0];
    if (root !== undefined && !this.includes(root.endedMs)) {
      counts.endedEarlier++;
      return;
    }
    if (root === undefined) counts.runningInstances++;
    else counts.endedInstances++;
    if (root?.startedMs === 0) counts.withoutStart++;
    if (root !== undefined && this.#hasExpired(root.value.bpmnProcessId, root.endedMs)) counts.expired++;
    for (const entry of entries) this.add(entry);
  }

  add(entry: HistoryEntry): void {
    for (const [key, substitute] of definitionsOf(entry)) {
      const definition = this.#addedDefinitions.has(key)
        ? undefined
        : (this.definitions.get(key) ?? substitute?.());
      if (definition === undefined) continue;
      this.#addedDefinitions.add(key);
      this.add(definition);
    }
    const list = isDefinitionEntry(entry) ? DEFINITIONS : partitionOfKey(keyOfHistoryEntry(entry));
    this.#partitionIds.add(list);
    this.#spill.add(list, 0, JSON.stringify(variantToObject(HISTORY_ENTRIES, entry)));
    this.counts.entries++;
  }

  /** Yields the lists of entries as JSON: first the definitions, then one list per partition. */
  *lists(): Generator<Iterable<{ readonly text: string }>, void> {
    for (const list of [...this.#partitionIds].sort((one, other) => one - other))
      yield this.#spill.read(list);
  }

  close(): void {
    this.#spill.close();
  }

  #hasExpired(processId: string, endedMs: number): boolean {
    const { retention, nowMs } = this.#options;
    this.#retentionOf ??= retentionByProcess(
      retention?.afterEndMs ?? null,
      retention?.processes.map(({ processDefinitionId, afterEndMs }) => [processDefinitionId, afterEndMs]) ??
        [],
    );
    const afterEndMs = this.#retentionOf(processId);
    return afterEndMs !== null && endedMs < nowMs - afterEndMs;
  }
}

/**
 * Returns the keys of the definitions that a history entry refers to. A process definition's key comes with a function that
 * builds a substitute entry, because the instance needs a definition row even if the BPMN file is missing.
 */
function definitionsOf({
  type,
  value: entry,
}: HistoryEntry): readonly (readonly [Key, (() => HistoryEntry)?])[] {
  if (type === 'USER_TASK') return [[entry.value.formKey]];
  if (type === 'DECISION_EVALUATION') return [[entry.value.decisionRequirementsKey]];
  if (type !== 'ELEMENT_INSTANCE') return [];
  const { processDefinitionKey, bpmnProcessId, version, tenantId } = entry.value;
  const named = {
    processDefinitionKey,
    bpmnProcessId,
    version,
    tenantId,
    resourceName: `${bpmnProcessId}.bpmn`,
  };
  return [
    [
      processDefinitionKey,
      () => ({ type: 'PROCESS', value: { value: VALUE_TYPES.PROCESS.value.create(named) } }),
    ],
  ];
}
