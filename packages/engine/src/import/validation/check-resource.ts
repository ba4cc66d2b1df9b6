/** Validates a resource with the reader of deployments, and completes it as a deployment would (spec 37 §3, rule 5). */
import { type ReadBpmnOptions, readDeployedBpmn, SEMANTICS_LEVELS } from '@grevy/bpmn';
import {
  IMPORT_PARTITION_ID,
  NO_KEY,
  type EntryOf,
  type Key,
  type ResourceEntry,
  type ValueOf,
} from '@grevy/protocol';
import { clusterVariablesOf } from '../../behaviours/variables/camunda-variable.js';
import { semanticsOf } from '../../commands/deployment/deploy-processes.js';
import type {
  BpmnResource,
  DeployedResource,
  DmnResource,
} from '../../commands/deployment/deployed-resource.js';
import { readEachResource, type ReadFile } from '../../commands/deployment/read-resources.js';
import { keepsZeroSeconds } from '../../commands/deployment/zero-seconds.js';
import type { Processing } from '../../kernel/processing.js';
import { MAX_KEPT_CHARACTERS } from '../../limits.js';
import type { EngineState } from '../../state/engine-state.js';
import { tenantScoped } from '../../state/process-definition.js';
import { Findings, type FindingKind } from '../findings.js';
import { areDates, isTenantId, keyViolation } from './source-values.js';

type FileEntry = Exclude<ResourceEntry, { readonly type: 'DELETED_VERSION' }>;

/** The error that stops the validation of a resource at the first problem that is found. */
class ResourceViolation extends Error {
  constructor(
    readonly kind: FindingKind,
    problem: string,
  ) {
    super(problem);
  }
}

export function keyOfResource({ type, value }: ResourceEntry): Key {
  switch (type) {
    case 'PROCESS':
      return value.value.processDefinitionKey;
    case 'DECISION_REQUIREMENTS':
      return value.value.decisionRequirementsKey;
    case 'FORM':
      return value.value.formKey;
    case 'RESOURCE':
      return value.value.resourceKey;
    case 'DELETED_VERSION':
      return NO_KEY;
  }
}

/**
 * Validates a resource that is being imported. Returns its entry with the fields filled in that a deployment would compute, such
 * as the checksum. If the resource is invalid, it returns the findings instead.
 */
export function checkResource(processing: Processing, entry: ResourceEntry): ResourceEntry | Findings {
  try {
    if (entry.type !== 'DELETED_VERSION') return completedFile(processing, entry);
    demand(
      isTenantId(entry.value.tenantId) && entry.value.version >= 1,
      'has an invalid tenant id or version',
    );
    return entry;
  } catch (error) {
    if (!(error instanceof ResourceViolation)) throw error;
    const findings = new Findings();
    const name = entry.type === 'DELETED_VERSION' ? entry.value.id : entry.value.value.resourceName;
    findings.add(
      error.kind,
      `The resource '${name.slice(0, MAX_KEPT_CHARACTERS)}' with key`,
      keyOfResource(entry),
      error.message,
    );
    return findings;
  }
}

function demand(isMet: boolean, problem: string, kind: FindingKind = 'inconsistent-entry'): asserts isMet {
  if (!isMet) throw new ResourceViolation(kind, problem);
}

function completedFile(processing: Processing, entry: FileEntry): FileEntry {
  const { state } = processing;
  const { value } = entry.value;
  checkKey(state, keyOfResource(entry), 'deploymentKey' in value ? value.deploymentKey : NO_KEY);
  const version = 'version' in value ? value.version : value.decisionRequirementsVersion;
  demand(isTenantId(value.tenantId) && version >= 1, 'has an invalid tenant id or version');
  const file = readFile(processing, entry);
  const { checksum } = file;
  const otherFile = 'is not the file that its entry describes';

  switch (entry.type) {
    case 'PROCESS':
      demand(file.kind === 'bpmn', otherFile);
      return { type: entry.type, value: completedProcess(state, entry.value, file) };
    case 'DECISION_REQUIREMENTS':
      demand(file.kind === 'dmn' && file.model.id === entry.value.value.decisionRequirementsId, otherFile);
      checkDecisions(state, entry.value, file);
      return { type: entry.type, value: { ...entry.value, value: { ...entry.value.value, checksum } } };
    case 'FORM':
      demand(file.kind === 'form' && file.id === entry.value.value.formId, otherFile);
      return { type: entry.type, value: { ...entry.value, value: { ...entry.value.value, checksum } } };
    case 'RESOURCE':
      demand(file.kind === 'resource' && file.id === entry.value.value.resourceId, otherFile);
      return { type: entry.type, value: { ...entry.value, value: { ...entry.value.value, checksum } } };
  }
}

/**
 * Checks that a resource's key and deployment key belong to partition 1, and that the resource's key is unused. Partitions that
 * are added later rely on that, because they copy the resources from partition 1 in key order (ADR 165).
 */
function checkKey(state: EngineState, key: Key, deploymentKey: Key): void {
  for (const each of deploymentKey === NO_KEY ? [key] : [key, deploymentKey]) {
    const violation = keyViolation(state, each, IMPORT_PARTITION_ID);
    demand(violation === undefined, violation ?? '', 'invalid-key');
  }
  const { processDefinitions, decisionRequirements, decisions, forms, resources, elementInstances } = state;
  const tables = [processDefinitions, decisionRequirements, decisions, forms, resources, elementInstances];
  demand(!tables.some((table) => table.has(key)), 'has a key that is already in use', 'key-taken');
}

