/**
 * Parses the processes and decisions in a recorded log as a deployment would. The user may supply model files for the definitions
 * that the log lacks.
 */
import type { ExecutableProcess } from '@grevy/bpmn';
import { readEachResource, type DeployedResource, type ReadFile } from '@grevy/engine/deployment';
import {
  counterOfKey,
  makeKey,
  MAX_KEY_COUNTER,
  VALUE_TYPES,
  type AnyRecord,
  type Key,
  type ValueOf,
} from '@grevy/protocol';
import { BoundedMap } from '@grevy/runtime';
import { xmlText } from '@grevy/xml';
import { MAX_SHADOW_MODELS } from '../../limits.js';
import { NotRepeatable } from './outcome.js';
import {
  clusterVariablesIn,
  volatileElementsOf,
  volatilitiesOf,
  type VolatileElement,
  type Volatility,
} from './volatile-elements.js';

export interface ModelFile {
  readonly name: string;
  readonly content: Uint8Array;
}

export interface ShadowProcess {
  readonly value: ValueOf<'PROCESS'>;
  readonly model: ExecutableProcess;
  readonly clusterVariableNames: readonly string[];
  volatileElements(decisionReads: readonly Volatility[]): ReadonlyMap<string, VolatileElement>;
}

export interface ShadowDecisions {
  readonly resource: Extract<DeployedResource, { kind: 'dmn' }>;
  readonly deploymentKey: Key;
  readonly clusterVariableNames: readonly string[];
  readonly reads: readonly Volatility[];
}

/** The definitions that one batch has created. */
interface Deployment {
  highestKey: Key;
}

/** The given files count as one deployment, which is later than all others. */
const FILE_DEPLOYMENT: Deployment = { highestKey: makeKey(1, MAX_KEY_COUNTER - 1) };

export class RecordedDefinitions {
  /** The IDs of the definitions that the records lack, and for which a file supplied by the user was used instead. */
  readonly replacedIds = new Set<string>();
  readonly #files = new Map<Key, ModelFile & { readonly deployment: Deployment }>();
  readonly #givenFiles = new Map<string, ModelFile>();
  readonly #formIds = new Map<Key, string>();
  readonly #processes = new BoundedMap<string, ShadowProcess | NotRepeatable>(MAX_SHADOW_MODELS);
  readonly #decisions = new BoundedMap<Key, ShadowDecisions | NotRepeatable>(MAX_SHADOW_MODELS);
  #latest = { batch: '', deployment: FILE_DEPLOYMENT };

  /**
   * Reads the model files that the user has supplied for the replay.
   * @throws NotRepeatable if Grevy rejects one of the files
   */
  constructor(givenFiles: readonly ModelFile[]) {
    for (const file of givenFiles) {
      const resource = accepted(read(file, false), file);
      if (resource.kind === 'dmn') this.#givenFiles.set(`dmn ${resource.model.id}`, file);
      if (resource.kind === 'bpmn')
        for (const { id } of resource.processes) this.#givenFiles.set(`bpmn ${id}`, file);
    }
  }

  /** Adds the definition that an event creates, and ignores other events. */
  add(event: AnyRecord): void {
    if (event.intent !== 'CREATED') return;
    if (event.valueType === 'FORM') this.#formIds.set(event.value.formKey, event.value.formId);
    if (event.valueType === 'DECISION') this.#deploymentOf(event, event.value.decisionKey);
    if (event.valueType !== 'PROCESS' && event.valueType !== 'DECISION_REQUIREMENTS') return;
    const key =
      event.valueType === 'PROCESS' ? event.value.processDefinitionKey : event.value.decisionRequirementsKey;
    const { resourceName: name, resource: content } = event.value;
    if (this.#files.has(key) || content.length === 0) return;
    this.#files.set(key, { name, content, deployment: this.#deploymentOf(event, key) });
  }

  formId(formKey: Key): string | undefined {
    return this.#formIds.get(formKey);
  }

  /**
   * Returns the parsed process definition of an instance.
   * @throws NotRepeatable if the definition is unknown or rejected
   */
  process(instance: ValueOf<'PROCESS_INSTANCE'>, runsUserTasksAsJobs: boolean): ShadowProcess {
    const { processDefinitionKey, bpmnProcessId, version, tenantId } = instance;
    return cached(this.#processes, `${processDefinitionKey} ${runsUserTasksAsJobs}`, () => {
      const file = this.#fileOf(processDefinitionKey, 'bpmn', bpmnProcessId, version);
      const resource = accepted(read(file, runsUserTasksAsJobs), file);
      const model =
        resource.kind === 'bpmn' ? resource.processes.find(({ id }) => id === bpmnProcessId) : undefined;
      if (resource.kind !== 'bpmn' || model === undefined) {
        throw new NotRepeatable(`The file '${file.name}' has no executable process '${bpmnProcessId}'.`);
      }
      const value = VALUE_TYPES.PROCESS.value.create({
        ...{ processDefinitionKey, bpmnProcessId, version, tenantId, runsUserTasksAsJobs },
        resourceName: file.name,
        resource: file.content,
        semanticsLevel: resource.semantics.requiredLevel,
        keepsZeroSeconds: resource.computesTimes,
        versionTag: model.versionTag,
        deploymentKey: keyOf(file.deployment),
      });
      const found = new Map<string, ReadonlyMap<string, VolatileElement>>();
      const isElement = (id: string): boolean => id === model.id || model.elementsById.has(id);
      const volatileElements = (reads: readonly Volatility[]) => {
        const elements = found.get(reads.join()) ?? volatileElementsOf(file.content, isElement, reads);
        found.set(reads.join(), elements);
        return elements;
      };
      return { value, model, volatileElements, clusterVariableNames: clusterVariablesIn(textOf(file)) };
    });
  }

