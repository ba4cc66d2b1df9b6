/** Groups the running instances of a process definition by their tokens, their open jobs, forms and calls, and the types of some variables. */
import type { InstanceGroup, OpenLink } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import { isNotDropped } from '../entities/variables/row.js';
import { MAX_INSTANCE_STATES } from '../limits.js';
import { QueryError } from '../query.js';
import { READ_INSTANCES } from '../search/permissions.js';
import { IS_READ } from '../storage/long-search.js';
import type { Database } from '../storage/sqlite.js';
import { ACTIVE } from '../storage/states.js';
import { variablesOf } from '../storage/variables/relations.js';
import { tokensOf } from './instance-tokens.js';
import { openLinksOf } from './open-links.js';
import type { QueryDefinition } from './query-definition.js';
import { isDefinitionVisible, keyOf, keyTextOf } from './result-rows.js';

export interface InstanceStatesQuery {
  readonly processDefinitionKey: string;
  readonly paths: readonly (readonly string[])[];
  readonly processInstanceKeys?: readonly string[] | undefined;
}

interface InstanceRow {
  readonly key: number;
  readonly tokens: string | null;
  readonly elements: string | null;
  readonly jobs: string | null;
  readonly variables: string | null;
}

/**
 * A variable as the query returns it. `element` is the element of its scope, or null for the process instance. `text` is only the
 * first character of the JSON value, which tells its type, unless the query asks about the value's fields.
 */
type StoredVariable = readonly [name: string, element: number | null, text: string];
type Value = InstanceGroup['values'][number];

/** The types of a variable's values. Variables that have the same name, scope and types share one `id`. */
interface TypedVariable {
  readonly id: number;
  readonly values: readonly Value[];
}

const INSTANCES_PER_READ = 100;

/**
 * Selects process instances with their active elements, jobs and variables, each as a text with one line per row. Duplicate lines
 * are not removed here, because DISTINCT would create a temporary table for each instance, which costs more than the rest of the
 * query.
 */
const INSTANCES = `
  SELECT p.key, p.tokens,
    (SELECT group_concat(json_array(i.element, i.type, i.tokens,
        iif(i.incident IS NULL, NULL, (SELECT n.job IS NULL FROM incidents n WHERE n.key = i.incident))), char(10))
      FROM elementInstances i INDEXED BY elementInstancesByScope WHERE i.instance = p.key AND i.state = ${ACTIVE}) AS elements,
    (SELECT group_concat(json_object('type', n.name, 'elementId', e.elementId), char(10))
      FROM jobs j INDEXED BY jobsByInstance CROSS JOIN names n ON n.id = j.type CROSS JOIN elements e ON e.id = j.element
      WHERE j.instance = p.key AND j.phase < 4) AS jobs,
    (SELECT group_concat(json_array(n.name, s.element,
        iif(v.scope IS NULL AND v.value GLOB '{*' AND n.name IN (SELECT value FROM json_each(?3)),
          iif(v.isTruncated, coalesce((SELECT value FROM largeValues WHERE key = v.key), ''), v.value), substr(v.value, 1, 1))), char(10))
      FROM ${variablesOf('= p.key', 'v')} CROSS JOIN names n ON n.id = v.name LEFT JOIN elementInstances s ON s.key = v.scope
      WHERE ${IS_READ} AND +n.name IN (SELECT value FROM json_each(?2))
        AND (v.scope IS NULL OR s.state = ${ACTIVE}) AND ${isNotDropped('v')}) AS variables
  FROM json_each(?1) k CROSS JOIN processInstances p ON p.key = k.value`;

const KEYS = `
  SELECT json_group_array(key) AS keys FROM processInstances INDEXED BY runningInstancesByDefinition
  WHERE ${IS_READ} AND definition = ?1 AND state = ${ACTIVE} AND (?2 IS NULL OR key IN (SELECT value FROM json_each(?2)))`;

/** The type of a value by the first character of its JSON text. Any other character begins a number. */
const TYPES: Readonly<Record<string, Value['type']>> = {
  '"': 'string',
  t: 'boolean',
  f: 'boolean',
  n: 'null',
  '{': 'object',
  '[': 'list',
  '': 'unknown',
};

export const INSTANCE_STATES: QueryDefinition<InstanceStatesQuery, readonly InstanceGroup[]> = {
  permission: READ_INSTANCES,
  run: instanceStates,
  merge: async (query, shards) => (await shards.askAll(query)).flat(),
  // Paths that lead into a masked value are dropped from the query, because the names of its fields are secret too.
  maskQuery: (query, { names }) =>
    Promise.resolve({
      ...query,
      paths: query.paths.filter((path) => !path.slice(0, -1).some((name) => names.has(name))),
    }),
  mask: (groups, _query, { names }) => {
    const masked = ({ path, type }: Value): Value => ({
      path,
      type: path.some((name) => names.has(name)) ? 'unknown' : type,
    });
    return Promise.resolve(groups.map((group) => ({ ...group, values: group.values.map(masked) })));
  },
};