function readFile({ state, environment, feelRuntime }: Processing, entry: FileEntry): DeployedResource {
  const { resourceName, resource, tenantId } = entry.value.value;
  const kept = entry.type === 'PROCESS' && entry.value.keepsSemantics ? entry.value.value : undefined;
  const runsUserTasksAsJobs = kept === undefined ? environment.runsUserTasksAsJobs : kept.runsUserTasksAsJobs;
  const readWith = (known: Pick<ReadBpmnOptions, 'variables'>): ReadFile | undefined =>
    readEachResource([{ resourceName, resource }], {
      evaluation: {
        ...known,
        runtime: feelRuntime,
        hasStartTimers: true,
        isStored: true,
        runsUserTasksAsJobs,
      },
      allowsStraightThroughLoops: environment.allowsStraightThroughLoops === true,
    })[0];
  const read = readWith({ variables: clusterVariablesOf(state, tenantId) });
  // If the file could be read, a rejection can only concern references with the binding `deployment`, and is ignored. Such
  // references never resolve here, because the file is read without the other files of its deployment.
  if (read?.resource !== undefined) return read.resource;
  const problem = read?.rejection?.block.trim();
  // To find out why the file is invalid, it is read again without evaluating expressions that use cluster variables. If that
  // succeeds, the cause is a missing cluster variable.
  throw readWith({})?.resource === undefined
    ? new ResourceViolation('rejected-model', `cannot be deployed: ${problem}`)
    : new ResourceViolation(
        'missing-cluster-variable',
        `has a start event whose name reads a cluster variable that is missing or no string: ${problem}`,
      );
}

function completedProcess(
  state: EngineState,
  entry: EntryOf<'PROCESS'>,
  file: BpmnResource,
): EntryOf<'PROCESS'> {
  const value = {
    ...entry.value,
    checksum: file.checksum,
    ...(entry.keepsSemantics ? {} : { ...semanticsOf(file), keepsZeroSeconds: keepsZeroSeconds(file) }),
  };
  const {
    semanticsLevel,
    runsUserTasksAsJobs,
    resourceName: name,
    resource: bytes,
    processDefinitionKey,
    tenantId,
  } = value;
  const isKnownLevel = Object.values<number>(SEMANTICS_LEVELS).includes(semanticsLevel);
  demand(
    isKnownLevel,
    `has the semantics level ${semanticsLevel}, which this version does not know`,
    'rejected-model',
  );
  const read = entry.keepsSemantics
    ? readDeployedBpmn({ name, bytes }, semanticsLevel, runsUserTasksAsJobs)
    : file;
  const process =
    'processes' in read ? read.processes.find(({ id }) => id === value.bpmnProcessId) : undefined;
  demand(process !== undefined, `has no executable process '${value.bpmnProcessId}'`, 'rejected-model');

  const { older, newer } = neighboursOf(state, value);
  const isInOrder = (older?.version ?? 0) < value.version && value.version < (newer?.version ?? Infinity);
  demand(isInOrder, 'has a version that is not in the order of the keys of its process');
  demand(
    newer === undefined || entry.startTimers.length === 0,
    'has start timers, but is not the latest version',
  );

  const keys = new Set<Key>();
  for (const { key, value: timer } of entry.startTimers) {
    const isFree =
      keyViolation(state, key, IMPORT_PARTITION_ID) === undefined &&
      !state.timers.table.has(key) &&
      !keys.has(key);
    demand(isFree, 'has a start timer whose key is invalid or already in use', 'invalid-key');
    keys.add(key);
    const isOwn =
      timer.elementInstanceKey === NO_KEY &&
      timer.processDefinitionKey === processDefinitionKey &&
      timer.tenantId === tenantId &&
      process.startEvents.some(({ id, eventType }) => id === timer.targetElementId && eventType === 'TIMER');
    demand(isOwn && areDates(timer.dueDate), `has an invalid start timer for '${timer.targetElementId}'`);
  }
  return { ...entry, value };
}

/** Returns the versions of the same process with the next lower and the next higher key. */
function neighboursOf(
  state: EngineState,
  { tenantId, bpmnProcessId, processDefinitionKey }: ValueOf<'PROCESS'>,
) {
  const keys = state.processVersions.get(tenantScoped(tenantId, bpmnProcessId))?.keys ?? [];
  const olderIndex = keys.findLastIndex((key) => key < processDefinitionKey);
  const at = (index: number) => state.processDefinitions.get(keys[index] ?? NO_KEY)?.value;
  return { older: at(olderIndex), newer: at(olderIndex + 1) };
}

function checkDecisions(
  state: EngineState,
  { value, decisions }: EntryOf<'DECISION_REQUIREMENTS'>,
  { model }: DmnResource,
): void {
  const unlisted = new Set(model.decisions.map(({ id }) => id));
  const keys = new Set([value.decisionRequirementsKey]);
  for (const decision of decisions) {
    const { decisionKey, decisionId } = decision;
    checkKey(state, decisionKey, decision.deploymentKey);
    demand(!keys.has(decisionKey), 'has two decisions with one key', 'key-taken');
    keys.add(decisionKey);
    const isOwn =
      decision.decisionRequirementsKey === value.decisionRequirementsKey &&
      decision.tenantId === value.tenantId;
    demand(
      isOwn && decision.version >= 1 && unlisted.delete(decisionId),
      `cannot have this entry of the decision '${decisionId}'`,
    );
  }
  demand(unlisted.size === 0, `lacks the entries of the decisions ${[...unlisted].join(', ')}`);
}
