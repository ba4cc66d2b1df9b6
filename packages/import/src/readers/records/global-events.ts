/** Folds the events of resources, identity data, cluster variables, global listeners and batch operations. */
import { inRunningOrder } from '@grevy/engine';
import {
  entityOfValue,
  type IdentityValueType,
  idOfEntity,
  type Key,
  partiesOf,
  partitionOfKey,
} from '@grevy/protocol';
import { versionOfValue } from '../../completeness/deployed-versions.js';
import type { EventOf, FoldedState } from './folded-state.js';

/** The partition that processes the commands for global data, which it then distributes to all partitions. */
export const FIRST_PARTITION_ID = 1;

interface ResourceEvent {
  readonly intent: 'CREATED' | 'DELETING' | 'DELETED';
  readonly partitionId: number;
}

/**
 * Folds the creation or deletion of a resource.
 * @param add stores the resource; it is called only for CREATED
 */
export function foldResource(
  { resources, global }: FoldedState,
  event: ResourceEvent,
  key: Key,
  add: () => void,
): void {
  const partitions = global.partitionsOfResources.get(key) ?? new Set();
  if (event.intent === 'CREATED') {
    global.partitionsOfResources.set(key, partitions.add(event.partitionId));
    return add();
  }
  if (event.intent === 'DELETED') partitions.delete(event.partitionId);
  if (partitions.size === 0) {
    global.partitionsOfResources.delete(key);
    resources.delete(key);
  }
  // The deleted resource's key is remembered, because the records of other partitions, which are read later, may still mention
  // it.
  resources.data.deleting.add(key);
}

/**
 * Records the names and checksums of a deployment's files. They are available even if the exporter omits the records with the
 * content.
 */
export function foldDeployment({ resources }: FoldedState, { intent, value }: EventOf<'DEPLOYMENT'>): void {
  if (intent !== 'CREATED') return;
  for (const file of [...value.processesMetadata, ...value.formMetadata, ...value.resourceMetadata])
    resources.name(versionOfValue(file), file);
  for (const decision of value.decisionsMetadata.map(versionOfValue))
    resources.name(
      decision,
      value.decisionRequirementsMetadata.find((each) => each.decisionRequirementsKey === decision.fileKey),
    );
}

export function foldProcess(state: FoldedState, event: EventOf<'PROCESS'>): void {
  const { bpmnProcessId: id, tenantId, version, processDefinitionKey } = event.value;
  state.resources.noteVersion({ resourceType: 'PROCESS', id, tenantId, version });
  foldResource(state, event, processDefinitionKey, () =>
    state.resources.addProcess(event.value, event.timestamp),
  );
}

export function foldDecision(
  { resources }: FoldedState,
  { intent, value, partitionId }: EventOf<'DECISION'>,
): void {
  if (partitionId !== FIRST_PARTITION_ID) return;
  resources.name(versionOfValue(value));
  if (intent === 'CREATED') resources.data.decisions.set(value.decisionKey, value);
  else resources.data.decisions.delete(value.decisionKey);
}

export function foldIdentity(
  { global: { identities } }: FoldedState,
  event: EventOf<IdentityValueType>,
): void {
  if (event.partitionId !== FIRST_PARTITION_ID) return;
  const entity = entityOfValue(event.value);
  const id = idOfEntity(entity);
  if (event.intent !== 'DELETED' && event.intent !== 'ENTITY_REMOVED') {
    identities.set(id, entity);
    return;
  }
  identities.delete(id);
  if (entity.type === 'MEMBERSHIP' || entity.type === 'AUTHORIZATION') return;
  // Memberships and authorizations are deleted too, so that a new entity with the same id does not inherit them.
  for (const [otherId, other] of identities) if (partiesOf(other).includes(id)) identities.delete(otherId);
}

export function foldClusterVariable(
  { global }: FoldedState,
  { intent, value, partitionId }: EventOf<'CLUSTER_VARIABLE'>,
): void {
  if (partitionId !== FIRST_PARTITION_ID) return;
  const id = JSON.stringify([value.scope, value.scope === 'TENANT' ? value.tenantId : '', value.name]);
  if (intent === 'DELETED') global.clusterVariables.delete(id);
  else global.clusterVariables.set(id, value);
}

export function foldGlobalListener(
  { global }: FoldedState,
  { intent, value, partitionId }: EventOf<'GLOBAL_LISTENER'>,
): void {
  const others = global.globalListeners.get(partitionId)?.filter(({ id }) => id !== value.id) ?? [];
  global.globalListeners.set(partitionId, intent === 'DELETED' ? others : inRunningOrder([...others, value]));
}

/**
 * Folds a batch of configured listeners. They replace all previously configured listeners, and any API listener with the same id.
 */
export function foldConfiguredListeners(
  { global }: FoldedState,
  { value, partitionId }: EventOf<'GLOBAL_LISTENER_BATCH'>,
): void {
  const ids = new Set(value.listeners.map(({ id }) => id));
  const others =
    global.globalListeners.get(partitionId)?.filter(({ id, source }) => source === 'API' && !ids.has(id)) ??
    [];
  global.globalListeners.set(partitionId, inRunningOrder([...others, ...value.listeners]));
}

/** Tracks running batch operations. Only the partition in the operation's key counts, because it coordinates the others. */
export function foldBatchOperation(
  { global }: FoldedState,
  {
    intent,
    value,
    partitionId,
  }: EventOf<'BATCH_OPERATION_CREATION'> | EventOf<'BATCH_OPERATION_LIFECYCLE_MANAGEMENT'>,
): void {
  const key = value.batchOperationKey;
  if (partitionOfKey(key) !== partitionId) return;
  if (intent === 'CREATED') global.runningBatchOperations.add(key);
  else if (intent === 'COMPLETED' || intent === 'CANCELED' || intent === 'FAILED')
    global.runningBatchOperations.delete(key);
}

/**
 * Tracks the signals whose distribution to all partitions has not finished, because the import would lose them on the remaining
 * partitions. Deployments need no such tracking, since the import itself sends resources to all partitions.
 */
export function foldDistribution(
  { global }: FoldedState,
  { key, intent, value }: EventOf<'COMMAND_DISTRIBUTION'>,
): void {
  global.highestNamedPartitionId = Math.max(global.highestNamedPartitionId, value.partitionId);
  if (intent === 'STARTED' && value.valueType === 'SIGNAL') global.signalsUnderWay.add(key);
  if (intent === 'FINISHED') global.signalsUnderWay.delete(key);
}
