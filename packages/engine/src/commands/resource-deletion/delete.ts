/**
 * RESOURCE_DELETION DELETE: deletes a process definition or a decision requirements graph, for a client or as a distributed
 * command (spec 14 §5). Later versions of the protocol (spec 01 §1.4) also allow forms and resources (spec 30 §6.4).
 */
import { isKey, keyToText, type Key, type Permission, type RecordOf, type ValueOf } from '@grevy/protocol';
import {
  acknowledgeDistribution,
  distribute,
  isDistributed,
} from '../../behaviours/partitions/command-distribution.js';
import { awaitsDefinitions } from '../../behaviours/partitions/partitions.js';
import type { Processing } from '../../kernel/processing.js';
import { notFound, type Rejection } from '../../kernel/rejection.js';
import { guarded, type NeededPermission } from '../../permissions/guarded.js';
import type { EngineState } from '../../state/engine-state.js';
import type { CommandHandler } from '../handler.js';
import { deleteDecisionRequirements } from './delete-decision-requirements.js';
import { deleteForm } from './delete-form.js';
import { deleteLinkedResource } from './delete-linked-resource.js';
import { deleteProcess } from './delete-process.js';

/** A deployed resource of any kind, with the permission that deletes it. */
interface DeletableResource extends NeededPermission {
  readonly key: Key;
  readonly tenantId: string;
}

const deleteForClient = guarded<'RESOURCE_DELETION', DeletableResource>({
  find(processing, { value: { resourceKey } }) {
    const resource = findResource(processing.state, resourceKey);
    return resource !== undefined && processing.isAuthorizedFor(resource.tenantId)
      ? resource
      : noSuchResource(resourceKey);
  },
  needs: (resource) => [resource],
  process(processing, resource, { value }) {
    if (processing.state.drainingDefinitions.of(resource.key).length > 0)
      return repeatDeletion(processing, value);
    if (!checkUnused(processing, value)) return;
    const key = processing.newKey();
    writeDeletion(processing, key, value);
    const oldestPendingKey = oldestPendingKeyOf(processing.state, key);
    distribute(processing, key, {
      valueType: 'RESOURCE_DELETION',
      intent: 'DELETE',
      commandValue: { type: 'RESOURCE_DELETION', value: { ...value, oldestPendingKey } },
    });
  },
});

export const deleteResource: CommandHandler<'RESOURCE_DELETION'> = {
  ...deleteForClient,
  process(processing, command) {
    if (isDistributed(processing, command)) deleteDistributed(processing, command);
    else deleteForClient.process(processing, command);
  },
};

/**
 * Applies a deletion that another partition has distributed. The command is rejected if the resource has not arrived here yet, or
 * if it has running instances and the deletion may not wait for them. A rejected command is not acknowledged, so it is resent
 * until it succeeds.
 */
function deleteDistributed(processing: Processing, command: RecordOf<'RESOURCE_DELETION'>): void {
  const { resourceKey } = command.value;
  if (!processing.state.deletedResources.has(resourceKey)) {
    // Skip this check on a new partition that is still receiving its definitions. It would reject the deletion until the resource
    // arrives. But a deleted resource is no longer copied to new partitions, so it would never arrive.
    if (!awaitsDefinitions(processing) && findResource(processing.state, resourceKey) === undefined)
      return processing.rejectWith(noSuchResource(resourceKey));
    // The client has already been told that the deletion succeeded, so this partition must not reject it. A definition with
    // running instances therefore drains, which means that it is deleted once they have ended.
    writeDeletion(processing, command.key, command.value);
  }
  acknowledgeDistribution(processing, command);
}

/**
 * Returns the key of the oldest command distribution that is still pending. Every resource deletion with a lower key has reached
 * all partitions, so the partitions can forget those deletions.
 */
function oldestPendingKeyOf(state: EngineState, deletionKey: Key): Key {
  const [oldest = deletionKey] = state.pendingDistributions.keys();
  return isKey(oldest) && oldest < deletionKey ? oldest : deletionKey;
}

function findResource(state: EngineState, key: Key): DeletableResource | undefined {
  const found = (
    permission: Permission,
    resourceId: string,
    { tenantId }: { readonly tenantId: string },
  ) => ({
    key,
    tenantId,
    permission,
    resourceId,
  });
  const process = state.processDefinitions.get(key)?.value ?? state.drainingDefinitions.of(key)[0];
  if (process !== undefined) return found('RESOURCE.DELETE_PROCESS', process.bpmnProcessId, process);
  const graph = state.decisionRequirements.get(key)?.value;
  if (graph !== undefined) return found('RESOURCE.DELETE_DRD', graph.decisionRequirementsId, graph);
  const form = state.forms.get(key)?.value;
  if (form !== undefined) return found('RESOURCE.DELETE_FORM', form.formId, form);
  const resource = state.resources.get(key)?.value;
  return resource && found('RESOURCE.DELETE_RESOURCE', resource.resourceId, resource);
}

function noSuchResource(key: Key): Rejection {
  return notFound(`Expected to delete resource but no resource found with key \`${keyToText(key)}\``);
}

/**
 * Returns whether the deletion can proceed, and otherwise rejects the command. It can proceed if the resource has no running
 * instance, or if the command allows running instances to finish (`mayDrain`).
 */
function checkUnused(
  processing: Processing,
  { resourceKey, mayDrain }: ValueOf<'RESOURCE_DELETION'>,
): boolean {
  if (mayDrain || !processing.state.hasRunningInstances(resourceKey)) return true;
  processing.rejectAndRespond('INVALID_STATE', stillRunning(resourceKey));
  return false;
}

function stillRunning(key: Key): string {
  return `Expected to delete resource with key \`${keyToText(key)}\` but there are still running instances`;
}

/** Responds to the repeated deletion of a definition that is already draining. The definition does not change. */
function repeatDeletion(processing: Processing, value: ValueOf<'RESOURCE_DELETION'>): void {
  if (!value.mayDrain) return processing.rejectAndRespond('INVALID_STATE', stillRunning(value.resourceKey));
  if (value.deletesHistory) {
    const reason = `${stillRunning(value.resourceKey)}. The definition is draining: delete its history after they have ended`;
    return processing.rejectAndRespond('INVALID_STATE', reason);
  }
  const key = processing.newEvent('RESOURCE_DELETION', 'DELETING', value);
  processing.respond('RESOURCE_DELETION', 'DELETING', key, value);
  processing.event('RESOURCE_DELETION', 'DELETED', key, value);
}

function writeDeletion(processing: Processing, key: Key, value: ValueOf<'RESOURCE_DELETION'>): void {
  const { state } = processing;
  processing.event('RESOURCE_DELETION', 'DELETING', key, value);
  processing.respond('RESOURCE_DELETION', 'DELETING', key, value);
  const process = state.processDefinitions.get(value.resourceKey);
  if (process !== undefined) deleteProcess(processing, process.value, value);
  const graph = state.decisionRequirements.get(value.resourceKey);
  if (graph !== undefined) deleteDecisionRequirements(processing, graph.value);
  const form = state.forms.get(value.resourceKey);
  if (form !== undefined) deleteForm(processing, form.value);
  const resource = state.resources.get(value.resourceKey);
  if (resource !== undefined) deleteLinkedResource(processing, resource.value);
  processing.event('RESOURCE_DELETION', 'DELETED', key, value);
}
