/** Variables, as they can be searched. */
import { hasValue } from '../search/condition.js';
import type { Condition, Entity } from '../search/entity.js';
import { boolean, key, text } from '../search/field.js';
import type { SqlValue } from '../storage/sqlite.js';
import { ofInstance, ROOT_OF_INSTANCE, scopeKey, TENANT_ID } from './sources.js';

/** The index has the values by name. */
function ofAnyName(value: SqlValue): Condition {
  const { sql, parameters } = hasValue(String(value));
  return { sql: `(name IN (SELECT id FROM names) AND ${sql})`, parameters };
}

export const VARIABLES: Entity = {
  table: 'variables',
  tenantId: ofInstance(TENANT_ID),
  keyField: 'variableKey',
  fields: {
    variableKey: { ...key('key'), isRequired: true },
    name: text({ column: 'name', table: 'names', key: 'id', of: 'name' }),
    value: { ...text('value'), equals: ofAnyName },
    isTruncated: boolean('isTruncated = 1'),
    scopeKey: scopeKey('coalesce(scope, instance)'),
    processInstanceKey: { ...key('instance'), isRequired: true },
    rootProcessInstanceKey: ROOT_OF_INSTANCE,
    tenantId: text(ofInstance(TENANT_ID)),
  },
  whole: {
    value: text('coalesce((SELECT l.value FROM largeValues l WHERE l.key = variables.key), value)'),
    isTruncated: boolean('0'),
  },
  constants: {},
};
