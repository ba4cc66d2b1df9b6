import { asItems, HISTORY_ENTRIES, keyToText, makeKey, NO_KEY, VALUE_TYPES } from '@grevy/protocol';
import { exportedState, importState, sendImport } from '@grevy/test-support/engine/moved-state';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { field, Scenario } from '@grevy/test-support/read-model/scenario';
import { describe, expect, it } from 'vitest';
import { completesStoredParts } from '../src/entities/imports/projection.js';
import { durationBucket } from '../src/storage/duration-buckets.js';

const MODEL = `process order
  start: startEvent
  work: serviceTask type=work
  f1: start -> work`;

const key = (counter: number) => makeKey(1, counter);
const DEFINITION = { processDefinitionKey: key(100), bpmnProcessId: 'old', version: 3 };
const INSTANCE = key(101);
const OF_INSTANCE = { ...DEFINITION, processInstanceKey: INSTANCE };

const entry = (type: keyof typeof HISTORY_ENTRIES, fields: object) => ({
  type,
  value: HISTORY_ENTRIES[type].create(fields),
});
const element = (
  counter: number,
  elementId: string,
  bpmnElementType: string,
  [startedMs, endedMs]: number[],
) =>
  entry('ELEMENT_INSTANCE', {
    ...{ key: key(counter), startedMs, endedMs },
    value: VALUE_TYPES.PROCESS_INSTANCE.value.create({
      ...OF_INSTANCE,
      elementId,
      bpmnElementType,
      flowScopeKey: INSTANCE,
    }),
  });
const variable = (counter: number, value: string, fields = {}) =>
  entry('VARIABLE', {
    key: key(counter),
    value: VALUE_TYPES.VARIABLE.value.create({
      ...OF_INSTANCE,
      scopeKey: INSTANCE,
      name: `v${counter}`,
      value,
      ...fields,
    }),
  });

const PAST = [
  entry('PROCESS', { value: VALUE_TYPES.PROCESS.value.create({ ...DEFINITION, resourceName: 'old.bpmn' }) }),
  element(101, 'old', 'PROCESS', [1_000, 3_000]),
  element(103, 'work', 'SERVICE_TASK', [1_000, 2_000]),
  element(102, 'start', 'START_EVENT', [1_000, 1_000]),
  entry('SEQUENCE_FLOW', { key: INSTANCE, ...DEFINITION, elementId: 'f1', count: 2 }),
  variable(104, '1'),
];

function withLowestKey() {
  const scenario = new Scenario();
  const send = (...entries: object[]) =>
    scenario.engine.send('HISTORY', 'IMPORT', NO_KEY, { entries: asItems(entries) });
  const raise = () =>
    scenario.engine.send('LOWEST_KEY', 'RAISE', NO_KEY, { counter: 1_000, previousCounter: 0 });
  return { scenario, send, raise };
}

describe('imported history', () => {
  it('is rejected while the partition may issue its keys', () => {
    expect(withLowestKey().send(...PAST)).toMatchObject({
      kind: 'rejected',
      reason: expect.stringContaining('may issue the same key'),
    });
  });

  it('has its own times, and is counted once however often it comes', () => {
    const { scenario, send, raise } = withLowestKey();
    raise();
    send(...PAST, ...PAST);
    send(...PAST.slice(0, -1), variable(104, '2'));

    expect(scenario.search('process-instances').items).toMatchObject([
      {
        state: 'COMPLETED',
        processDefinitionVersion: 3,
        startDate: '1970-01-01T00:00:01.000Z',
        endDate: '1970-01-01T00:00:03.000Z',
      },
    ]);
    expect(scenario.search('process-definitions').items).toMatchObject([{ state: 'DELETED' }]);
    expect(scenario.search('variables').items).toMatchObject([{ value: '1' }]);
    const total = (table: string) => scenario.database.prepare(`SELECT total(n) AS n FROM ${table}`).get().n;
    expect(['instanceCounts', 'elementCounts', 'flowCounts', 'usageCounts'].map(total)).toEqual([1, 2, 2, 0]);
    const events = scenario.ask('instance-events', {
      processInstanceKey: keyToText(INSTANCE),
      limit: 100,
      allSteps: true,
    });
    const dates = events.items.map(({ date }) => date);
    expect([events.items[0].kind, events.items.at(-1).kind]).toEqual([
      'INSTANCE_STARTED',
      'INSTANCE_COMPLETED',
    ]);
    expect(dates).toEqual([...dates].sort());
    expect(events.omissions).toEqual(['BEFORE_HISTORY']);
    const { steps } = scenario.ask('instance-steps', { processInstanceKey: keyToText(INSTANCE) });
    expect(
      steps
        .filter(({ elementId }) => elementId !== null)
        .map(({ kind, elementId }) => `${kind} ${elementId}`),
    ).toEqual([
      'ELEMENT_STARTED start',
      'ELEMENT_COMPLETED start',
      'ELEMENT_STARTED work',
      'ELEMENT_COMPLETED work',
    ]);
  });

  it('adds nothing to an instance of its own, of another tenant, or one that is gone', () => {
    const { scenario, send, raise } = withLowestKey();
    scenario.deploy(MODEL);
    const own = scenario.create('order');
    const { key: ownKey } = scenario.engine.records.find(({ intent }) => intent === 'ELEMENT_ACTIVATING');
    raise();
    const strays = [
      variable(105, '1', { processInstanceKey: ownKey, scopeKey: key(999) }),
      variable(106, '1', { tenantId: 'blue' }),
      variable(107, '1', { processInstanceKey: key(900), scopeKey: key(900) }),
    ];
    expect(send(...PAST, ...strays)).toMatchObject({ kind: 'accepted' });

    expect(scenario.search('variables').items).toMatchObject([{ name: 'v104' }]);
    expect(scenario.search('process-instances', field('processInstanceKey', own)).items).toMatchObject([
      { state: 'ACTIVE' },
    ]);
  });
});

