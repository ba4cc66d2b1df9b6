// A history that stores variables as documents gives the same results as one that has a row for each, whatever happens to both.
// GREVY_RANDOM_RUNS and GREVY_FIRST_SEED choose the seeds.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FULL_ACCESS, isDocumentCreated, type Key, keyFromText, makeKey } from '@grevy/protocol';
import { seededRandom } from '@grevy/runtime';
import { compared, EVERYTHING, field, Scenario } from '@grevy/test-support/read-model/scenario';
import { search } from '@grevy/test-support/read-model/search';
import { afterAll, expect, it } from 'vitest';
import { ExportReader } from '../src/change-feed/export-reader.js';
import { ENTITIES } from '../src/entities/entities.js';
import { Projection } from '../src/projection/projection.js';
import type { Filter } from '../src/query.js';
import { mergeOlderFile } from '../src/restoring/older-file/merge-older-file.js';
import { salvage } from '../src/restoring/older-file/salvage.js';
import { removeExpired } from '../src/retention/remove-expired.js';
import { removeInstances } from '../src/retention/remove-instances.js';
import { removeUnusedRows } from '../src/retention/unused-rows.js';
import { ScrubPass } from '../src/scrub/scrub-pass.js';
import { countAll } from '../src/search/total.js';
import { copyInto } from '../src/storage/copy.js';
import { checkIntegrity } from '../src/storage/integrity.js';
import { openDatabase, withDatabase } from '../src/storage/open-database.js';
import type { Database } from '../src/storage/sqlite.js';
import { MEMBERS, UNINDEXED_DOCUMENTS } from '../src/storage/variables/relations.js';

const directory = mkdtempSync(join(tmpdir(), 'read-model-documents-'));
afterAll(() => rmSync(directory, { recursive: true }));

const MODEL = `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">
  <process id="p" isExecutable="true">
    <startEvent id="s" /><sequenceFlow id="f" sourceRef="s" targetRef="u" />
    <userTask id="u"><extensionElements><zeebe:userTask />
      <zeebe:ioMapping><zeebe:input source="=5" target="a" /></zeebe:ioMapping></extensionElements></userTask>
  </process>
</definitions>`;

const NAMES = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'é'];
const LONG = 'x'.repeat(62);
const NUMBERS = [0, 5, 50, 5.5, -5, -0.25, 1e21, 1e-7, 9007199254740991, 9007199254740990];
const STRINGS = ['', '5', '-7', 'A', 'A-1', 'A-10', 'A 1', 'A"\\', 'é', '\uff08', '😀', 'x\ny', '2024-05-06'];
const LONG_STRINGS = [LONG, `${LONG}x`, `${LONG}xy`, `${LONG}xz`, 'y'.repeat(1_500), 'z'.repeat(9_000)];
const VALUES = [...NUMBERS, ...STRINGS, ...LONG_STRINGS, true, null, [5, 'A'], { n: 5, s: 'A-1' }];
const PATTERNS = ['A*', 'A-1*', '*1', '5*', '?', 'é*', '😀*', '\ud83d*', `${LONG}x*`, '*'];
const PARTS = ['*-1*', '*xy*', '*é*', '*😀*', '*"*', '*\\\\*', '*.5*', '*5?'];

function chooser(seed: number) {
  const random = seededRandom(seed);
  const roll = (count: number) => Math.floor(random() * count);
  const one = <Item>(items: readonly Item[]): Item => items[roll(items.length)];
  const some = <Item>(items: readonly Item[], most: number) =>
    Array.from({ length: 1 + roll(most) }, () => one(items));
  // Some documents have more members than fit into a row.
  const padding = () => Array.from({ length: roll(12) === 0 ? 30 : 0 }, (_, index) => `v${index}`);
  const document = (most: number) =>
    JSON.stringify(
      Object.fromEntries([...padding(), ...some(NAMES, most)].map((name) => [name, one(VALUES)])),
    );
  const ofJson = () =>
    one([
      { operator: one(['$eq', '$eq', '$neq']), value: JSON.stringify(one(VALUES)) },
      {
        operator: one(['$in', '$notIn']),
        value: some(VALUES, one([4, 60])).map((each) => JSON.stringify(each)),
      },
      { operator: '$like', value: one([one(['"', '']) + one(PATTERNS), one(PARTS)]) },
      { operator: '$exists', value: roll(2) === 0 },
    ]);
  const scalar = () => String(one([...NUMBERS, ...STRINGS, ...LONG_STRINGS]));
  const ofText = () =>
    one([
      { operator: '$eq', value: scalar() },
      { operator: '$like', value: one([...PATTERNS, ...PARTS]) },
    ]);
  const ofOrder = () => ({ operator: one(['$gt', '$gte', '$lt', '$lte']), value: scalar() });
  const byVariable = (): Filter => ({ kind: 'variable', name: one(NAMES), comparison: ofJson() });
  const byValue = (): Filter =>
    one([
      { kind: 'value', isDeep: roll(2) === 0, comparison: ofText() },
      {
        kind: 'value',
        path: one(NAMES) + one(['', '', '.n', '.s']),
        comparison: one([ofText, ofOrder, ofOrder])(),
      },
    ]);
  return { roll, one, some, document, ofJson, byVariable, byValue };
}

