/** The sources and fields that several entities share. */
import type { Json } from '../query.js';
import {
  boolean,
  type Condition,
  enumeration,
  type Field,
  key,
  refer,
  type Source,
  text,
} from '../search/field.js';
import { hasTag } from '../search/tags.js';
import { ACTIVE } from '../storage/states.js';

/** Returns a source that reads a value from the process definition that `column` refers to. */
export function ofDefinition(column: string, source: Source): Source {
  return refer(column, 'definitions', 'key', source);
}

/** Returns a source that reads a value from the process that the column `process` refers to. */
export function ofProcess(source: Source): Source {
  return refer('process', 'processes', 'id', source);
}

export const PROCESS_ID = ofProcess('processId');
export const TENANT_ID = ofProcess('tenantId');

/** Returns a source that reads a value from the process instance that a row belongs to. */
export function ofInstance(source: Source): Source {
  return refer('instance', 'processInstances', 'key', source);
}

export function ofElement(source: Source): Source {
  return refer('element', 'elements', 'id', source);
}

/**
 * The tenant of a row that has the column `element`. It is looked up through the table of model elements, which is faster than
 * going through the much larger table of instances.
 */
export const TENANT_OF_ELEMENT = ofElement(ofDefinition('definition', TENANT_ID));
export const PROCESS_OF_ELEMENT = ofElement(ofDefinition('definition', PROCESS_ID));

/**
 * Returns a search field for a scope key, which is the key of an element instance or a process instance. An equality test also
 * restricts the column `instance`, so that SQLite can use its index.
 */
export function scopeKey(expression: string): Field {
  return {
    ...key(expression),
    equals: (scope) => ({
      sql: `(instance IN (?, (SELECT e.instance FROM elementInstances e WHERE e.key = ?)) AND ${expression} = ?)`,
      parameters: [scope, scope, scope],
    }),
  };
}

/**
 * The search field for the key of the root process instance. A root instance has null in the column `root`, so its own key is
 * used.
 */
export const ROOT = rootKey('coalesce(root, key)');
export const ROOT_OF_INSTANCE = rootKey(ofInstance(ROOT.source));

function rootKey(source: Source): Field {
  return {
    ...key(source),
    equals: (root) => ({ sql: '(root = ? OR root IS NULL AND key = ?)', parameters: [root, root] }),
  };
}

/**
 * Returns a search field for the business ID that the process instance had when the row was created (ADR 106). The field is null
 * if the ID was assigned later.
 * @param createdKey the column with a key that was generated when the row was created
 */
export function businessIdAtCreation(table: string, createdKey = 'key'): Field {
  const source = `(SELECT owner.businessId FROM processInstances owner WHERE owner.key = ${table}.instance AND NOT EXISTS (
    SELECT 1 FROM businessIdAssignments later WHERE later.instance = owner.key AND later.assignment > ${table}.${createdKey}))`;
  return {
    ...text(source),
    equals: (businessId) => ({
      sql: `(${table}.instance IN (SELECT key FROM processInstances WHERE businessId = ?) AND ${source} IS NOT NULL)`,
      parameters: [businessId],
    }),
  };
}

/** Returns the condition that a row's process instance has the tag. The row must have the column `instance`. */
export function instanceHasTag(tag: Json): Condition {
  const { sql, parameters } = hasTag(tag);
  return {
    sql: `EXISTS (SELECT 1 FROM processInstances WHERE processInstances.key = instance AND ${sql})`,
    parameters,
  };
}

/** Selects a process instance and all instances that it has called, directly or indirectly. */
export function callTree(processInstanceKey: string): string {
  return `WITH RECURSIVE tree (key) AS (
    VALUES (${processInstanceKey})
    UNION ALL SELECT called.key FROM tree JOIN processInstances called ON called.parent = tree.key
  ) SELECT key FROM tree`;
}

/**
 * The search fields for the element, process instance, definition and tenant of a row that has the columns `element` and
 * `instance`.
 */
export const PLACE = {
  elementId: text(ofElement('elementId')),
  processInstanceKey: { ...key('instance'), isRequired: true },
  rootProcessInstanceKey: ROOT_OF_INSTANCE,
  processDefinitionKey: key(ofElement('definition')),
  processDefinitionId: text(PROCESS_OF_ELEMENT),
  tenantId: text(TENANT_OF_ELEMENT),
} satisfies Readonly<Record<string, Field>>;

/** The id of the cause of a row of `incidents`. */
export const CAUSE_ID = text({ column: 'cause', table: 'causes', key: 'id', of: 'causeId' });

/**
 * Like `CAUSE_ID`, but for active incidents. The unary plus keeps SQLite from using the index that also has all resolved
 * incidents.
 */
export const ACTIVE_CAUSE_ID = text({ column: '+cause', table: 'causes', key: 'id', of: 'causeId' });

/**
 * Returns the search field for the column `state`. The first name must be the active state, for which the table has partial
 * indexes.
 */
export function stateAmong(names: readonly string[]): Field {
  return { ...enumeration('state', names), subsetOf: (state) => (state === ACTIVE ? 'active' : undefined) };
}

/** Whether a process instance or an element instance has an active incident. */
export const HAS_INCIDENT: Field = { ...boolean('incidents > 0'), subsetOf: () => 'with incident' };
