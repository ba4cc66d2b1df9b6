/**
 * The repairs that the ready role `support` may make (ADR 205). `UPDATE_PROCESS_INSTANCE` would be too broad for the role,
 * because it also allows migrating instances, completing jobs and reading their secrets. The role therefore gets that permission
 * only while a repair command is checked.
 */
import type { Access } from './access.js';
import { memoize } from './memoize.js';
import { ANY_RESOURCE } from './permissions.js';
import { type GrantedPermissions, scopeOfPermission } from './required-permissions.js';
import type { CommandIntentOf, ValueType } from './value-types.js';

/** The commands that count as repairs. This is an allowlist, so commands that are added later are excluded by default. */
const REPAIR_COMMANDS: { readonly [V in ValueType]?: readonly CommandIntentOf<V>[] } = {
  INCIDENT: ['RESOLVE'],
  JOB: ['UPDATE_RETRIES'],
  JOB_RECOVERY: ['RETRY'],
  MESSAGE_CORRELATION: ['CORRELATE'],
  VARIABLE_DOCUMENT: ['UPDATE', 'CORRECT', 'QUERY'],
};

export function isRepair(valueType: ValueType, intent: string): boolean {
  const intents: readonly string[] | undefined = REPAIR_COMMANDS[valueType];
  return intents?.includes(intent) === true;
}

const withUpdate = memoize(
  ({ repairedProcessIds = [], ...granted }: GrantedPermissions): GrantedPermissions => {
    const held = scopeOfPermission(granted, 'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE');
    const resourceIds = [...new Set([...held.resourceIds, ...repairedProcessIds])];
    const onProcesses = {
      ...granted.grants.PROCESS_DEFINITION,
      UPDATE_PROCESS_INSTANCE: { ...held, resourceIds },
    };
    const limit = !held.resourceIds.includes(ANY_RESOURCE) && { unlimitedProcessIds: held.resourceIds };
    return { ...granted, ...limit, grants: { ...granted.grants, PROCESS_DEFINITION: onProcesses } };
  },
);

/**
 * Returns the access for checking a repair: the caller also gets `UPDATE_PROCESS_INSTANCE` on the processes for which it has the
 * role `support`.
 */
export function repairingAccess(access: Access): Access {
  const { permissions } = access;
  if (permissions.kind === 'all' || permissions.repairedProcessIds === undefined) return access;
  return { ...access, permissions: withUpdate(permissions) };
}
