/** Collects the running instances that a reader finds, and groups them into the call hierarchies of a bundle. */
import {
  type EntryOf,
  type ImportedElementInstance,
  type InstanceEntry,
  type Key,
  keyToText,
  NO_KEY,
  partitionOfKey,
  USER_TASK_JOB_TYPE,
  userTaskOfHeaders,
} from '@grevy/protocol';
import type { BundleItem, Finding } from '../bundle/bundle-item.js';
import type { DeployedResources } from './deployed-resources.js';
import { finding, type FindingKind } from './findings.js';

export type OwnedEntry = Exclude<InstanceEntry, { type: 'ELEMENT_INSTANCE' }>;

interface ProcessName {
  readonly bpmnProcessId: string;
  readonly tenantId: string;
}

/** An element instance, with all entries that end when it ends. */
export interface RunningElement {
  readonly key: Key;
  readonly processInstanceKey: Key;
  /**
   * The import entry of the element instance itself. It is undefined if only the element's jobs, variables or other entries have
   * been read so far.
   */
  instance: ImportedElementInstance | undefined;
  /**
   * The import entries that belong to this element instance, such as its jobs and variables, by type and key. A token has no key,
   * so the id of its sequence flow is used.
   */
  readonly entries: Map<string, OwnedEntry>;
  /** The elements that a client has asked to activate in this scope, and that are not active yet. */
  requestedElementIds?: string[];
  /** The runtime instructions of a process instance that has not been activated yet. */
  terminateAfterElementIds?: readonly string[];
  /**
   * The position of the command that created the process instance. It is set while a restart may still be activating elements in
   * that command's batch of records.
   */
  restoringBatch?: number;
  /**
   * Set if the element may have been activated by a restart of the process instance. `batch` is the log position of the restart
   * command. That property is removed once later records show that the element has progressed.
   */
  restored?: { batch?: number; position: number; hasChild: boolean };
  /**
   * The possible numbers of listeners that the element has started. It is set while the records read so far do not determine the
   * exact number.
   */
  possibleListenerCounts?: readonly number[];
}

/** A running process instance as plain data, so that an incremental read can save it. */
export interface RunningInstance {
  readonly key: Key;
  readonly elements: Set<RunningElement>;
  readonly findings: Finding[];
  /** The process that one of the instance's records names. It is set only if the instance's start is missing. */
  process?: ProcessName;
  /** The correlation key of the start message whose lock the instance holds. */
  lockedCorrelationKey?: string;
  /** The message subscriptions that the partition of their correlation key has not confirmed yet. */
  openingSubscriptionKeys?: Set<Key>;
}

export class RunningInstances {
  readonly #instances = new Map<Key, RunningInstance>();
  readonly #elements = new Map<Key, RunningElement>();

  get size(): number {
    return this.#instances.size;
  }

  all(): Iterable<RunningInstance> {
    return this.#instances.values();
  }

  restore(instance: RunningInstance): void {
    this.#instances.set(instance.key, instance);
    for (const element of instance.elements) this.#elements.set(element.key, element);
  }

  instance(key: Key): RunningInstance | undefined {
    return this.#instances.get(key);
  }

  element(key: Key): RunningElement | undefined {
    return this.#elements.get(key);
  }

  ensureInstance(key: Key): RunningInstance {
    return this.#instances.getOrInsertComputed(key, () => ({ key, elements: new Set(), findings: [] }));
  }

  ensureElement(key: Key, processInstanceKey: Key): RunningElement {
    const known = this.#elements.get(key);
    if (known !== undefined) return known;
    const element = { key, processInstanceKey, instance: undefined, entries: new Map() };
    this.#elements.set(key, element);
    this.ensureInstance(processInstanceKey).elements.add(element);
    return element;
  }

