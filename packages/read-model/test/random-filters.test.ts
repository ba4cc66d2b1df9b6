// After random work, filters by variable find the instances that a naive evaluation of the records finds.
// GREVY_RANDOM_RUNS sets how many processes are tried.
// @module-tag long
import { type AnyRecord, FULL_ACCESS, type Key, keyToText, NO_KEY } from '@grevy/protocol';
import { expect, it } from 'vitest';
import type { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { processArbitrary } from '@grevy/test-support/models/random-block';
import { RandomClient, type Roll } from '@grevy/test-support/engine/random-client';
import { RandomMigrations } from '@grevy/test-support/models/random-versions';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';
import { PROCESS_INSTANCE_FIELDS } from '../src/entities/process-instances/fields.js';
import { Projection } from '../src/projection/projection.js';
import type { Comparison, Filter } from '../src/query.js';
import { variablesWithValue } from '../src/search/business-value.js';
import { variablesLike } from '../src/search/variable-filters.js';
import { hasCurrentVariable } from '../src/search/current-variables.js';
import { join, NEVER } from '../src/search/sql-conditions.js';
import { countAll } from '../src/search/total.js';
import { openDatabase } from '../src/storage/open-database.js';
import type { Database } from '../src/storage/sqlite.js';
import { search } from '@grevy/test-support/read-model/search';
import * as fc from 'fast-check';

const RUNS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 12);
const STEPS = 40;
const FILTERS_PER_CHECK = 12;

/** The processes and their messages set the first three. The last one exists only as a local variable. */
const NAMES = ['x', 'item', 'loopCounter', 'note'];
const NUMBERS = ['0', '1', '2', '3'];

interface Variable {
  readonly scopeKey: Key;
  readonly name: string;
  readonly value: string;
}

/** The variables of each process instance that count: those that it has now, or had when it began to end. */
function currentVariables(records: readonly AnyRecord[]): ReadonlyMap<Key, readonly Variable[]> {
  const variables = new Map<Key, Variable>();
  const elementsOf = new Map<Key, Key[]>();
  /** The position of the command that has completed or terminated each element, or has begun to terminate each process. */
  const [completedBy, terminatedBy] = [new Map<Key, number>(), new Map<Key, number>()];
  for (const { recordType, valueType, intent, key, value, sourceRecordPosition } of records) {
    if (recordType !== 'EVENT') continue;
    if (valueType === 'VARIABLE' && (intent === 'CREATED' || intent === 'UPDATED')) variables.set(key, value);
    if (valueType !== 'PROCESS_INSTANCE') continue;
    if (value.bpmnElementType === 'PROCESS') {
      if (intent === 'ELEMENT_ACTIVATING') elementsOf.set(key, []);
      if (intent === 'ELEMENT_TERMINATING') terminatedBy.set(key, sourceRecordPosition);
    } else if (intent === 'ELEMENT_ACTIVATING') elementsOf.get(value.processInstanceKey).push(key);
    else if (intent === 'ELEMENT_COMPLETED') completedBy.set(key, sourceRecordPosition);
    else if (intent === 'ELEMENT_TERMINATED') terminatedBy.set(key, sourceRecordPosition);
  }
  const variablesOf = (key: Key) => [...variables.values()].filter(({ scopeKey }) => scopeKey === key);
  const endOf = (key: Key) => terminatedBy.get(key) ?? Infinity;
  return new Map(
    [...elementsOf].map(([instance, elements]) => {
      const own = variablesOf(instance);
      const local = elements
        .filter((key) => !completedBy.has(key) && endOf(key) >= endOf(instance))
        .flatMap(variablesOf)
        .filter(({ name }) => !own.some((each) => each.name === name));
      return [instance, [...own, ...local]];
    }),
  );
}

function meets(text: string, { operator, value }: Comparison): boolean {
  if (operator === '$exists') return true;
  if (operator === '$like') return text.startsWith(value.slice(0, -1));
  if (operator === '$gt') return Number(text) > Number(value);
  return [value].flat().includes(text) === (operator === '$eq' || operator === '$in');
}

function matches(variables: readonly Variable[], filter: Filter): boolean {
  if (filter.kind === 'all') return filter.filters.every((each) => matches(variables, each));
  if (filter.kind === 'any') return filter.filters.some((each) => matches(variables, each));
  const name = filter.kind === 'variable' ? filter.name : filter.path;
  const { comparison } = filter;
  const isFound = variables.some(
    (each) => (name ?? each.name) === each.name && meets(each.value, comparison),
  );
  return comparison.value === false ? !isFound : isFound;
}

