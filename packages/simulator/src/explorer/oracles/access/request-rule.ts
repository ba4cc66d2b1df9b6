/**
 * A rule says whether the manual permits a request, by the rights and entities of the moment before it is sent. The rules find a
 * caller who is denied although it has the permission, and they cover the operations that leave no event: reads and documents.
 */
import type { Entities, Entity, EntityKind } from './entities.js';
import { filtersByBusinessData, type JsonObject, textOf } from './exchange.js';
import type { Rights, TaskPermission } from './rights.js';

/** Undefined if the manual does not decide, as for a key that stands for nothing or for another kind of entity. */
export type Verdict = boolean | undefined;

export interface RequestContext {
  readonly rights: Rights;
  readonly entities: Entities;
  readonly fields: JsonObject;
}

export type Rule = (context: RequestContext) => Verdict;

/** By the name of the operation or RPC. */
export type Rules = Readonly<Record<string, Rule>>;

type EntityRule = (entity: Entity, rights: Rights) => Verdict;

export const IN_INSTANCE: readonly EntityKind[] = ['instance', 'part of instance', 'job'];

/** The path, the resource type and the ID field of the entities that have members, and the kinds of their members. */
export const CONTAINERS = [
  ['groups', 'GROUP', 'groupId', ['users', 'clients', 'mapping-rules']],
  ['roles', 'ROLE', 'roleId', ['users', 'clients', 'mapping-rules', 'groups']],
  ['tenants', 'TENANT', 'tenantId', ['users', 'clients', 'mapping-rules', 'groups', 'roles']],
] as const;

export const everybody: Rule = () => true;

export function each(rule: Rule, ...operations: readonly string[]): Rules {
  return Object.fromEntries(operations.map((operation) => [operation, rule]));
}

/** Without the name of a field that has the resource's ID, the permission must be granted for `*`. */
export function needs(resourceType: string, permission: string, idField?: string): Rule {
  return ({ rights, fields }) =>
    rights.has(resourceType, permission, idField === undefined ? '*' : textOf(fields[idField]));
}

export function anywhere(resourceType: string, permission: string): Rule {
  return ({ rights }) => rights.hasAnywhere(resourceType, permission);
}

/** The rule's permissions are enough, but fewer may do. The effects or the items of the response show whether they did. */
export function sufficient(rule: Rule): Rule {
  return (context) => (rule(context) === true ? true : undefined);
}

export function all(...rules: readonly Rule[]): Rule {
  return (context) => {
    const verdicts = rules.map((rule) => rule(context));
    if (verdicts.includes(false)) return false;
    return verdicts.includes(undefined) ? undefined : true;
  };
}

export function any(...rules: readonly Rule[]): Rule {
  return (context) => {
    const verdicts = rules.map((rule) => rule(context));
    if (verdicts.includes(true)) return true;
    return verdicts.includes(undefined) ? undefined : false;
  };
}

/** The first rule that decides. */
export function firstOf(...rules: readonly Rule[]): Rule {
  return (context) => rules.map((rule) => rule(context)).find((verdict) => verdict !== undefined);
}

/** The key of another tenant is judged in `hidden-keys.ts`. */
export function onKey(field: string, kinds: readonly EntityKind[], rule: EntityRule): Rule {
  return ({ rights, entities, fields }) => {
    const entity = entities.get(textOf(fields[field]));
    if (entity === undefined || !kinds.includes(entity.kind) || !rights.hasTenant(entity.tenantId))
      return undefined;
    return entity.hasMoved === true ? undefined : rule(entity, rights);
  };
}

export function onResource(resourceType: string, permission: string): EntityRule {
  return ({ resourceId }, rights) => rights.has(resourceType, permission, resourceId);
}

export function onProcess(permission: string): EntityRule {
  return onResource('PROCESS_DEFINITION', permission);
}

export function onInstance(permission: string): Rule {
  return onKey('processInstanceKey', ['instance'], onProcess(permission));
}

/** A deletion may have removed the forbidden instance from the case, or the link to that instance. */
export function onCase(permission: string): Rule {
  return ({ rights, entities, fields }) => {
    const { instances, hasDeletions } = entities.caseOf(textOf(fields['processInstanceKey']));
    if (instances.every((instance) => onProcess(permission)(instance, rights))) return true;
    return hasDeletions ? undefined : false;
  };
}

export function onDefinition(permission: string, field = 'processDefinitionKey'): Rule {
  return onKey(field, ['process'], onProcess(permission));
}

export function onTask(permission: TaskPermission): Rule {
  return onKey('userTaskKey', ['native task', 'job'], ({ resourceId, people, isChanging }, rights) =>
    people === undefined || isChanging === true ? undefined : rights.onTask(permission, resourceId, people),
  );
}

export const migratesToTarget = onDefinition('UPDATE_PROCESS_INSTANCE', 'targetProcessDefinitionKey');

/** A filter by business data is denied to a caller who may read nothing. */
export function selects(resourceType = 'PROCESS_DEFINITION', permission = 'READ_PROCESS_INSTANCE'): Rule {
  return ({ rights, fields }) =>
    !filtersByBusinessData(fields) || rights.hasAnywhere(resourceType, permission);
}
