// Several read models, each of one partition, answer together as one does that knows all partitions.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FULL_ACCESS, type Key, keyFromText, keyToText, NO_KEY, partitionOfKey } from '@grevy/protocol';
import * as fc from 'fast-check';
import { afterAll, expect, it } from 'vitest';
import { batchOperationScene } from '@grevy/test-support/engine/batch-operation-scene';
import { processArbitrary } from '@grevy/test-support/models/random-block';
import { RandomClient, type Roll } from '@grevy/test-support/engine/random-client';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';
import { ENTITIES } from '../src/entities/entities.js';
import { Projection } from '../src/projection/projection.js';
import type { EntityKind, Page, PageRequest, Row, SortField } from '../src/query.js';
import type { ReadModel } from '../src/read-model.js';
import { openDatabase } from '../src/storage/open-database.js';
import { keepOnlyPartition } from '../src/restoring/partition-copy.js';
import { EVERYTHING, field } from '@grevy/test-support/read-model/scenario';
import { mergedOf, StoredReadModel } from './support/stored-read-model.js';

const PARTITIONS = [1, 2, 3];
const RUNS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 4);
const STEPS = 60;
/** Of which all read models have some. */
const MERGED_KINDS = (Object.keys(ENTITIES) as EntityKind[]).filter(
  (kind) => !kind.startsWith('decision-') && !kind.startsWith('batch-') && kind !== 'process-definitions',
);

const directory = mkdtempSync(join(tmpdir(), 'read-models-'));
let files = 0;
let runs = 0;
afterAll(() => {
  rmSync(directory, { recursive: true });
});

/** What some partitions have written. */
function readModelOf(
  cluster: TestCluster,
  partitionIds: readonly number[],
  keptPartition?: number,
): StoredReadModel {
  files += 1;
  const file = join(directory, `${files}.db`);
  const database = openDatabase(file);
  for (const partitionId of partitionIds) {
    const projection = new Projection(database, partitionId);
    for (const record of cluster.partition(partitionId).records) projection.apply(record);
    projection.write();
  }
  database.close();
  if (keptPartition !== undefined) keepOnlyPartition(file, keptPartition);
  return new StoredReadModel(file);
}

function both(cluster: TestCluster): { readonly whole: ReadModel; readonly merged: ReadModel } {
  // Every other run divides the file of a single broker, as the restore of its backup into a cluster does.
  const isDivided = (runs += 1) % 2 === 0;
  const ofEach = PARTITIONS.map((id) =>
    isDivided ? readModelOf(cluster, PARTITIONS, id) : readModelOf(cluster, [id]),
  );
  return { whole: readModelOf(cluster, PARTITIONS), merged: mergedOf(ofEach) };
}

async function afterRandomWork(check: (models: ReturnType<typeof both>, roll: Roll) => Promise<void>) {
  await fc.assert(
    fc.property(
      processArbitrary,
      fc.iterator(fc.nat(999), { minLength: Infinity }),
      async (process, dice) => {
        const roll: Roll = (below) => (dice.next().value ?? 0) % below;
        const cluster = new TestCluster(PARTITIONS.length);
        const client = new RandomClient(cluster, process, roll);
        client.deploy();
        for (let step = 0; step < STEPS; step += 1) {
          if (step % 5 === 0) client.create();
          client.step();
        }
        await check(both(cluster), roll);
      },
    ),
    { numRuns: RUNS, endOnFailure: true },
  );
}

const search = (
  model: ReadModel,
  kind: EntityKind,
  sort: readonly SortField[],
  page: PageRequest,
): Promise<Page> => model.search(kind, { filter: EVERYTHING, sort, page }, FULL_ACCESS);

/** All rows, page by page, and back again. */
async function paged(model: ReadModel, kind: EntityKind, sort: readonly SortField[], limit: number) {
  const forwards: Row[] = [];
  let page = await search(model, kind, sort, { kind: 'offset', from: 0, limit });
  for (;;) {
    forwards.push(...page.items);
    if (page.endCursor === null || page.items.length < limit) break;
    const next = await search(model, kind, sort, { kind: 'after', cursor: page.endCursor, limit });
    if (next.items.length === 0) break;
    page = next;
  }
  const backwards: Row[] = [...page.items];
  while (page.startCursor !== null) {
    page = await search(model, kind, sort, { kind: 'before', cursor: page.startCursor, limit });
    backwards.unshift(...page.items);
  }
  return { forwards, backwards };
}