/** Two histories of one engine. That of `scenario` gets documents, and is interrupted at random. */
class Twins {
  readonly scenario = new Scenario();
  readonly rows = new Projection(openDatabase(':memory:'), 1);
  readonly instances: Key[] = [];
  readonly choose: ReturnType<typeof chooser>;

  constructor(seed: number) {
    this.choose = chooser(seed);
    this.scenario.deploy(MODEL);
  }

  get projections() {
    return [this.scenario.projection, this.rows];
  }

  step(): void {
    const { scenario, instances } = this;
    const { roll, one, document } = this.choose;
    const kind = instances.length === 0 ? 0 : roll(10);
    if (kind < 6) instances.push(keyFromText(scenario.create('p', document(12))));
    else if (kind < 8) {
      const update = { scopeKey: one(instances), updateSemantics: 'LOCAL', variables: document(3) };
      scenario.engine.send('VARIABLE_DOCUMENT', 'UPDATE', -1, update);
    } else {
      const tasks = scenario.engine.records.filter((each) => each.valueType === 'USER_TASK');
      scenario.engine.send('USER_TASK', 'COMPLETE', one(tasks).key, { variables: document(3) });
    }
    if (roll(3) === 0) this.catchUp();
  }

  catchUp(): void {
    const { scenario } = this;
    const { roll } = this.choose;
    for (const record of scenario.engine.records) this.rows.apply(record);
    this.rows.write();
    const applyAll = () => {
      scenario.projection.tables.documents.sizes = { membersPerBlock: 40, pageLength: 24 };
      for (const record of scenario.engine.storedRecords) scenario.projection.apply(record);
    };
    applyAll();
    // A write fails after it has changed the pages. It is then repeated, or the process starts again.
    if (roll(3) === 0) {
      scenario.database.exec(
        "CREATE TRIGGER failing BEFORE UPDATE ON partitions BEGIN SELECT RAISE(ABORT, 'full'); END",
      );
      expect(() => scenario.projection.write()).toThrow('full');
      scenario.database.exec('DROP TRIGGER failing');
      if (roll(2) === 0) scenario.projection = new Projection(scenario.database, 1);
      applyAll();
    }
    scenario.projection.write(roll(2) * 100);
  }

  remove(keys: readonly Key[]): void {
    const retention = { afterEndMs: null, ofProcess: {} };
    for (const projection of this.projections) {
      removeInstances(projection.tables, keys, 1, true);
      projection.write();
      removeExpired(projection, retention, 1);
      Array.from(removeUnusedRows(projection, retention, 1));
    }
  }

  expectSameSearches(count: number, database = this.scenario.database): void {
    const { roll, one, some, ofJson, byVariable, byValue } = this.choose;
    const other = this.rows.tables.database;
    const all = (...filters: Filter[]): Filter => ({ kind: 'all', filters });
    const known = pageOf(other, 'variables', EVERYTHING).items;
    const ofKnown = (name: string) => field(name, one(known)[name]);
    for (let index = 0; index < count; index += 1) {
      const [kind, filter] = one([
        ['process-instances', byVariable()],
        ['process-instances', byValue()],
        ['process-instances', { kind: one(['all', 'any']), filters: [byVariable(), byValue()] }],
        ['process-instances', all(field('state', 'COMPLETED'), one([byVariable, byValue])())],
        ['user-tasks', { ...byVariable(), isLocal: roll(4) === 0 }],
        ['variables', all(...some([compared('value', ofJson()), ofKnown('name'), ofKnown('value')], 2))],
        ['variables', one([EVERYTHING, ...['variableKey', 'scopeKey', 'processInstanceKey'].map(ofKnown)])],
      ]);
      const fields = kind === 'variables' && roll(3) > 0 ? [one(['variableKey', 'name', 'value'])] : [];
      const sort = fields.map((name) => ({ field: name, order: one(['ASC', 'DESC']) }));
      const expectSame = (page) => {
        const expected = pageOf(other, kind, filter, { sort, page });
        expect(
          pageOf(database, kind, filter, { sort, page }),
          JSON.stringify({ kind, filter, sort, page }),
        ).toEqual(expected);
        return expected;
      };
      const { endCursor: cursor, totalItems } = expectSame({
        kind: 'offset',
        from: one([0, 0, 3]),
        limit: one([5, 500]),
      });
      if (cursor !== null) expectSame({ kind: one(['after', 'before']), cursor, limit: 7 });
      expect(countAll(database, ENTITIES[kind], filter, FULL_ACCESS), JSON.stringify({ kind, filter })).toBe(
        totalItems,
      );
    }
  }
}

