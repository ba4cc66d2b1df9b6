// Figures over time, paths, slow instances and heat maps, against histories whose times are known.
import { FULL_ACCESS, keyFromText, keyToText } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { MAX_SAMPLED_INSTANCES, MAX_SAMPLED_ROWS } from '../src/limits.js';
import { countIn, percentileOf } from '../src/queries/performance/histogram.js';
import { runQuery } from '../src/queries/run-query.js';
import { removeExpired } from '../src/retention/remove-expired.js';
import { HOUR_MS } from '../src/storage/column-values.js';
import { openDatabase } from '../src/storage/open-database.js';
import { SCHEMA_STEPS } from '../src/storage/schema.js';
import { Scenario } from '@grevy/test-support/read-model/scenario';
import { wrongCounters } from './support/stored-truth.js';

const MINUTE_MS = 60_000;
const ORDER = `
process order
  start: startEvent
  choose: exclusiveGateway
  charge: serviceTask type=charge
  end: endEvent
  f1: start -> choose
  pay: choose -> charge if "=pays"
  skip: choose -> end if "=not(pays)"
  f2: charge -> end
`;

/** Version 1 has orders of 0, 10 and 90 minutes, the last with an incident. In version 2, one has waited for an hour. */
function orders() {
  const scenario = new Scenario();
  const { engine } = scenario;
  const fromHour = Math.ceil(engine.now / HOUR_MS);
  engine.advance(fromHour * HOUR_MS - engine.now);
  scenario.deploy(ORDER);
  scenario.create('order', '{"pays":false}');
  const paying = [scenario.create('order', '{"pays":true}'), scenario.create('order', '{"pays":true}')];
  const [quick, slow] = [scenario.activate('charge'), scenario.activate('charge')];
  engine.send('JOB', 'FAIL', slow, { retries: 0 });
  engine.advance(10 * MINUTE_MS);
  engine.send('JOB', 'COMPLETE', quick, {});
  engine.advance(80 * MINUTE_MS);
  engine.send('JOB', 'UPDATE_RETRIES', slow, { retries: 1 });
  engine.send(
    'INCIDENT',
    'RESOLVE',
    engine.records.find(({ valueType }) => valueType === 'INCIDENT').key,
    {},
  );
  engine.send('JOB', 'COMPLETE', slow, {});
  scenario.deploy(ORDER.replace('type=charge', 'type=other'));
  const waiting = scenario.create('order', '{"pays":true}');
  const { processDefinitionKey } = scenario.find('process-instances', waiting);
  const period = { fromHour, toHour: fromHour + 3 };
  const query = {
    processDefinitionKey,
    allVersions: true,
    ...period,
    intervalHours: 1,
    nowMs: engine.now + HOUR_MS,
  };
  return { scenario, query, period, paying, waiting };
}

const isAbout = (expectedMs: number) => expect.toSatisfy((ms) => Math.abs(ms / expectedMs - 1) < 0.1);

it('counts starts, ends and incidents by hour and by version', { tags: 'long' }, () => {
  const { scenario, query } = orders();
  const { total, intervals, versions } = scenario.ask('process-trend', query);
  expect(intervals).toMatchObject([
    { fromHour: query.fromHour, started: 3, hadIncident: 1, completed: 2 },
    { fromHour: query.fromHour + 1, started: 1, hadIncident: 0, completed: 1 },
  ]);
  expect(versions).toMatchObject([
    { version: 2, started: 1, completed: 0 },
    { version: 1, started: 3, completed: 3 },
  ]);
  expect([50, 95].map((percent) => percentileOf(total.durations, percent))).toEqual([
    isAbout(10 * MINUTE_MS),
    isAbout(90 * MINUTE_MS),
  ]);
  expect(scenario.ask('process-trend', { ...query, allVersions: false }).total.started).toBe(1);
  const stranger = { ...FULL_ACCESS, tenants: { kind: 'listed', tenantIds: ['other'] } };
  expect(runQuery(scenario.database, 'process-trend', query, stranger)).toMatchObject({ versions: [] });
});

it(
  'counts all versions of a process on a partition that lacks the version that was asked for',
  { tags: 'long' },
  () => {
    const { scenario, query } = orders();
    const process = { processDefinitionId: 'order', tenantId: '<default>' };
    const unknown = { ...query, processDefinitionKey: '2251799813689999', process };
    const stranger = { ...FULL_ACCESS, tenants: { kind: 'listed', tenantIds: ['other'] } };

    expect(scenario.ask('process-trend', unknown).total.started).toBe(4);
    expect(runQuery(scenario.database, 'process-trend', unknown, stranger)).toMatchObject({ versions: [] });
  },
);

it('keeps the steps that a migrated instance has run in its earlier version', () => {
  const scenario = new Scenario();
  const { engine } = scenario;
  const modelWith = (step: string) => `process order
    start: startEvent
    ${step}: task
    ship: serviceTask type=ship
    f1: start -> ${step}
    f2: ${step} -> ship`;
  scenario.deploy(modelWith('pay'));
  const key = keyFromText(scenario.create('order'));
  scenario.deploy(modelWith('bill'));
  scenario.create('order');
  const { processDefinitionKey } = engine.state.latestProcess('order', '<default>').value;
  const plan = { targetProcessDefinitionKey: processDefinitionKey, mapsEqualIds: true };
  engine.send('PROCESS_INSTANCE_MIGRATION', 'MIGRATE', key, { processInstanceKey: key, ...plan });
  for (const job of engine.records.filter(
    ({ valueType, intent }) => valueType === 'JOB' && intent === 'CREATED',
  ))
    engine.send('JOB', 'COMPLETE', job.key, {});
  scenario.catchUp();
  const fromHour = Math.floor(engine.now / HOUR_MS);
  const query = { processDefinitionKey: keyToText(processDefinitionKey), fromHour, toHour: fromHour + 2 };
  const { paths } = scenario.ask('process-paths', query);
  expect(paths.map(({ elements }) => elements.map(({ elementId }) => elementId).join()).sort()).toEqual([
    'start,bill,ship',
    'start,pay,ship',
  ]);
});

