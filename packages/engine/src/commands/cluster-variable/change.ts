/**
 * CLUSTER_VARIABLE CREATE, UPDATE and DELETE (spec 30 §10). Clients send them to the partition that also takes deployments,
 * which distributes them, so every partition sees changes and deployments in the same order.
 */
import { type CommandIntentOf, EMPTY_DOCUMENT, type RecordOf, type ValueOf } from '@grevy/protocol';
import { withStartTimers } from '../../behaviours/events/variable-start-timers.js';
import {
  acknowledgeDistribution,
  distribute,
  isDistributed,
} from '../../behaviours/partitions/command-distribution.js';
import type { Processing } from '../../kernel/processing.js';
import type { CommandHandler } from '../handler.js';

type Change = CommandIntentOf<'CLUSTER_VARIABLE'>;

const EVENTS = { CREATE: 'CREATED', UPDATE: 'UPDATED', DELETE: 'DELETED' } as const;

export function changeClusterVariable(change: Change): CommandHandler<'CLUSTER_VARIABLE'> {
  const event = EVENTS[change];
  return {
    process(processing, command) {
      const { value } = command;
      if (isDistributed(processing, command)) {
        // A change is distributed again if its acknowledgement is late. Applying it a second time could undo later changes, so it
        // is rejected.
        if (processing.state.clusterVariables.hasApplied(command.key)) {
          processing.reject(
            'ALREADY_EXISTS',
            `The change of the cluster variable '${value.name}' has been applied before`,
          );
        } else {
          processing.event('CLUSTER_VARIABLE', event, command.key, value);
        }
        acknowledgeDistribution(processing, command);
        return;
      }
      if (!isAccepted(processing, change, command)) return;
      const changed = change === 'UPDATE' ? withStoredParts(processing, value) : value;
      const key = withStartTimers(processing, changed, () =>
        processing.newEvent('CLUSTER_VARIABLE', event, changed),
      );
      processing.respond('CLUSTER_VARIABLE', event, key, changed);
      distribute(processing, key, {
        valueType: 'CLUSTER_VARIABLE',
        intent: change,
        commandValue: { type: 'CLUSTER_VARIABLE', value: changed },
      });
    },
  };
}

/**
 * Completes an update with the stored kind, which never changes. It also keeps the stored metadata unless the update replaces or
 * clears it, so that a client that is unaware of metadata does not remove it.
 */
function withStoredParts(
  { state }: Processing,
  update: ValueOf<'CLUSTER_VARIABLE'>,
): ValueOf<'CLUSTER_VARIABLE'> {
  const keepsStored = update.metadata === EMPTY_DOCUMENT && !update.clearsMetadata;
  const stored = state.clusterVariables.find(update.tenantId, update.name) ?? update;
  return {
    ...update,
    metadata: (keepsStored ? stored : update).metadata,
    kind: stored.kind,
    clearsMetadata: false,
    namesForbiddenSecret: false,
  };
}

/** Returns whether the change is allowed, and rejects the command if it is not. */
function isAccepted(
  processing: Processing,
  change: Change,
  { value }: RecordOf<'CLUSTER_VARIABLE'>,
): boolean {
  const { name, scope, tenantId } = value;
  const place = scope === 'GLOBAL' ? 'in the global scope' : `for the tenant '${tenantId}'`;
  const expected = `Expected to ${change.toLowerCase()} the cluster variable '${name}' ${place}`;
  if (scope === 'TENANT' && !processing.isAuthorizedFor(tenantId)) {
    processing.rejectAndRespond('NOT_FOUND', `${expected}, but no such tenant was found`);
    return false;
  }
  const stored = processing.state.clusterVariables.find(tenantId, name);
  if (stored?.kind === 'SECRET_REFERENCE' && value.namesForbiddenSecret) {
    processing.rejectAndRespond(
      'FORBIDDEN',
      `${expected}, but that needs the permission REVEAL on each SECRET that it refers to`,
    );
    return false;
  }
  const exists = stored !== undefined;
  if (exists === (change !== 'CREATE')) return true;
  if (exists) processing.rejectAndRespond('ALREADY_EXISTS', `${expected}, but it already exists`);
  else processing.rejectAndRespond('NOT_FOUND', `${expected}, but it does not exist`);
  return false;
}