function pageOf(database: Database, kind, filter: Filter, query = {}) {
  const page = { kind: 'offset', from: 0, limit: 10_000 };
  return search(database, ENTITIES[kind], { filter, sort: [], page, ...query }, FULL_ACCESS);
}

function exportedVariables(database: Database) {
  const reader = new ExportReader(database, 1, {
    maskedVariables: ['b'],
    includeVariables: [],
    excludeVariables: [],
  });
  const rows = [];
  for (let cursor = { table: 'variables', afterKey: 0 }; cursor?.table === 'variables';) {
    const { batches, next } = reader.copiedRows(cursor, 7);
    for (const batch of batches) rows.push(...batch.rows);
    cursor = next;
  }
  return rows;
}

/** The pages have the beginning of each indexed member's value, and no other. */
function expectExactPages(database: Database): void {
  const pages = database.prepare('SELECT * FROM valuePages').all();
  const valuesIn = (isNumeric: number) =>
    pages
      .filter((page) => page.isNumeric === isNumeric)
      .flatMap(({ name, entries }) =>
        entries.split('\n').map((entry) => `${name} ${entry.split('\u0001')[0]}`),
      );
  const indexed = database
    .prepare(
      `SELECT name, value FROM ${MEMBERS} WHERE documentKey NOT IN (SELECT d.key FROM ${UNINDEXED_DOCUMENTS})`,
    )
    .all();
  expect(valuesIn(0).sort()).toEqual(
    indexed.map(({ name, value }) => `${name} ${value.slice(0, 64)}`).sort(),
  );
  expect(valuesIn(1)).toHaveLength(indexed.filter(({ value }) => /^[-\d]/.test(value)).length);
  for (const { firstEntry, lastEntry, entries } of pages)
    expect([firstEntry, lastEntry]).toEqual([entries.split('\n')[0], entries.split('\n').at(-1)]);
}

const sizeOf = (database: Database, table: string) =>
  database.prepare(`SELECT count(*) AS n FROM ${table}`).get().n;

const FIRST_SEED = Number(process.env['GREVY_FIRST_SEED'] ?? 1);
const SEEDS = Array.from(
  { length: Number(process.env['GREVY_RANDOM_RUNS'] ?? 2) },
  (_, index) => FIRST_SEED + index,
);

it.for(SEEDS)('finds and exports the same variables as a history of rows, with the seed %i', (seed) => {
  const twins = new Twins(seed);
  const { database } = twins.scenario;
  for (let round = 0; round < 3; round += 1) {
    for (let step = 0; step < 30; step += 1) twins.step();
    twins.catchUp();
    twins.remove(twins.choose.some(twins.instances, 20));
    expectExactPages(database);
    twins.expectSameSearches(50);
  }
  expect(sizeOf(database, 'valueBlocks')).toBeGreaterThan(2);
  expect(sizeOf(twins.rows.tables.database, 'variableDocuments')).toBe(0);
  expect(exportedVariables(database)).toEqual(exportedVariables(twins.rows.tables.database));

  for (const key of twins.instances) twins.scenario.engine.send('PROCESS_INSTANCE', 'CANCEL', key, {});
  twins.catchUp();
  twins.remove(twins.instances);
  for (const table of ['variableDocuments', 'valuePages', 'valueBlocks'])
    expect(sizeOf(database, table)).toBe(0);
});

it.for(SEEDS)('passes a scrub between whose steps it changes, with the seed %i', { tags: 'long' }, (seed) => {
  const twins = new Twins(seed);
  const { database } = twins.scenario;
  let blockSteps = 0;
  const work = () => {
    for (let step = 0; step < 3; step += 1) twins.step();
    twins.catchUp();
    twins.remove(twins.choose.some(twins.instances, 3));
  };
  for (let round = 0; round < 10; round += 1) work();
  while (blockSteps < 25) {
    for (let pass = new ScrubPass(database); pass.step(); pass = new ScrubPass(database, pass.position)) {
      const { table, phase } = JSON.parse(pass.position);
      if (table !== 'valueBlocks' || phase !== 'lookups') continue;
      blockSteps += 1;
      work();
    }
    checkIntegrity(database);
  }
  expect(sizeOf(database, 'valueBlocks')).toBeGreaterThan(2);
});

