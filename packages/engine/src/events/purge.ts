/** PURGE events: the state of the partition is deleted (ADR 154). The key counter goes on, so no key is given twice. */
import { isKey, type Key, type ValueType } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import type { TableName } from '../state/table-scopes.js';
import type { Applier } from './applier.js';

/**
 * The tables that survive a purge. They describe the partition and its links to other partitions, or keep the protection of the
 * installation and a signed-out cookie invalid. Every other table is emptied, including any that is added later.
 */
const KEPT_TABLES: ReadonlySet<TableName> = new Set([
  'purges',
  'scaling',
  'clock',
  'feature-level',
  'lowest-key',
  'inbox',
  'awaited-requests',
  'outbox-entries',
  'outbox-queues',
  'pending-distributions',
  'sign-outs',
  'rules',
]);

/**
 * The value types of the commands that survive a purge of all data. Their distribution to other partitions continues, and the
 * client that requested the purge still gets its response.
 */
export const OUTLASTING_COMMANDS: ReadonlySet<ValueType | 'NULL_VAL'> = new Set(['PURGE', 'CLOCK']);

export const cleared: Applier<'PURGE'> = (state, key, { changeId, commandPosition }) => {
  deleteState(state, key);
  state.purges.update({ clearedId: changeId, commandPosition });
};

export const purged: Applier<'PURGE'> = (state, key, { changeId, commandPosition }) => {
  deleteState(state, key);
  state.purges.update({ purgedId: changeId, purgedKey: key, commandPosition });
};

export const purgeCompleted: Applier<'PURGE'> = (state, _key, { changeId }) => {
  state.purges.update({ completedId: changeId });
};

function deleteState(state: EngineState, eventKey: Key): void {
  for (const [key] of state.processDefinitions.entries()) if (isKey(key)) state.processModels.forget(key);
  for (const [key] of state.decisionRequirements.entries()) if (isKey(key)) state.decisionModels.forget(key);
  for (const [key, { started }] of [...state.pendingDistributions.entries()]) {
    if (!OUTLASTING_COMMANDS.has(started.valueType)) state.pendingDistributions.delete(key);
  }
  state.tables.clearAllExcept(KEPT_TABLES);
  state.identities.markPurged(eventKey);
}
