/** Finds the process instance and the tenant in whose history a command is listed. */
import type { AnyRecord } from '@grevy/protocol';
import type { Tables } from '../../projection/tables.js';

export interface CommandPlace {
  readonly instance: number | null;
  readonly tenantId: string | null;
  /** Whether the command's target exists in one of the sender's tenants, so that its existence may be revealed to the sender. */
  readonly isKnown: boolean;
}

const TENANT_OF_PROCESS = 'SELECT tenantId FROM processes WHERE id = ?';
const TENANT_OF_RESOURCE = `
  SELECT tenantId FROM (
    SELECT key, tenantId FROM definitions JOIN processes p ON p.id = process
    UNION ALL SELECT key, tenantId FROM decisionRequirements UNION ALL SELECT key, tenantId FROM forms
    UNION ALL SELECT key, tenantId FROM linkedResources) WHERE key = ?`;

/**
 * Returns the process instance and the tenant under which the command log lists a command. A command whose target is unknown is
 * listed under the sender's tenant. So is a command whose target belongs to another tenant, and it gets no instance. This hides
 * the sender's name from the other tenant, and the target's instance from the sender.
 */
export function placeOf(tables: Tables, command: AnyRecord): CommandPlace {
  const { authorizedTenants } = command;
  const unknown = { instance: null, tenantId: tenantOfSender(command), isKnown: false };
  if (command.valueType === 'DEPLOYMENT' || command.valueType === 'SIGNAL') {
    return { ...unknown, tenantId: command.value.tenantId };
  }
  if (command.valueType === 'RESOURCE_DELETION') {
    const { resourceKey } = command.value;
    const owner = tenantBy(tables, TENANT_OF_RESOURCE, resourceKey);
    // The command may be a copy that another partition has distributed. A copy is recognized by its key, which is the key of the
    // distribution instead of the resource's key. A copy does not carry the sender's tenants, so the tenant check is skipped for
    // it.
    const isCopy = command.key > 0 && command.key !== resourceKey;
    const isOwn = isCopy || (owner !== null && authorizedTenants.includes(owner));
    return isOwn ? { instance: null, tenantId: owner, isKnown: owner !== null } : unknown;
  }
  const instance = instanceOf(tables, command);
  const owner = tenantOfInstance(tables, instance);
  if (owner === null) return { ...unknown, instance };
  return authorizedTenants.includes(owner) ? { instance, tenantId: owner, isKnown: true } : unknown;
}

/**
 * Whether a command refers to a process instance, or to a part of one, in a tenant to which the command's sender has no access.
 */
export function namesForeignTenant(tables: Tables, command: AnyRecord): boolean {
  const owner = tenantOfInstance(tables, instanceOf(tables, command));
  return owner !== null && !command.authorizedTenants.includes(owner);
}

/** Returns the tenant of the command's sender, or null unless the sender has exactly one tenant. */
export function tenantOfSender({ authorizedTenants }: AnyRecord): string | null {
  return authorizedTenants.length === 1 ? (authorizedTenants[0] ?? null) : null;
}

/** Returns the tenant of a process instance, or null if the instance is unknown. */
export function tenantOfInstance(tables: Tables, instance: number | null): string | null {
  const process = instance === null ? undefined : tables.processInstances.find(instance)?.process;
  if (process === undefined) return null;
  const [, tenantId] = tables.processes.cachedKeyOf(process) ?? [];
  return tenantId ?? tenantBy(tables, TENANT_OF_PROCESS, process);
}

/** Returns the process instance that a record names, directly or through an element instance, job or other part. */
export function instanceOf(tables: Tables, { key, value, valueType }: AnyRecord): number | null {
  if ('processInstanceKey' in value && value.processInstanceKey > 0) return value.processInstanceKey;
  // For a job command, the table of jobs is tried first. Workers send many such commands, and `instanceOfKey` would spend a query
  // on each other table before it finds the job.
  const job = valueType === 'JOB' ? tables.jobs.find(key) : undefined;
  return (
    job?.instance ?? instanceOfKey(tables, 'scopeKey' in value && value.scopeKey > 0 ? value.scopeKey : key)
  );
}

/** Returns the process instance that has this key, or whose element instance, incident, job, timer or user task has it. */
export function instanceOfKey(tables: Tables, named: number): number | null {
  const { incidents, jobs, userTasks, processInstances, elementInstances } = tables;
  if (named <= 0) return null;
  if (processInstances.find(named) !== undefined) return named;
  const part =
    elementInstances.find(named) ??
    incidents.find(named) ??
    jobs.find(named) ??
    tables.timers.find(named) ??
    userTasks.find(named);
  return part?.instance ?? null;
}

function tenantBy({ statements }: Tables, query: string, key: number): string | null {
  return statements.prepared<{ tenantId: string }>(query).get(key)?.tenantId ?? null;
}