it('finds the paths, the slowest instances, and where they lost time', { tags: 'long' }, () => {
  const { scenario, query, paying, waiting } = orders();
  const { paths } = scenario.ask('process-paths', query);
  expect(paths.map((path) => `${path.sequenceFlowIds} ${countIn(path.durations)}`).sort()).toEqual([
    'f1,pay,f2 2',
    'f1,skip 1',
  ]);
  const atCharge = (durationMs: number) => ({ durationMs, elements: [{ elementId: 'charge', durationMs }] });
  expect(scenario.ask('slowest-instances', query)).toMatchObject({
    completed: [
      { processInstanceKey: paying[1], ...atCharge(90 * MINUTE_MS) },
      { processInstanceKey: paying[0], ...atCharge(10 * MINUTE_MS) },
      { durationMs: 0, elements: [] },
    ],
    running: [{ processInstanceKey: waiting, version: 2, ...atCharge(HOUR_MS) }],
  });
});

it('gives the heat map the time of waiting instances, also for a period', () => {
  const { scenario, query, period } = orders();
  const chargeIn = (asked) => {
    const { elements } = scenario.ask('element-times', { ...query, period: asked });
    const { finished, waiting } = elements.find(({ elementId }) => elementId === 'charge');
    return [countIn(finished), countIn(waiting), percentileOf(waiting, 50)];
  };
  expect(chargeIn(undefined)).toEqual([2, 1, isAbout(HOUR_MS)]);
  expect(chargeIn(period)).toEqual([2, 1, isAbout(HOUR_MS)]);
  expect(chargeIn({ ...period, fromHour: period.fromHour + 1 })).toEqual([0, 1, isAbout(HOUR_MS)]);
});

it('forgets the instances that retention removes', { tags: 'long' }, () => {
  const { scenario, query } = orders();
  const { projection, database } = scenario;
  while (removeExpired(projection, { afterEndMs: 0, ofProcess: {} }, query.nowMs)) projection.write();
  expect(scenario.ask('process-trend', query).total).toMatchObject({
    started: 1,
    hadIncident: 0,
    completed: 0,
  });
  expect(database.prepare('SELECT n FROM hourlyCounts').all()).toEqual([{ n: 1 }]);
  expect(wrongCounters(database)).toEqual([]);
});

it(
  'counts the instances of an older read model, and estimates from a sample where they are many',
  { tags: 'long' },
  () => {
    // given instances of which the slower quarter took another flow, a called one with an incident, and many waiting tokens
    const [count, waiting] = [3 * MAX_SAMPLED_INSTANCES, MAX_SAMPLED_ROWS + 1_000];
    const definition = 2 ** 45 + 1;
    const database = openDatabase(':memory:', SCHEMA_STEPS.slice(0, 7));
    database.exec(`
    INSERT INTO processes VALUES (1, 'order', 'a');
    INSERT INTO definitions (key, process, version, resourceName, isDeleted) VALUES (${definition}, 1, 1, '', 0);
    INSERT INTO elements (id, definition, elementId) VALUES (1, ${definition}, 'quick'), (2, ${definition}, 'slow');
    CREATE TEMP TABLE numbers AS WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r LIMIT ${waiting}) SELECT n FROM r;
    INSERT INTO processInstances (key, definition, process, parent, startedMs, since, state, endedMs, incidents)
      SELECT ${definition} + n, ${definition}, 1, iif(n = 2, ${definition} + 1, NULL), 1000 * n, 1, 1,
        1000 * n + iif(n % 4 = 0, 50000 + n, 100), 0 FROM numbers LIMIT ${count};
    INSERT INTO takenFlows SELECT key, iif(endedMs - startedMs > 100, 2, 1), 1, 1 FROM processInstances;
    INSERT INTO incidents (key, instance, element, errorType, message, messageHash, cause, createdMs, since, state)
      VALUES (1, ${definition} + 2, 1, 2, '', 1, 1, 1, 1, 1);
    INSERT INTO elementInstances (key, instance, element, type, startedMs, since, state, incidents, cardinality)
      SELECT 8 * n, 1, 1, 1, n, 1, 0, 0, 0 FROM numbers;
    INSERT INTO elementCounts VALUES (1, 0, ${waiting});
    ${SCHEMA_STEPS.slice(7).join('')}`);
    const query = {
      processDefinitionKey: String(2n ** 51n + 1n),
      fromHour: 0,
      toHour: 2,
      intervalHours: 1,
      nowMs: waiting,
    };
    const ask = (name) => runQuery(database, name, query, FULL_ACCESS);

    expect(ask('process-trend').total).toMatchObject({ started: count, completed: count, hadIncident: 2 });
    const { instances, sampledInstances, paths } = ask('process-paths');
    expect([instances, sampledInstances]).toEqual([count, MAX_SAMPLED_INSTANCES]);
    expect(countIn(paths.find((path) => path.sequenceFlowIds[0] === 'slow').durations)).toBe(count / 4);
    expect(ask('slowest-instances').completed.map(({ durationMs }) => durationMs - 50_000)).toEqual(
      Array.from({ length: 10 }, (_, index) => count - 4 * index),
    );
    const { isSampled, elements } = ask('element-times');
    expect([isSampled, Math.round(countIn(elements[0].waiting))]).toEqual([true, waiting]);
    expect(percentileOf(elements[0].waiting, 50)).toEqual(isAbout(waiting / 2));
    database.close();
  },
);
