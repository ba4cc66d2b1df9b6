/**
 * Before a query runs, replaces each key that the caller may not see with a key that does not exist. So a query that looks
 * something up by key needs no check of tenants or permissions. A query over many rows still has to restrict them with
 * `processCondition`.
 */
import { type Access, FULL_ACCESS } from '@grevy/protocol';
import { ENTITIES } from '../entities/entities.js';
import type { EntityKind } from '../query.js';
import type { Database } from '../storage/sqlite.js';
import { exists } from './result-rows.js';
import { seesEveryProcess } from '../search/permissions.js';

/** The kinds of entities that each key field of a query can refer to. */
const KINDS_BY_FIELD: Readonly<Record<string, readonly EntityKind[]>> = {
  processDefinitionKey: ['process-definitions'],
  processInstanceKey: ['process-instances'],
  elementInstanceKey: ['element-instances'],
  scopeKey: ['process-instances', 'element-instances'],
  incidentKey: ['incidents'],
  jobKey: ['jobs'],
  variableKey: ['variables'],
};

const UNUSED_KEY = '0';

/** Returns the query with each key that the caller may not see replaced by a key that does not exist. */
export function withoutForeignKeys(database: Database, query: object, access: Access): object {
  if (seesEveryProcess(access)) return query;
  const isForeign = (field: string, key: string): boolean =>
    KINDS_BY_FIELD[field]?.some(
      (kind) =>
        !exists(database, ENTITIES[kind], key, access) && exists(database, ENTITIES[kind], key, FULL_ACCESS),
    ) === true;
  const cleaned = (fields: object): object =>
    Object.fromEntries(
      Object.entries(fields).map(([field, value]: readonly [string, unknown]) => {
        if (field === 'of' && typeof value === 'object' && value !== null) return [field, cleaned(value)];
        return [field, typeof value === 'string' && isForeign(field, value) ? UNUSED_KEY : value];
      }),
    );
  return cleaned(query);
}