it('searches give the same rows in the same order, whatever they are sorted by and however they are paged', async () => {
  const partitions = new Set<number>();
  await afterRandomWork(async ({ whole, merged }, roll) => {
    for (const kind of MERGED_KINDS) {
      const fields = Object.keys(ENTITIES[kind].fields);
      const sort = Array.from({ length: roll(3) }, () => ({
        field: fields[roll(fields.length)] ?? '',
        order: roll(2) === 0 ? ('ASC' as const) : ('DESC' as const),
      }));
      const everything = { kind: 'offset', from: 0, limit: 10_000 } as const;
      const expected = await search(whole, kind, sort, everything);
      for (const row of kind === 'process-instances' ? expected.items : []) {
        partitions.add(partitionOfKey(keyFromText(String(row['processInstanceKey'])) ?? NO_KEY));
      }
      const context = `${kind} by ${JSON.stringify(sort)}`;

      const { items, totalItems } = await search(merged, kind, sort, everything);
      const { forwards, backwards } = await paged(merged, kind, sort, 1 + roll(9));
      const from = roll(items.length + 1);
      const some = await search(merged, kind, sort, { kind: 'offset', from, limit: 5 });

      expect(items, context).toEqual(expected.items);
      expect(totalItems, context).toBe(expected.totalItems);
      expect(forwards, context).toEqual(expected.items);
      expect(backwards, context).toEqual(expected.items);
      expect(some.items, context).toEqual(expected.items.slice(from, from + 5));
    }
  });
  expect(partitions.size).toBe(PARTITIONS.length);
});

it('queries about a definition are answered for all partitions, those about an instance by its own', async () => {
  await afterRandomWork(async ({ whole, merged }) => {
    const first = { kind: 'offset', from: 0, limit: 1000 } as const;
    const [definition] = (await search(whole, 'process-definitions', [], first)).items;
    const processDefinitionKey = String(definition?.['processDefinitionKey']);
    const { items: instances } = await search(whole, 'process-instances', [], first);
    const same = async (ask: (model: ReadModel) => Promise<unknown>) => {
      expect(await ask(merged)).toEqual(await ask(whole));
    };
    /** Without an order of their own. */
    const sameSet = async (ask: (model: ReadModel) => Promise<readonly unknown[]>) => {
      const [one, other] = await Promise.all([ask(merged), ask(whole)]);
      expect(new Set(one.map((each) => JSON.stringify(each)))).toEqual(
        new Set(other.map((each) => JSON.stringify(each))),
      );
    };
    const of = { processDefinitionKey };
    const day = { from: '2024-05-01T00:00:00Z', to: '2024-05-03T00:00:00Z' };
    const page = { sort: [], from: 0, limit: 10 };

    await sameSet((model) =>
      model.ask('element-statistics', { of: { ...of, filter: EVERYTHING } }, FULL_ACCESS),
    );
    await sameSet((model) => model.ask('element-durations', { ...of }, FULL_ACCESS));
    await sameSet((model) => model.ask('sequence-flows', { of }, FULL_ACCESS));
    const hourOf = (date: string) => Date.parse(date) / 3_600_000;
    const period = { fromHour: hourOf(day.from), toHour: hourOf(day.to) };
    const selection = { ...of, ...period, allVersions: true, nowMs: Date.parse(day.to) };
    await same((model) => model.ask('process-trend', { ...selection, intervalHours: 1 }, FULL_ACCESS));
    await sameSet(async (model) =>
      (await model.ask('process-paths', selection, FULL_ACCESS)).paths.map((path) => [
        path.sequenceFlowIds.toSorted(),
        path.durations,
      ]),
    );
    await same(async (model) => {
      const { completed, running } = await model.ask('slowest-instances', selection, FULL_ACCESS);
      return [completed, running].map((list) => list.map(({ durationMs }) => durationMs));
    });
    for (const asked of [period, undefined]) {
      await sameSet(
        async (model) =>
          (await model.ask('element-times', { ...selection, period: asked }, FULL_ACCESS)).elements,
      );
    }
    await same((model) => model.ask('usage', { ...day }, FULL_ACCESS));
    await same((model) =>
      model.ask('incident-trend', { ...day, processDefinitionKey: undefined }, FULL_ACCESS),
    );
    for (const by of ['process', 'version'] as const) {
      await same((model) =>
        model.ask('definition-statistics', { by, processDefinitionId: undefined, ...page }, FULL_ACCESS),
      );
    }
    await same((model) => model.ask('incident-statistics', { by: 'error', ...page }, FULL_ACCESS));
    await sameSet(async (model) => {
      const { shares, tasks } = await model.ask('task-workload', { now: day.to }, FULL_ACCESS);
      // Of tasks that were created in the same millisecond, either may be named as the oldest.
      return [
        ...shares.map((each) => ({ ...each, oldestUserTaskKey: '', processInstanceKey: '' })),
        ...tasks,
      ];
    });
    await same((model) => model.ask('finished-instances', { until: day.to }, FULL_ACCESS));
    await same(async (model) => {
      const types = await model.ask('job-types', {}, FULL_ACCESS);
      return types.map(({ type, waiting, activated, failed }) => ({ type, waiting, activated, failed }));
    });
    await same(async (model) => {
      const groups = await model.ask(
        'incident-groups',
        {
          recentSince: '2024-05-01T12:00:00Z',
          processDefinitionKey: undefined,
          limit: 100,
        },
        FULL_ACCESS,
      );
      return groups.reduce((sum, { activeIncidents }) => sum + activeIncidents, 0);
    });
    await same(async (model) => {
      const query = { processInstanceKey: undefined, limit: 7 };
      const newest = await model.ask('command-log', { ...query, before: undefined }, FULL_ACCESS);
      const { partitionId = 1, position = 0 } = newest.at(-1) ?? {};
      return [
        newest,
        await model.ask('command-log', { ...query, before: { partitionId, position } }, FULL_ACCESS),
      ];
    });
    await same((model) =>
      model.ask('definition-resource', { kind: 'any', key: processDefinitionKey }, FULL_ACCESS),
    );
    for (const processInstanceKey of instances.map((row) => String(row['processInstanceKey']))) {
      const query = { processInstanceKey };
      await same((model) => model.find('process-instances', processInstanceKey, FULL_ACCESS));
      await same((model) => model.ask('instance-steps', query, FULL_ACCESS));
      await same((model) => model.ask('call-hierarchy', query, FULL_ACCESS));
      await same((model) => model.ask('look-up', { key: processInstanceKey }, FULL_ACCESS));
    }
  });
});

