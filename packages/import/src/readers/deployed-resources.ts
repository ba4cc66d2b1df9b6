/** The definitions, decisions, forms and scripts that a source has, and the highest version of each id. */
import {
  computesTimes,
  type ExecutableProcess,
  type FlowNode,
  readDeployedBpmn,
  type ReferenceKind,
} from '@grevy/bpmn';
import { keyOfResource } from '@grevy/engine';
import {
  type EntryOf,
  type Key,
  keyToText,
  IMPORT_PARTITION_ID,
  partitionOfKey,
  NO_BYTES,
  RESOURCE_ENTRIES,
  type ResourceEntry,
  type ValueOf,
} from '@grevy/protocol';
import type { BundleItem, Finding } from '../bundle/bundle-item.js';
import { finding } from './findings.js';

type DeletedVersion = EntryOf<'DELETED_VERSION'>;
export type DeployedEntry = Exclude<ResourceEntry, { type: 'DELETED_VERSION' }>;

/** A version of a process, a decision, a form or a script. */
export interface ResourceVersion {
  readonly kind: ReferenceKind;
  readonly id: string;
  readonly tenantId: string;
  readonly key: Key;
  /** The key of the version's file. For a decision, this is the key of its requirements graph; otherwise it equals `key`. */
  readonly fileKey: Key;
  readonly version: number;
  readonly versionTag: string;
  readonly deploymentKey: Key;
}

/**
 * A version that a deployment or an instance refers to. `resourceName` and `checksum` are empty unless a deployment has provided
 * them.
 */
export interface NamedVersion extends ResourceVersion {
  readonly resourceName: string;
  readonly checksum: Uint8Array;
}

/** The deployed resources. The class has no methods, because an incremental read saves and loads only its fields. */
export class ResourceData {
  readonly entries = new Map<Key, DeployedEntry>();
  readonly decisions = new Map<Key, ValueOf<'DECISION'>>();
  readonly startTimers = new Map<Key, EntryOf<'TIMER'>>();
  readonly highestVersions = new Map<string, DeletedVersion>();
  /** Definitions whose deletion waits for their instances. */
  readonly deleting = new Set<Key>();
  /** The resource versions that the source's records refer to, but whose files have not been found. */
  readonly named = new Map<Key, NamedVersion>();
  /** The files that `--models` has added, and that no checksum of the source confirms. */
  readonly unverified = new Set<Key>();
}

export class DeployedResources {
  /** The parsed models by key. The value is undefined for a file that Grevy cannot parse; the bundle check reports why. */
  readonly #models = new Map<Key, ExecutableProcess | undefined>();

  constructor(readonly data = new ResourceData()) {}