it('keeps when an imported incident was resolved', () => {
  const { scenario, send, raise } = withLowestKey();
  raise();
  const value = VALUE_TYPES.INCIDENT.value.create({
    ...OF_INSTANCE,
    elementId: 'work',
    elementInstanceKey: key(103),
  });
  // Release 1.0.0 has imported it without that time.
  send(...PAST, entry('INCIDENT', { key: key(105), value, createdMs: 1_200 }));
  send(entry('INCIDENT', { key: key(105), value, createdMs: 1_200, resolvedMs: 1_700 }));
  scenario.catchUp();

  expect(scenario.database.prepare('SELECT * FROM incidentResolutions').all()).toEqual([
    { incident: key(105), resolvedMs: 1_700 },
  ]);
});

it('counts no duration for an instance that was imported without times, until the history has them', () => {
  const source = new TestCluster(1);
  const model = modelToXml(MODEL.replace('serviceTask type=work', 'userTask'));
  source.partition(1).deploy([{ resourceName: 'order.bpmn', resource: Buffer.from(model) }]);
  source.partition(1).create('order', '{}');
  const [[jobKey]] = source.partition(1).state.jobs.entries();
  source.partition(1).send('JOB', 'THROW_ERROR', jobKey, { errorCode: 'E' });
  const [[incidentKey]] = source.partition(1).state.incidents.entries();
  const state = exportedState(source);
  const [hierarchy] = state.hierarchies;
  const entries = hierarchy.entries.map(({ type, value }) => ({ type, value: { ...value, createdMs: 0 } }));
  const target = new TestCluster(1);
  importState(target, { ...state, hierarchies: [{ ...hierarchy, entries }] });
  sendImport(target, 1, 'RELEASE');
  target.partition(1).send('INCIDENT', 'RESOLVE', incidentKey, {});
  target.partition(1).send('JOB', 'COMPLETE', jobKey, {});
  const scenario = new Scenario();
  const column = (sql: string) => {
    scenario.catchUp(target.journal);
    return scenario.database.prepare(sql).all().flatMap(Object.values);
  };
  const STARTS = `SELECT i.startedMs, e.startedMs AS e, j.createdMs AS j, t.createdMs AS t, x.createdMs AS x
    FROM processInstances i, elementInstances e, jobs j, userTasks t, incidents x`;
  const DURATIONS =
    'SELECT bucket FROM durationCounts WHERE n > 0 UNION ALL SELECT measure FROM hourlyCounts WHERE n > 0 AND measure >= 0';
  expect(column(STARTS)).toEqual([0, 0, 0, 0, 0]);
  expect(column(DURATIONS)).toEqual([]);

  const ageMs = 90 * 86_400_000;
  const startedMs = target.journal.at(-1).timestamp - ageMs;
  const starts = entries.map(({ value }) =>
    entry('START', { key: value.key, processInstanceKey: hierarchy.rootKey, startedMs }),
  );
  target.partition(1).send('HISTORY', 'IMPORT', NO_KEY, { entries: asItems([...starts, ...starts]) });

  expect(column(STARTS)).toEqual(Array(5).fill(startedMs));
  expect(column(DURATIONS)).toEqual(Array(2).fill(durationBucket(ageMs)));
});

it('needs the stored parts only for an instance that is imported in several', () => {
  const needs = (partCount) =>
    completesStoredParts({ valueType: 'IMPORT', intent: 'INSTANCE_IMPORTED', value: { partCount } });
  expect([1, 2].map(needs)).toEqual([false, true]);
});

it('shows an instance that was imported in parts as one that came at once', { tags: 'long' }, () => {
  const source = new TestCluster(1);
  const model = modelToXml(MODEL.replace('type=work', 'type=work loop.inputCollection="=[1,2]"'));
  source.partition(1).deploy([{ resourceName: 'order.bpmn', resource: Buffer.from(model) }]);
  source.partition(1).create('order', '{"total":5}');
  const imported = (entriesPerPart?: number) => {
    const [target, scenario] = [new TestCluster(1), new Scenario()];
    expect(importState(target, exportedState(source), entriesPerPart)).toEqual([]);
    scenario.catchUp(target.journal);
    expect(scenario.database.prepare('SELECT * FROM importParts').all()).toEqual([]);
    return ['process-instances', 'element-instances', 'jobs', 'variables'].map(
      (kind) => scenario.search(kind).items,
    );
  };

  expect(imported(2).map(({ length }) => length)).toEqual([1, 3, 2, 3]);
  expect(imported(2)).toEqual(imported());
});

it(
  'dates an imported message by its publication, or by the import if that is unknown',
  { tags: 'long' },
  () => {
    const source = new TestCluster(1);
    source
      .partition(1)
      .send('MESSAGE', 'PUBLISH', NO_KEY, { name: 'paid', correlationKey: '1', timeToLive: 2 ** 40 });
    const state = exportedState(source);
    const publishedMs = (createdMs: number) => {
      const messages = state.messages.map(({ type, value }) => ({ type, value: { ...value, createdMs } }));
      const target = new TestCluster(1);
      importState(target, { ...state, messages });
      const scenario = new Scenario();
      scenario.catchUp(target.journal);
      const { timestamp } = target.journal.find(({ intent }) => intent === 'MESSAGE_IMPORTED');
      return [scenario.database.prepare('SELECT publishedMs FROM messages').get().publishedMs, timestamp];
    };

    expect(publishedMs(5_000)[0]).toBe(5_000);
    const [ms, importedMs] = publishedMs(0);
    expect(ms).toBe(importedMs);
  },
);