it('continues in the middle of a document whose first members came one by one', () => {
  const scenario = new Scenario();
  scenario.deploy(MODEL);
  scenario.create('p', '{"b":1,"c":2,"d":3}');
  const { position } = scenario.engine.storedRecords.find(isDocumentCreated);
  scenario.catchUp(scenario.engine.records.filter((record) => record.position <= position));
  expect(scenario.search('variables').items.map(({ name }) => name)).toEqual(['b', 'c', 'd', 'a']);
});

it('salvages documents, and merges them into a history that has missed their later values', async () => {
  const twins = new Twins(7);
  const [file, older, salvaged] = ['current', 'older', 'salvaged'].map((name) =>
    join(directory, `${name}.db`),
  );
  for (let step = 0; step < 30; step += 1) twins.step();
  twins.catchUp();
  copyInto(twins.scenario.database, file);
  for (let step = 0; step < 30; step += 1) twins.step();
  twins.catchUp();
  copyInto(twins.scenario.database, older);
  withDatabase(file, (database) => {
    const projection = new Projection(database, 1);
    projection.beginRestoring({ position: twins.rows.position + 1, timestamp: 1 });
    projection.endRestoring(twins.rows.position + 1);
    projection.write();
    database.exec(`UPDATE processInstances SET isOutcomeUnknown = 1;
      UPDATE historyGaps SET untilPosition = untilPosition + 1`);
  });
  await salvage(older, salvaged, 0);
  mergeOlderFile(file, salvaged, { partitionIds: [1], deletions: [], nowMs: 1 });
  withDatabase(file, (database) => {
    expectExactPages(database);
    expect(sizeOf(database, MEMBERS)).toBeGreaterThan(0);
    expect(pageOf(database, 'variables', EVERYTHING)).toEqual(
      pageOf(twins.rows.tables.database, 'variables', EVERYTHING),
    );
  });
});

it('salvages the other documents if one cannot be parsed', async () => {
  const scenario = new Scenario();
  const [file, damaged, salvaged] = ['new', 'unparsed', 'parsed'].map((name) =>
    join(directory, `${name}.db`),
  );
  scenario.deploy(MODEL);
  for (const value of ['lost', 'kept']) scenario.create('p', JSON.stringify({ b: value, c: 1 }));
  for (const record of scenario.engine.storedRecords) scenario.projection.apply(record);
  scenario.projection.write();
  copyInto(scenario.database, damaged);
  withDatabase(damaged, (database) =>
    database.exec("UPDATE variableDocuments SET texts = substr(texts, 2) WHERE texts LIKE '%lost%'"),
  );
  withDatabase(file, (database) => {
    const projection = new Projection(database, 1);
    projection.beginRestoring({ position: scenario.projection.position + 2, timestamp: 1 });
    projection.endRestoring(scenario.projection.position + 2);
    projection.write();
  });

  const { damagedTables } = await salvage(damaged, salvaged, 0);
  mergeOlderFile(file, salvaged, { partitionIds: [1], deletions: [], nowMs: 1 });

  expect(damagedTables).toEqual(['variableDocuments']);
  const { items } = withDatabase(file, (database) => pageOf(database, 'variables', field('name', 'b')));
  expect(items.map(({ value }) => value)).toEqual(['"kept"']);
});

it('keeps the blocks of partitions apart in a file that they share, and passes the scrub', () => {
  const database = openDatabase(':memory:');
  const keys: number[] = [];
  // Each partition gets blocks and unindexed documents, except for the second, which has no block yet.
  for (const [partitionId, count] of [
    [3, 8],
    [2, 2],
    [1, 7],
  ]) {
    const projection = new Projection(database, partitionId);
    const { documents, names } = projection.tables;
    documents.sizes = { membersPerBlock: 3, pageLength: 1 };
    for (let index = 1; index <= count; index += 1) {
      const key = makeKey(partitionId, index);
      const members = { names: [names.idOf('a')], texts: ['"A"'] };
      documents.add({ key, instance: key, changedMs: 0, since: index, actor: null, ...members });
      projection.write();
      keys.push(key);
    }
  }
  expect(sizeOf(database, 'valueBlocks')).toBe(4);
  expectExactPages(database);
  const { items } = pageOf(database, 'variables', field('value', '"A"'));
  expect(items.map(({ variableKey }) => keyFromText(variableKey))).toEqual(
    keys.sort((one, other) => one - other),
  );
  for (const pass = new ScrubPass(database); pass.step(););
});