  /**
   * Returns the parsed decision requirements of an evaluation.
   * @throws NotRepeatable if the decisions are unknown or rejected
   */
  decisions({
    decisionRequirementsKey: key,
    decisionRequirementsId: id,
    decisionVersion,
  }: ValueOf<'DECISION_EVALUATION'>): ShadowDecisions {
    return cached(this.#decisions, key, () => {
      const file = this.#fileOf(key, 'dmn', id, decisionVersion);
      const resource = accepted(read(file, false), file);
      if (resource.kind !== 'dmn') throw new NotRepeatable(`The file '${file.name}' has no decisions.`);
      return {
        resource,
        deploymentKey: keyOf(file.deployment),
        reads: volatilitiesOf(textOf(file)),
        clusterVariableNames: clusterVariablesIn(textOf(file)),
      };
    });
  }

  xmlOf(processDefinitionKey: Key, bpmnProcessId: string): string {
    const file = this.#files.get(processDefinitionKey) ?? this.#givenFiles.get(`bpmn ${bpmnProcessId}`);
    return file === undefined ? '' : textOf(file);
  }

  #fileOf(
    key: Key,
    kind: 'bpmn' | 'dmn',
    id: string,
    version: number,
  ): ModelFile & { readonly deployment: Deployment } {
    const recorded = this.#files.get(key);
    if (recorded !== undefined) return recorded;
    const given = this.#givenFiles.get(`${kind} ${id}`);
    if (given === undefined) {
      throw new NotRepeatable(
        `The records do not have the deployment of '${id}', version ${version}. Name its file with --models.`,
      );
    }
    this.replacedIds.add(id);
    return { ...given, deployment: FILE_DEPLOYMENT };
  }

  /**
   * Returns a definition's deployment. Records of 8.3 have no deployment key, so definitions from the same batch count as one
   * deployment.
   */
  #deploymentOf({ partitionId, sourceRecordPosition }: AnyRecord, key: Key): Deployment {
    const batch = `${partitionId} ${sourceRecordPosition}`;
    if (batch !== this.#latest.batch) this.#latest = { batch, deployment: { highestKey: key } };
    const { deployment } = this.#latest;
    if (key > deployment.highestKey) deployment.highestKey = key;
    return deployment;
  }
}

/**
 * Returns a key for a recorded deployment that is just above the keys of its definitions. It must be higher, because the engine
 * resolves a `deployment` binding only to definitions with lower keys.
 */
function keyOf({ highestKey }: Deployment): Key {
  return makeKey(1, counterOfKey(highestKey) + 1);
}

function read({ name, content }: ModelFile, runsUserTasksAsJobs: boolean): ReadFile | undefined {
  const runtime = { nowMs: Date.now(), zone: 'UTC', random: Math.random };
  const options = {
    evaluation: { runtime, runsUserTasksAsJobs, isStored: true },
    allowsStraightThroughLoops: true,
  };
  return readEachResource([{ resourceName: name, resource: content }], options)[0];
}

/**
 * Returns the parsed resource, or throws if a deployment would reject the file. A reference to another file of the same
 * deployment is not an error here, because each file is parsed alone.
 */
function accepted(file: ReadFile | undefined, { name }: ModelFile): DeployedResource {
  if (file?.resource !== undefined) return file.resource;
  const problems = file?.rejection?.problems.map(({ elementId, message }) =>
    elementId === undefined ? message : `${elementId}: ${message}`,
  );
  throw new NotRepeatable(`Grevy rejects '${name}': ${problems?.slice(0, 3).join('; ')}`);
}

function textOf({ content }: ModelFile): string {
  return xmlText(content);
}

function cached<K, T>(cache: Map<K, T | NotRepeatable>, key: K, make: () => T): T {
  const known = cache.get(key);
  if (known instanceof NotRepeatable) throw known;
  if (known !== undefined) return known;
  try {
    const made = make();
    cache.set(key, made);
    return made;
  } catch (error) {
    if (error instanceof NotRepeatable) cache.set(key, error);
    throw error;
  }
}
