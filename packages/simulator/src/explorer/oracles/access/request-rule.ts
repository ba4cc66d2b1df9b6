/**
 * Rules that say whether the manual permits a request, given the rights and entities just before it is sent. They detect callers
 * who are denied despite having the permission, and cover the operations that write no event: reads and documents.
 */
import type { Entities, Entity, EntityKind } from './entities.js';
import { filtersByBusinessData, type JsonObject, textOf } from './exchange.js';
import type { Rights, TaskPermission } from './rights.js';

/**
 * Whether a request is permitted. It is undefined if the manual does not decide, as for an unknown key or a key of the wrong
 * kind.
 */
export type Verdict = boolean | undefined;

export interface RequestContext {
  readonly rights: Rights;
  readonly entities: Entities;
  readonly fields: JsonObject;
}

export type Rule = (context: RequestContext) => Verdict;

/** The rules by the name of their REST operation or RPC. */
export type Rules = Readonly<Record<string, Rule>>;

type EntityRule = (entity: Entity, rights: Rights) => Verdict;

export const IN_INSTANCE: readonly EntityKind[] = ['instance', 'part of instance', 'job'];

/**
 * Groups, roles and tenants, each with its REST path, its resource type, its ID field and the kinds of members that it can have.
 */
export const CONTAINERS = [
  ['groups', 'GROUP', 'groupId', ['users', 'clients', 'mapping-rules']],
  ['roles', 'ROLE', 'roleId', ['users', 'clients', 'mapping-rules', 'groups']],
  ['tenants', 'TENANT', 'tenantId', ['users', 'clients', 'mapping-rules', 'groups', 'roles']],
] as const;

export const everybody: Rule = () => true;

export function each(rule: Rule, ...operations: readonly string[]): Rules {
  return Object.fromEntries(operations.map((operation) => [operation, rule]));
}

/** Returns a rule that requires a permission on the resource whose ID is in `idField`, or on `*` if no field is given. */
export function needs(resourceType: string, permission: string, idField?: string): Rule {
  return ({ rights, fields }) =>
    rights.has(resourceType, permission, idField === undefined ? '*' : textOf(fields[idField]));
}

export function anywhere(resourceType: string, permission: string): Rule {
  return ({ rights }) => rights.hasAnywhere(resourceType, permission);
}

/**
 * Returns a rule that permits a request if `rule` does, and gives no verdict otherwise. Without a verdict, only the request's
 * effects and the items in its response are checked.
 */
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

/** Combines rules so that the first one with a defined verdict decides. */
export function firstOf(...rules: readonly Rule[]): Rule {
  return (context) => rules.map((rule) => rule(context)).find((verdict) => verdict !== undefined);
}

/**
 * Returns a rule that applies `rule` to the entity whose key is in the request's `field`. It gives no verdict for a key of
 * another tenant, because `hidden-keys.ts` checks those.
 */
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

/**
 * Returns a rule that requires a permission on all instances of a call hierarchy. If the permission is missing for one instance
 * and part of the hierarchy was deleted, either response is accepted. The deletion may have cut the link through which the server
 * would find that instance.
 */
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

/**
 * Returns the access rule for a request with a filter. If the filter uses business data, such as variables, the caller needs
 * `permission` on at least one resource of `resourceType`.
 */
export function selects(resourceType = 'PROCESS_DEFINITION', permission = 'READ_PROCESS_INSTANCE'): Rule {
  return ({ rights, fields }) =>
    !filtersByBusinessData(fields) || rights.hasAnywhere(resourceType, permission);
}
