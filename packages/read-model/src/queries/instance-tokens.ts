/** Finds the tokens of each instance in a list, and the names of the variables that each token sees. */
import type { OpenLink } from '@grevy/api';
import { type Access, BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import { isNotDropped } from '../entities/variables/row.js';
import { READ_INSTANCES } from '../search/permissions.js';
import type { Database } from '../storage/sqlite.js';
import { ACTIVE } from '../storage/states.js';
import { openLinksOf } from './open-links.js';
import { type AboutInstances, hasNoValues, type QueryDefinition } from './query-definition.js';
import { isVisible, keyOf } from './result-rows.js';

export interface InstanceTokens {
  readonly processInstanceKey: string;
  /** The names of the variables in the root scope. */
  readonly variables: readonly string[];
  /** The instance's tokens. Tokens in the same state, such as those of a multi-instance activity, are listed only once. */
  readonly tokens: readonly InstanceToken[];
  /** The forms of open tasks and the versions of running called instances. */
  readonly openLinks: readonly OpenLink[];
  readonly isCalled: boolean;
}

interface InstanceToken {
  /** The id of an active element, or of a sequence flow on which a token waits. */
  readonly elementId: string;
  readonly isMultiInstanceBody: boolean;
  /**
   * Whether resolving the element's incident would run the element again. That is the case if the incident belongs to the element
   * itself, and not to its job.
   */
  readonly isRepeated: boolean;
  readonly locals: readonly { readonly name: string; readonly elementId: string }[];
}

interface TokenRow {
  /** The key of the element instance, or null for a token on a sequence flow. */
  readonly key: number | null;
  readonly scope: number | null;
  readonly elementId: string;
  readonly type: number;
  readonly isRepeated: number;
}

/** Selects the tokens of an instance. A scope has a lower key than the elements inside it, so it comes first. */
const TOKENS = `
  SELECT i.key AS key, i.scope, e.elementId, i.type,
    EXISTS (SELECT 1 FROM incidents n WHERE n.key = i.incident AND n.job IS NULL) AS isRepeated
  FROM elementInstances i INDEXED BY elementInstancesByScope CROSS JOIN elements e ON e.id = i.element
  WHERE i.instance = ?1 AND i.state = ${ACTIVE}
  UNION ALL SELECT NULL, s.scope, e.elementId, ${BPMN_ELEMENT_TYPES.indexOf('SEQUENCE_FLOW')}, 0 FROM (
    SELECT NULL AS scope, tokens FROM processInstances WHERE key = ?1
    UNION ALL SELECT key, tokens FROM elementInstances INDEXED BY elementInstancesByScope WHERE instance = ?1 AND state = ${ACTIVE}
  ) s CROSS JOIN json_each(s.tokens) t CROSS JOIN elements e ON e.id = CAST(t.key AS INTEGER)
  ORDER BY key NULLS LAST`;

const NAMES = `
  SELECT v.scope, json_group_array(n.name) AS names FROM variables v INDEXED BY variablesByInstance CROSS JOIN names n ON n.id = v.name
  WHERE v.instance = ? AND (v.scope IS NULL OR (SELECT state FROM elementInstances i WHERE i.key = v.scope) = ${ACTIVE})
    AND ${isNotDropped('v')}
  GROUP BY v.scope`;

const IS_CALLED = 'SELECT 1 FROM processInstances WHERE key = ? AND parent IS NOT NULL';

export const INSTANCE_TOKENS: QueryDefinition<AboutInstances, readonly InstanceTokens[]> = {
  permission: READ_INSTANCES,
  run: (database: Database, { processInstanceKeys }: AboutInstances, access: Access) => {
    const keys = processInstanceKeys.filter((key) => isVisible(database, key, access));
    const links = openLinksOf(database, keys.map(keyOf), access);
    return keys.map((key) => ({
      ...tokensOf(database, key),
      openLinks: links.get(keyOf(key)) ?? [],
      isCalled: database.prepare(IS_CALLED).get(keyOf(key)) !== undefined,
    }));
  },
  merge: async ({ processInstanceKeys }, shards) =>
    (await shards.askOwners(processInstanceKeys, (own) => ({ processInstanceKeys: own }))).flat(),
  mask: hasNoValues,
};

export function tokensOf(
  database: Database,
  processInstanceKey: string,
): Omit<InstanceTokens, 'openLinks' | 'isCalled'> {
  const instance = keyOf(processInstanceKey);
  const scopes = database.prepare<{ scope: number | null; names: string }>(NAMES).all(instance);
  const namesIn = new Map(scopes.map(({ scope, names }) => [scope, JSON.parse(names) as readonly string[]]));
  const localsIn = new Map<number | null, InstanceToken['locals']>();
  const tokens = new Map<string, InstanceToken>();
  for (const { key, scope, elementId, type, isRepeated } of database
    .prepare<TokenRow>(TOKENS)
    .all(instance)) {
    const own = key === null ? [] : (namesIn.get(key) ?? []);
    const locals = [...(localsIn.get(scope) ?? []), ...own.map((name) => ({ name, elementId }))];
    if (key !== null) localsIn.set(key, locals);
    const isMultiInstanceBody = BPMN_ELEMENT_TYPES[type] === 'MULTI_INSTANCE_BODY';
    const token = { elementId, isMultiInstanceBody, isRepeated: isRepeated === 1, locals };
    tokens.set(JSON.stringify(token), token);
  }
  return { processInstanceKey, variables: namesIn.get(null) ?? [], tokens: [...tokens.values()] };
}