function instanceStates(
  database: Database,
  query: InstanceStatesQuery,
  access: Access,
): readonly InstanceGroup[] {
  if (!isDefinitionVisible(database, query.processDefinitionKey, access)) return [];
  const pathsByName = Map.groupBy(query.paths, (path) => path[0]);
  const variableOf = variableReader(pathsByName);
  const groups = new Map<string, Omit<InstanceGroup, 'count'> & { count: number }>();
  for (const [row, openLinks] of instancesOf(database, query, access)) {
    const [jobs, variables] = [distinct(row.jobs).join(), distinct(row.variables).map(variableOf)];
    const ids = [...new Set(variables.map(({ id }) => id))];
    const state = `${row.tokens} ${distinct(row.elements).join()} ${jobs} ${ids.join()} ${JSON.stringify(openLinks)}`;
    const group = groups.get(state);
    if (group !== undefined) {
      group.count += 1;
      continue;
    }
    const processInstanceKey = keyTextOf(row.key);
    groups.set(state, {
      count: 1,
      processInstanceKey,
      tokens: tokensOf(database, processInstanceKey).tokens,
      jobs: JSON.parse(`[${jobs}]`) as InstanceGroup['jobs'],
      openLinks,
      values: variables.flatMap(({ values }) => values),
    });
    if (groups.size > MAX_INSTANCE_STATES)
      throw new QueryError(
        `The instances of this version are in more than ${MAX_INSTANCE_STATES} different states.`,
      );
  }
  return [...groups.values()];
}

/** Yields the instances. They are read a few at a time, because their objects may be large. */
function* instancesOf(
  database: Database,
  { processDefinitionKey, processInstanceKeys, paths }: InstanceStatesQuery,
  access: Access,
): Generator<readonly [InstanceRow, readonly OpenLink[]]> {
  const selected = processInstanceKeys ? JSON.stringify(processInstanceKeys.map(keyOf)) : null;
  const found = database.prepare<{ keys: string }>(KEYS).get(keyOf(processDefinitionKey), selected);
  const keys = JSON.parse(found?.keys ?? '[]') as readonly number[];
  const names = [paths, paths.filter(({ length }) => length > 1)].map((some) =>
    JSON.stringify(some.map(([name]) => name)),
  );
  for (let first = 0; first < keys.length; first += INSTANCES_PER_READ) {
    const some = keys.slice(first, first + INSTANCES_PER_READ);
    const links = openLinksOf(database, some, access);
    for (const row of database.prepare<InstanceRow>(INSTANCES).all(JSON.stringify(some), ...names))
      yield [row, links.get(row.key) ?? []];
  }
}

/** Returns the distinct lines in sorted order. */
function distinct(lines: string | null): readonly string[] {
  return (lines?.split('\n') ?? []).sort().filter((line, index, all) => line !== all[index - 1]);
}

/**
 * Returns a function that parses one line of the query's `variables` column. For most variables, the line has only the name and
 * the first character of the value, which tells its type. Such lines repeat often, so their results are cached.
 */
function variableReader(
  pathsByName: ReadonlyMap<string | undefined, InstanceStatesQuery['paths']>,
): (line: string) => TypedVariable {
  const byLine = new Map<string, TypedVariable>();
  const byTypes = new Map<string, TypedVariable>();
  const read = (line: string): TypedVariable => {
    const [name, element, text] = JSON.parse(line) as StoredVariable;
    const values = element === null ? valuesIn(text, pathsByName.get(name)) : [];
    const types = JSON.stringify(element === null ? values : [name, element]);
    const variable = byTypes.getOrInsertComputed(types, () => ({ id: byTypes.size, values }));
    if (text.length <= 1) byLine.set(line, variable);
    return variable;
  };
  return (line) => byLine.get(line) ?? read(line);
}

function valuesIn(text: string, paths: InstanceStatesQuery['paths'] = []): readonly Value[] {
  const object: unknown = text.length > 1 ? JSON.parse(text) : undefined;
  return paths.flatMap((path): Value | readonly Value[] => {
    if (path.length === 1) return { path, type: TYPES[text.charAt(0)] ?? 'number' };
    const field = path
      .slice(1)
      .reduce<unknown>(
        (owner, name) =>
          typeof owner === 'object' && owner !== null && Object.hasOwn(owner, name)
            ? Reflect.get(owner, name)
            : undefined,
        object,
      );
    return field === undefined ? [] : { path, type: typeOf(field) };
  });
}

function typeOf(value: unknown): Value['type'] {
  const type = typeof value;
  if (type === 'string' || type === 'number' || type === 'boolean') return type;
  return value === null ? 'null' : Array.isArray(value) ? 'list' : 'object';
}