it('statistics leave out a deleted definition that has drained', async () => {
  const { cluster, coordinator, instances, events } = batchOperationScene(3, 1);
  const cancel = (key: Key) =>
    cluster.partition(partitionOfKey(key)).send('PROCESS_INSTANCE', 'CANCEL', key, {});
  const expectRunning = async (counts: readonly number[]) => {
    const ofEach = PARTITIONS.map((id) => readModelOf(cluster, [id]));
    for (const model of [readModelOf(cluster, PARTITIONS), mergedOf(ofEach)]) {
      for (const by of ['process', 'version'] as const) {
        const query = { by, processDefinitionId: undefined, sort: [], from: 0, limit: 9 };
        const { items } = await model.ask('definition-statistics', query, FULL_ACCESS);
        expect(items.map((item) => item['activeInstancesWithoutIncidentCount'])).toEqual(counts);
      }
    }
  };
  const [first, ...others] = instances;
  cancel(first);
  const resourceKey = events('PROCESS')[0].value.processDefinitionKey;
  coordinator.send('RESOURCE_DELETION', 'DELETE', resourceKey, { resourceKey });
  cluster.deliver();
  await expectRunning([2]);

  others.forEach(cancel);
  cluster.advance(200);

  await expectRunning([]);
});

it('a batch operation is shown as cancelled only when every partition has stopped', async () => {
  const { cluster, instances, start, step, control } = batchOperationScene(3, 2);
  const key = start('CANCEL_PROCESS_INSTANCE', instances);
  step(1);
  const expectState = async (state: string, openItemStates: readonly string[]) => {
    for (const model of Object.values(both(cluster))) {
      const find = async (kind: EntityKind, value: string) => {
        const filter = field('state', value);
        const page = { kind: 'offset', from: 0, limit: 9 } as const;
        return (await model.search(kind, { filter, sort: [], page }, FULL_ACCESS)).items;
      };
      const operation = await model.find('batch-operations', keyToText(key), FULL_ACCESS);
      expect(operation).toMatchObject({ state, operationsTotalCount: 6, operationsCompletedCount: 3 });
      expect(operation.endDate === null).toBe(state === 'ACTIVE');
      for (const other of ['ACTIVE', 'CANCELED']) {
        expect(await find('batch-operations', other)).toEqual(other === state ? [operation] : []);
        const items = await find('batch-operation-items', other);
        expect(items).toHaveLength(openItemStates.filter((each) => each === other).length);
      }
    }
  };

  cluster.hold();
  control('CANCEL', key);
  await expectState('ACTIVE', ['CANCELED', 'ACTIVE', 'ACTIVE']);
  cluster.release();
  await expectState('CANCELED', ['CANCELED', 'CANCELED', 'CANCELED']);
});