  /** Removes an element. If it is a process instance, all its elements are removed too. */
  removeElement(key: Key): void {
    for (const element of this.#instances.get(key)?.elements ?? []) this.#elements.delete(element.key);
    this.#instances.delete(key);
    const element = this.#elements.get(key);
    if (element === undefined) return;
    this.#elements.delete(key);
    this.#instances.get(element.processInstanceKey)?.elements.delete(element);
  }

  /**
   * Adds a finding to an instance. Only the first finding of each kind is kept, so that a long history does not fill the memory.
   */
  report(processInstanceKey: Key, kind: FindingKind, reason: string): void {
    const { findings } = this.ensureInstance(processInstanceKey);
    if (!findings.some((known) => known.kind === kind)) findings.push(finding(kind, reason));
  }

  /**
   * Reports that an instance lacks a record.
   * @param missing describes the record, such as `the creation of the job 2251799813685255`
   */
  reportGap(
    { processInstanceKey, bpmnProcessId, tenantId }: ProcessName & { readonly processInstanceKey: Key },
    missing: string,
  ): void {
    this.ensureInstance(processInstanceKey).process = { bpmnProcessId, tenantId };
    this.report(processInstanceKey, 'incomplete', `The records do not have ${missing}.`);
  }

  /** The keys of the definitions that the instances run in. */
  definitionKeys(): Key[] {
    return [...this.#instances.keys()].flatMap((key) => this.#valueOf(key)?.processDefinitionKey ?? []);
  }

  /**
   * Yields the items for the bundle: each call hierarchy of process instances, followed by the correlation key locks that its
   * instances hold.
   * @param inspect returns the reader's own findings about an instance
   */
  *items(
    resources: DeployedResources,
    inspect: (instance: RunningInstance) => readonly Finding[] = () => [],
  ): Generator<BundleItem, void> {
    const hierarchies = Map.groupBy(this.#instances.values(), ({ key }) => this.#rootOf(key));
    for (const [rootKey, instances] of [...hierarchies].sort(([a], [b]) => a - b)) {
      const findings = instances.flatMap((instance) => [
        ...instance.findings,
        ...this.#problemsOf(instance, resources),
        ...inspect(instance),
        ...secretFindings(instance),
        ...this.#suspensionFindings(instance),
      ]);
      const isRejected = findings.some(({ verdict }) => verdict === 'rejected');
      const elements = instances.flatMap((instance) => [...instance.elements]).sort((a, b) => a.key - b.key);
      const { bpmnProcessId, tenantId } =
        this.#valueOf(rootKey) ?? this.#instances.get(rootKey)?.process ?? ownerOf(elements);
      const entries = isRejected ? [] : elements.flatMap(entriesOf);
      yield { kind: 'hierarchy', hierarchy: { rootKey, bpmnProcessId, tenantId, entries, findings } };
      if (!isRejected) for (const instance of instances) yield* this.#startLockOf(instance);
    }
  }

  /**
   * Yields the lock on a correlation key that an instance holds if a message has started it. After a migration, the lock belongs
   * to the instance's new process.
   */
  *#startLockOf({ key, lockedCorrelationKey: correlationKey }: RunningInstance): Generator<BundleItem, void> {
    const bpmnProcessId = this.#valueOf(key)?.bpmnProcessId;
    if (correlationKey === undefined || bpmnProcessId === undefined) return;
    const value = { processInstanceKey: key, bpmnProcessId, correlationKey };
    yield { kind: 'message', entry: { type: 'START_LOCK', value } };
  }

  #valueOf(key: Key): ImportedElementInstance['value'] | undefined {
    return this.#elements.get(key)?.instance?.value;
  }

  /** Returns the key of an instance's root. The loop ends because a caller's key is lower than that of the called instance. */
  #rootOf(key: Key): Key {
    for (let root = key; ;) {
      const parent = this.#valueOf(root)?.parentProcessInstanceKey ?? NO_KEY;
      if (parent >= root || !this.#instances.has(parent)) return root;
      root = parent;
    }
  }

  /**
   * Warns that an instance is suspended. The source does not show what is waiting for its resumption.
   */
  #suspensionFindings({ key }: RunningInstance): readonly Finding[] {
    if ((this.#elements.get(key)?.instance?.suspendedMs ?? 0) === 0) return [];
    const reason = `The process instance ${keyToText(key)} stays suspended. The source does not show which messages, conditions and results of jobs wait for its resumption.`;
    return [finding('suspended-instance', reason)];
  }

  #problemsOf(
    { key, elements, findings }: RunningInstance,
    resources: DeployedResources,
  ): readonly Finding[] {
    if (findings.some(({ verdict }) => verdict === 'rejected')) return [];
    const name = `the process instance ${keyToText(key)}`;
    const value = this.#valueOf(key);
    if (value === undefined) return [finding('incomplete', `The source does not have the start of ${name}.`)];
    const { parentProcessInstanceKey: parentKey, processDefinitionKey, bpmnProcessId, version } = value;
    if (parentKey !== NO_KEY && !this.#instances.has(parentKey))
      return [
        finding('incomplete', `The source does not have ${keyToText(parentKey)}, which has called ${name}.`),
      ];
    if (resources.definition(processDefinitionKey) === undefined) {
      const reason = `The source does not have version ${version} of '${bpmnProcessId}', in which ${name} runs.`;
      return [finding('missing-definition', reason)];
    }
    for (const element of elements) {
      // Variables without an element instance are no sign of missing records. A modification creates them before it activates the
      // element, and the element may be terminated before it is ever activated.
      const orphan = [...element.entries.values()].find(({ type }) => type !== 'VARIABLE');
      if (element.instance !== undefined || orphan === undefined) continue;
      const what = orphan.type.toLowerCase().replaceAll('_', ' ');
      const reason = `The source does not have the element instance ${keyToText(element.key)} of ${name}, but its ${what}.`;
      return [finding('incomplete', reason)];
    }
    return [];
  }
}

export function putEntry(element: RunningElement, entry: OwnedEntry): void {
  const { type, value } = entry;
  const id = 'key' in value ? value.key : 'sequenceFlowId' in value ? value.sequenceFlowId : '';
  element.entries.set(`${type} ${id}`, entry);
}

export function getEntry<Type extends OwnedEntry['type']>(
  element: RunningElement | undefined,
  type: Type,
  id: Key | string,
): EntryOf<Type> | undefined {
  // The cast is safe, because an entry's id begins with its type.
  return element?.entries.get(`${type} ${id}`)?.value as EntryOf<Type> | undefined;
}

export function deleteEntry(
  element: RunningElement | undefined,
  type: OwnedEntry['type'],
  id: Key | string,
): void {
  element?.entries.delete(`${type} ${id}`);
}

export function entriesOfType<Type extends OwnedEntry['type']>(
  element: RunningElement | undefined,
  type: Type,
): EntryOf<Type>[] {
  const entries = [...(element?.entries.values() ?? [])].filter((entry) => entry.type === type);
  return entries.map(({ value }) => value as EntryOf<Type>);
}

export function changeElement(
  element: RunningElement | undefined,
  changes: Partial<ImportedElementInstance>,
): void {
  if (element?.instance !== undefined) element.instance = { ...element.instance, ...changes };
}

/** The key of the deployed form of an open task, and otherwise NO_KEY. */
export function formKeyOf({ type, value }: InstanceEntry): Key {
  if (type === 'USER_TASK') return value.value.formKey;
  if (type !== 'JOB' || value.value.type !== USER_TASK_JOB_TYPE) return NO_KEY;
  // Before Camunda 8.4, the job's form key header may contain arbitrary text from the model instead of a key.
  const { formKey } = userTaskOfHeaders(value.value.customHeaders);
  return partitionOfKey(formKey) > 0 ? formKey : NO_KEY;
}

/**
 * Empty values for the element path fields of an element instance or an incident. The engine derives the real paths from the
 * enclosing scopes.
 */
export const NO_PATHS = {
  elementInstancePath: [],
  processDefinitionPath: [],
  callingElementPath: [],
} as const;

/**
 * Reports local variables that refer to secrets, because a worker would get the reference and not the secret after the import.
 * Camunda 8.10 knows which of these references it has to resolve, but does not export that (spec 36 §7).
 */
function secretFindings({ elements }: RunningInstance): readonly Finding[] {
  for (const element of elements) {
    if (element.key === element.processInstanceKey) continue;
    const variable = entriesOfType(element, 'VARIABLE').find(({ value }) =>
      value.value.includes('camunda.secrets.'),
    );
    if (variable === undefined) continue;
    const name = `'${variable.value.name}' of ${keyToText(element.key)}`;
    return [
      finding(
        'secret-references',
        `The variable ${name} refers to a secret. A worker will get the reference, and not the secret.`,
      ),
    ];
  }
  return [];
}

/** Returns an element's entries in an order that does not depend on the reader. */
function entriesOf({ instance, entries }: RunningElement): InstanceEntry[] {
  if (instance === undefined) return [];
  const owned = [...entries].sort(([a], [b]) => a.length - b.length || (a < b ? -1 : 1));
  return [{ type: 'ELEMENT_INSTANCE', value: instance }, ...owned.map(([, entry]) => entry)];
}

/**
 * Returns the process id and the tenant of an instance whose start is missing from the source. They are taken from the first of
 * its elements or entries that has them, and are empty if none does.
 */
function ownerOf(elements: readonly RunningElement[]): ProcessName {
  for (const { instance, entries } of elements) {
    if (instance !== undefined) return instance.value;
    for (const { value: entry } of entries.values())
      if ('value' in entry && 'bpmnProcessId' in entry.value) return entry.value;
  }
  return { bpmnProcessId: '', tenantId: '' };
}
