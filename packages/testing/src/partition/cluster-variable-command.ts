/** The command that gives a cluster variable a value, whether it exists or not. */
import type { EngineState } from '@grevy/engine';
import { canonicalJson } from '@grevy/protocol';
import type { LogCommand } from './log-command.js';

/**
 * Returns the command, or undefined if the variable is to be deleted and does not exist.
 * @throws TypeError for a value that is not JSON
 */
export function clusterVariableCommand(
  [firstPartition]: readonly EngineState[],
  name: string,
  value: unknown,
  tenantId: string | undefined,
  kind: 'JSON' | 'SECRET_REFERENCE' = 'JSON',
): LogCommand<'CLUSTER_VARIABLE'> | undefined {
  const variable = {
    name,
    scope: tenantId === undefined ? 'GLOBAL' : 'TENANT',
    tenantId: tenantId ?? '',
  } as const;
  const exists = firstPartition?.clusterVariables.get(variable.tenantId, name) !== undefined;
  const valueType = 'CLUSTER_VARIABLE';
  if (value === undefined) return exists ? { valueType, intent: 'DELETE', value: variable } : undefined;
  const json = canonicalJson(JSON.stringify(value) ?? '');
  if (json.kind !== 'value') throw new TypeError(`The value of the cluster variable '${name}' is not JSON.`);
  return { valueType, intent: exists ? 'UPDATE' : 'CREATE', value: { ...variable, value: json.text, kind } };
}
