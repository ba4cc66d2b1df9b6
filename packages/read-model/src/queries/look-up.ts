/** Finds the entity that has a key. */
import type { FoundEntity } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import { ENTITIES } from '../entities/entities.js';
import { find } from '../search/search.js';
import type { Database } from '../storage/sqlite.js';
import type { EntityKind } from '../query.js';
import { hasNoValues, type QueryDefinition } from './query-definition.js';

export interface LookUpQuery {
  readonly key: string;
}

const KINDS = [
  'process-instances',
  'element-instances',
  'incidents',
  'jobs',
  'variables',
  'process-definitions',
  'decision-definitions',
  'decision-requirements',
  'message-subscriptions',
  'batch-operations',
] as const satisfies readonly EntityKind[];

export const LOOK_UP: QueryDefinition<LookUpQuery, FoundEntity | undefined> = {
  permission: 'of-each-kind',
  run: lookUp,
  merge: (query, shards) => shards.askOwner(query.key, query),
  mask: hasNoValues,
};

export function lookUp(database: Database, { key }: LookUpQuery, access: Access): FoundEntity | undefined {
  if (!/^\d{1,19}$/.test(key)) return undefined;
  for (const kind of KINDS) {
    const row = find(database, ENTITIES[kind], key, access);
    if (row === undefined) continue;
    const { processInstanceKey } = row;
    return {
      kind,
      key,
      processInstanceKey: typeof processInstanceKey === 'string' ? processInstanceKey : null,
    };
  }
  return undefined;
}