  /** Adds a process definition. Its checksum is dropped, because not every source has it and the import computes it anyway. */
  addProcess(value: ValueOf<'PROCESS'>, createdMs = 0): void {
    this.#add(value.processDefinitionKey, {
      type: 'PROCESS',
      value: RESOURCE_ENTRIES.PROCESS.create({ value: { ...value, checksum: NO_BYTES }, createdMs }),
    });
  }

  addDecisionRequirements(value: ValueOf<'DECISION_REQUIREMENTS'>, createdMs = 0): void {
    this.#add(value.decisionRequirementsKey, {
      type: 'DECISION_REQUIREMENTS',
      // Set `keepsZeroSeconds` as if the file were being deployed now. That flag decides whether time values are stored with
      // `:00` seconds.
      value: {
        value: { ...value, keepsZeroSeconds: computesTimes(value.resource) },
        createdMs,
        decisions: [],
      },
    });
  }

  addForm(value: ValueOf<'FORM'>, createdMs = 0): void {
    this.#add(value.formKey, { type: 'FORM', value: { value, createdMs } });
  }

  addResource(value: ValueOf<'RESOURCE'>, createdMs = 0): void {
    this.#add(value.resourceKey, { type: 'RESOURCE', value: { value, createdMs } });
  }

  addEntry(entry: DeployedEntry): void {
    this.#add(keyOfResource(entry), entry);
    if (entry.type === 'DECISION_REQUIREMENTS')
      for (const decision of entry.value.decisions) this.data.decisions.set(decision.decisionKey, decision);
  }

  name(version: ResourceVersion, file?: Pick<NamedVersion, 'resourceName' | 'checksum'>): void {
    const { entries, named } = this.data;
    if (entries.has(version.fileKey) || (named.has(version.key) && file === undefined)) return;
    named.set(version.key, {
      ...version,
      resourceName: file?.resourceName ?? '',
      checksum: file?.checksum ?? NO_BYTES,
    });
  }

  delete(key: Key): void {
    this.data.entries.delete(key);
    this.data.deleting.delete(key);
    this.#models.delete(key);
  }

  /** Records the highest version of an id. The next deployment continues from that number, even if the version was deleted. */
  noteVersion(version: DeletedVersion): void {
    const id = idOf(version);
    const known = this.data.highestVersions.get(id);
    if (known === undefined || known.version < version.version) this.data.highestVersions.set(id, version);
  }

  definition(key: Key): ValueOf<'PROCESS'> | undefined {
    const entry = this.data.entries.get(key);
    return entry?.type === 'PROCESS' ? entry.value.value : undefined;
  }

  model(key: Key): ExecutableProcess | undefined {
    if (this.#models.has(key)) return this.#models.get(key);
    const definition = this.definition(key);
    if (definition === undefined) return undefined;
    const read = readDeployedBpmn({ name: definition.resourceName, bytes: definition.resource });
    const model = read.ok ? read.processes.find(({ id }) => id === definition.bpmnProcessId) : undefined;
    this.#models.set(key, model);
    return model;
  }

  /**
   * Finds the model element of an element instance. The type decides between a multi-instance body and its activity, which share
   * an id.
   */
  element(value: ValueOf<'PROCESS_INSTANCE'>): ExecutableProcess | FlowNode | undefined {
    const model = this.model(value.processDefinitionKey);
    if (value.bpmnElementType === 'PROCESS') return model;
    const element = model?.elementsById.get(value.elementId);
    if (element?.elementType === 'SEQUENCE_FLOW') return undefined;
    const isInner =
      element?.elementType === 'MULTI_INSTANCE_BODY' && value.bpmnElementType !== 'MULTI_INSTANCE_BODY';
    return isInner ? element.innerActivity : element;
  }

  /**
   * Yields the resources as bundle items, and returns the findings about them.
   * @param usedKeys the definitions that have running instances
   */
  *items(usedKeys: ReadonlySet<Key>): Generator<BundleItem, readonly Finding[]> {
    const findings: Finding[] = [];
    const deletedVersions = new Map(this.data.highestVersions);
    const decisions = Map.groupBy(this.data.decisions.values(), (each) => each.decisionRequirementsKey);
    // Only the start timers from one partition are kept. After a version is deleted, every partition has a copy of the previous
    // version's timers, and each imported copy would start an instance (spec 14 §5).
    const ownTimers = [...this.data.startTimers.values()].filter(
      ({ key }) => partitionOfKey(key) === IMPORT_PARTITION_ID,
    );
    const timers = Map.groupBy(ownTimers, (each) => each.value.processDefinitionKey);
    const kept = [...this.data.entries]
      .filter(([key]) => !this.data.deleting.has(key) || usedKeys.has(key))
      .sort(([a], [b]) => a - b);
    const latestKeys = new Map(
      kept.flatMap(([key, entry]) =>
        [versionOf(entry) ?? []].flat().map((each) => [idOf(each), key] as const),
      ),
    );
    for (const [key, entry] of kept) {
      const version = versionOf(entry);
      if (this.data.deleting.has(key)) {
        const name = `Version ${version?.version} of '${version?.id}' (${keyToText(key)})`;
        findings.push(
          finding(
            'deleted-definition',
            `${name} is being deleted, and still has instances. It is imported as an ordinary version, and can be started again.`,
          ),
        );
      }
      if (version !== undefined && deletedVersions.get(idOf(version))?.version === version.version)
        deletedVersions.delete(idOf(version));
      if (entry.type === 'PROCESS') {
        // Only the latest version has active start events, even if the source is deleting that version.
        const isLatest = version !== undefined && latestKeys.get(idOf(version)) === key;
        const value = { ...entry.value, startTimers: isLatest ? (timers.get(key) ?? []) : [] };
        yield { kind: 'resource', entry: { ...entry, value } };
      } else if (entry.type === 'DECISION_REQUIREMENTS') {
        const value = { ...entry.value, decisions: decisions.get(key) ?? [] };
        decisions.delete(key);
        yield { kind: 'resource', entry: { ...entry, value } };
      } else {
        yield { kind: 'resource', entry };
      }
    }
    for (const value of deletedVersions.values())
      yield { kind: 'resource', entry: { type: 'DELETED_VERSION', value } };
    for (const { decisionId, version } of [...decisions.values()].flat()) {
      const reason = `The source has version ${version} of the decision '${decisionId}', but not its file.`;
      findings.push(finding('missing-resource', reason));
    }
    return findings;
  }

  /**
   * Adds a resource, unless it is already known. Duplicates occur because every partition of the source has a copy. An unverified
   * file from the user is the exception: the source's copy replaces it.
   */
  #add(key: Key, entry: DeployedEntry): void {
    if (this.data.entries.has(key) && !this.data.unverified.delete(key)) return;
    this.#models.delete(key);
    this.data.entries.set(key, entry);
    const version = versionOf(entry);
    if (version !== undefined) this.noteVersion(version);
  }
}

/**
 * Returns the ID and version number of a deployed resource, so that later deployments do not reuse the number. Returns undefined
 * for decisions, whose version numbers are reused after a deletion.
 */
function versionOf({ type, value: { value } }: DeployedEntry): DeletedVersion | undefined {
  if (type === 'DECISION_REQUIREMENTS' || !('version' in value)) return undefined;
  const id =
    'bpmnProcessId' in value ? value.bpmnProcessId : 'formId' in value ? value.formId : value.resourceId;
  return { resourceType: type, id, tenantId: value.tenantId, version: value.version };
}

function idOf({ resourceType, tenantId, id }: DeletedVersion): string {
  return JSON.stringify([resourceType, tenantId, id]);
}