function randomFilter(roll: Roll, depth = 0): Filter {
  const one = <T>(items: readonly T[]): T => items[roll(items.length)];
  if (depth < 2 && roll(4) === 0) {
    return {
      kind: one(['all', 'any']),
      filters: [randomFilter(roll, depth + 1), randomFilter(roll, depth + 1)],
    };
  }
  const [name, value, other] = [one(NAMES), one(NUMBERS), one(NUMBERS)];
  const variable = (operator, value): Filter => ({ kind: 'variable', name, comparison: { operator, value } });
  const business = (path, operator, value): Filter => ({
    kind: 'value',
    path,
    comparison: { operator, value },
  });
  return one([
    variable('$eq', value),
    variable('$neq', value),
    variable('$in', [value, other]),
    variable('$notIn', [value, other]),
    variable('$like', `${value}*`),
    variable('$exists', true),
    variable('$exists', false),
    business(name, '$eq', value),
    business(name, '$gt', value),
    business(undefined, '$eq', value),
  ]);
}

/** What an operator may do to a running instance. */
function intervene(partition: EngineDriver, roll: Roll): void {
  const running = [...partition.state.elementInstances.entries()];
  const [key, element] = running[roll(Math.max(1, running.length))] ?? [];
  if (element === undefined) return;
  const { processInstanceKey, elementId } = element.value;
  const choice = roll(10);
  if (choice < 7) {
    const name = key === processInstanceKey ? NAMES[roll(2)] : NAMES[roll(NAMES.length)];
    const variables = `{"${name}":${roll(3)}}`;
    partition.send('VARIABLE_DOCUMENT', 'UPDATE', NO_KEY, {
      scopeKey: key,
      updateSemantics: 'LOCAL',
      variables,
    });
  } else if (choice < 9) {
    const restart = { elementId, ancestorScopeKey: NO_KEY, ancestorScopeKeys: [], variableInstructions: [] };
    partition.send('PROCESS_INSTANCE_MODIFICATION', 'MODIFY', processInstanceKey, {
      processInstanceKey,
      activateInstructions: choice === 7 ? [restart] : [],
      terminateInstructions: [{ elementInstanceKey: key, elementId: '' }],
    });
  } else partition.send('PROCESS_INSTANCE', 'CANCEL', processInstanceKey, {});
}

/** An instance that waits for its `canceling` listeners cannot be migrated. */
function isTerminating({ state }: EngineDriver): boolean {
  return [...state.elementInstances.entries()].some(([, element]) => element.state === 'ELEMENT_TERMINATING');
}

/** A search tries each instance only where very many have the variable, so this test asks for that way itself. */
function triedKeys(database: Database, filter: Filter): readonly number[] {
  const { sql, parameters } = hasCurrentVariable(
    filter.kind === 'value'
      ? join(variablesWithValue(database, filter), 'OR')
      : (variablesLike(database, filter) ?? NEVER),
  );
  return database
    .prepare(`SELECT key FROM processInstances WHERE ${sql} ORDER BY key`)
    .all(...parameters)
    .map(({ key }) => key);
}

function expectSameInstances(database: Database, records: readonly AnyRecord[], roll: Roll): void {
  const instances = [...currentVariables(records)].sort(([one], [other]) => one - other);
  for (let count = 0; count < FILTERS_PER_CHECK; count += 1) {
    const filter = randomFilter(roll);
    const described = JSON.stringify(filter);
    const keys = instances.filter(([, variables]) => matches(variables, filter)).map(([key]) => key);
    const page = { kind: 'offset', from: 0, limit: 10_000 } as const;
    const { items } = search(database, PROCESS_INSTANCE_FIELDS, { filter, sort: [], page }, FULL_ACCESS);
    const found = items.map(({ processInstanceKey }) => processInstanceKey);
    expect(found, described).toEqual(keys.map(keyToText));
    expect(countAll(database, PROCESS_INSTANCE_FIELDS, filter, FULL_ACCESS), described).toBe(keys.length);
    if ('comparison' in filter && filter.comparison.value !== false) {
      expect(triedKeys(database, filter), described).toEqual(keys);
    }
  }
}

it(
  'finds instances by the variables that they have now or had at their end',
  { timeout: 60_000 + RUNS * 2_000 },
  async () => {
    await fc.assert(
      fc.property(processArbitrary, fc.iterator(fc.nat(999), { minLength: Infinity }), (process, dice) => {
        const roll: Roll = (below) => (dice.next().value ?? 0) % below;
        const cluster = new TestCluster(1);
        const client = new RandomClient(cluster, process, roll);
        const migrations = new RandomMigrations(cluster, process, [], roll);
        client.deploy();
        const database = openDatabase(':memory:');
        const projection = new Projection(database, 1);
        for (let step = 1; step <= STEPS; step += 1) {
          if (step % 8 === 1) client.create();
          client.step();
          // Where the model terminates an instance, only the time tells its end from what came before.
          cluster.advance(1);
          if (roll(8) === 0 && !isTerminating(cluster.partition(1))) migrations.migrateSomething();
          else intervene(cluster.partition(1), roll);
          cluster.advance(1);
          if (step % 8 > 0) continue;
          const { records } = cluster.partition(1);
          for (const record of records.slice(projection.writtenPosition)) projection.apply(record);
          projection.write();
          expectSameInstances(database, records, roll);
        }
        database.close();
      }),
      { numRuns: RUNS, endOnFailure: true },
    );
  },
);
