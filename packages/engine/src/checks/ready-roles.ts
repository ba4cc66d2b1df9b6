/**
 * Checks on partition 1 whether ready roles (predefined sets of permissions) need an upgrade, because they are stored with fewer
 * permissions than their definitions have (ADR 205).
 */
import { NO_KEY, VALUE_TYPES } from '@grevy/protocol';
import { allAssignments } from '../commands/identity/ready-roles.js';
import type { EngineState } from '../state/engine-state.js';
import type { DueCommand } from './due-command.js';

export function dueReadyRoleUpgrade({ identities }: EngineState): DueCommand | undefined {
  if (identities.summary.areReadyRolesUpgraded || allAssignments(identities).length === 0) return undefined;
  return {
    valueType: 'READY_ROLE',
    intent: 'UPGRADE',
    key: NO_KEY,
    value: VALUE_TYPES.READY_ROLE.value.create({}),
  };
}
