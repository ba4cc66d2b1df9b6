import { exampleRecord, exampleRecords, PlayedExporter } from '@grevy/exporter-api/testing';
import {
  BatchWriter,
  DISTRIBUTED_VALUE_TYPES,
  encodeRecord,
  intentDescription,
  makeKey,
  VALUE_TYPE_NAMES,
  valueTypeDescription,
} from '@grevy/protocol';
import { expect, test } from 'vitest';
import { inBatches, SimulatedExporting } from './simulated-exporting.js';

const whole = (valueType, details = {}) => exampleRecord(valueType, details, '8.10');

/** Exports the records twice, because the JSON of a value type is made in another way once somebody has asked for it. */
async function exported(records, specs, take = (record) => JSON.parse(record.toJson())) {
  const exporting = new SimulatedExporting();
  const seen = specs.map(() => []);
  const exporters = specs.map(({ readsWholeLog, ...spec }, index) => ({
    spec: { id: `exporter-${index}`, ...spec },
    exporter: {
      kind: 'batch',
      exporter: {
        readsWholeLog,
        configure: ({ configuration }) => void configuration.instantiate({ url: '' }),
        exportBatch: (batch) => void seen[index].push(...batch.records.map(take)),
      },
    },
  }));
  for (const firstPosition of [1, 1 + records.length]) {
    const writer = new BatchWriter();
    records.forEach((record, index) => encodeRecord(writer, { ...record, position: firstPosition + index }));
    await exporting.log.append({
      firstPosition,
      recordCount: records.length,
      payload: writer.bytes().slice(),
    });
  }
  await exporting.start([], { exporters });
  await exporting.pass(10);

  expect(exporting.logLines).toEqual([]);
  for (const { acknowledgedPosition } of exporting.status().exporters)
    expect(acknowledgedPosition).toBe(2 * records.length);
  return seen.map((all) => {
    const [first, second] = [all.slice(0, all.length / 2), all.slice(all.length / 2)];
    expect(second.map(({ value }) => value)).toEqual(first.map(({ value }) => value));
    return first;
  });
}

test(
  'each exporter gets the intents of its format, and its position passes the others',
  { tags: 'long' },
  async () => {
    const records = VALUE_TYPE_NAMES.flatMap((valueType) =>
      Object.keys(valueTypeDescription(valueType).intents)
        // A document of variables is exported as other records (variable-documents.test.ts).
        .filter((intent) => intent !== 'DOCUMENT_CREATED')
        .map((intent) => whole(valueType, { intent })),
    );
    const kinds = (some) => some.map(({ valueType, intent }) => `${valueType} ${intent}`);
    const markedWith = (...formats) =>
      records.filter(({ valueType, intent }) =>
        [valueTypeDescription(valueType), intentDescription(valueType, intent)].every(({ since }) =>
          formats.includes(since.recordFormat),
        ),
      );

    const seen = await exported(records, [
      {},
      { recordFormat: '8.9' },
      { args: { recordformat: 8.9 } },
      { args: { recordformat: 8.1 } },
      { readsWholeLog: true },
    ]);

    expect(seen.map(kinds)).toEqual(
      [
        markedWith('8.3'),
        markedWith('8.3', '8.9'),
        markedWith('8.3', '8.9'),
        markedWith('8.3', '8.9', '8.10'),
        records,
      ].map(kinds),
    );
  },
);

test('the timeout of a job is in the JSON of 8.9 only', async () => {
  const job = whole('JOB', { value: { timeout: 5000 } });
  const [[old], [current]] = await exported([job], [{}, { recordFormat: '8.9' }]);
  expect(old.value).not.toHaveProperty('timeout');
  expect(current.value.timeout).toBe(5000);
});

test('by default, the objects that an exporter gets lack the newer fields too', async () => {
  const old = exampleRecords();
  const records = old.map(({ valueType, position }) => whole(valueType, { position }));
  const [seen] = await exported(records, [{}], ({ record }) => record);
  expect(seen).toEqual(old);
  expect(seen.find(({ valueType }) => valueType === 'PROCESS').value).not.toHaveProperty('semanticsLevel');
});

test('the distribution of a command is left out together with the command', async () => {
  const newer = VALUE_TYPE_NAMES.filter((name) => valueTypeDescription(name).since.recordFormat !== '8.3');
  const distributed = DISTRIBUTED_VALUE_TYPES.filter((name) => name !== 'NULL_VAL');
  const records = distributed.map((valueType) =>
    whole('COMMAND_DISTRIBUTION', { value: { valueType, intent: whole(valueType).intent } }),
  );
  const [seen] = await exported(records, [{}]);
  expect(seen.map(({ value }) => value.valueType)).toEqual(
    distributed.filter((name) => !newer.includes(name)),
  );
});

const jobOfKind = (jobKind, tags = []) => ({ ...whole('JOB').value, type: jobKind, jobKind, tags });

test.each([
  ['JSON', undefined],
  ['objects', ({ record }) => record],
])('the jobs of listeners are left out of the %s of 8.3, also within a batch of jobs', async (_, take) => {
  const jobs = [
    jobOfKind('EXECUTION_LISTENER'),
    jobOfKind('BPMN_ELEMENT', ['urgent']),
    jobOfKind('AD_HOC_SUB_PROCESS'),
  ];
  const jobKeys = [makeKey(1, 1), makeKey(1, 2), makeKey(1, 3)];
  const created = jobs.map((value) => whole('JOB', { value }));
  // The log stores a value once if the next record has the same object.
  const records = [
    ...created.flatMap((job) => [job, { ...job, intent: 'COMPLETED' }]),
    whole('JOB_BATCH', { intent: 'ACTIVATED', value: { jobs, jobKeys } }),
  ];

  const [old, current] = await exported(records, [{}, { recordFormat: '8.9' }], take);

  expect(old.map(({ position }) => position)).toEqual([3, 4, 7]);
  expect(old[0].value).not.toHaveProperty('jobKind');
  expect(old[2].value.jobs).toEqual([old[0].value]);
  expect(old[2].value.jobKeys).toEqual([current[6].value.jobKeys[1]]);
  expect(current[6].value.jobs.map(({ jobKind }) => jobKind)).toEqual(jobs.map(({ jobKind }) => jobKind));
});

test.each([
  ['JSON', undefined],
  ['objects', ({ record }) => record],
])('a newer error type is the nearest old one in the %s of 8.3', async (_, take) => {
  const incident = whole('INCIDENT', { value: { errorType: 'EXECUTION_LISTENER_NO_RETRIES' } });
  const seen = await exported([incident], [{}, { recordFormat: '8.9' }], take);
  expect(seen.map(([{ value }]) => value.errorType)).toEqual([
    'JOB_NO_RETRIES',
    'EXECUTION_LISTENER_NO_RETRIES',
  ]);
});

test('a played exporter gets the records of its format, as in a server', async () => {
  const records = [
    exampleRecord('JOB', { position: 1 }),
    whole('JOB', { position: 2, value: { jobKind: 'EXECUTION_LISTENER' } }),
    whole('HISTORY_DELETION', { position: 3 }),
  ];
  const positions = { '8.3': [], '8.9': [] };
  for (const [recordFormat, seen] of Object.entries(positions)) {
    const exporter = inBatches((batch) => void seen.push(...batch));
    await (await PlayedExporter.start(exporter, { recordFormat })).play(records);
  }
  expect(positions).toEqual({ '8.3': [1], '8.9': [1, 2, 3] });
});

const FORMS = [
  ['JSON', undefined],
  ['objects', ({ record }) => record],
];

test.each(FORMS)('a field of 8.10 is not in the %s of 8.9', async (_, take) => {
  const variable = whole('CLUSTER_VARIABLE');
  const [[old], [current]] = await exported(
    [variable],
    [{ recordFormat: '8.9' }, { recordFormat: '8.10' }],
    take,
  );
  expect(Object.keys(old.value)).toEqual(['name', 'value', 'scope', 'tenantId']);
  expect(current.value).toHaveProperty('metadata');
});

test.each(FORMS)('the %s of 8.9 have no permission and no type of resource of 8.10', async (_, take) => {
  const records = [
    { resourceType: 'SECRET', permissionTypes: ['READ'] },
    { resourceType: 'PROCESS_DEFINITION', permissionTypes: ['SUSPEND_PROCESS_INSTANCE', 'READ_USER_TASK'] },
  ].map((value) => whole('AUTHORIZATION', { value }));
  const seen = await exported(records, [{ recordFormat: '8.9' }, { recordFormat: '8.10' }], take);
  expect(seen.map((some) => some.map(({ value }) => value.permissionTypes))).toEqual([
    [['READ_USER_TASK']],
    records.map(({ value }) => value.permissionTypes),
  ]);
});

test('in 8.10, only JOB COMPLETED loses its variables, unless the setting keeps them', async () => {
  const value = { variables: '{"paid":true}' };
  const records = ['COMPLETED', 'FAILED'].map((intent) => whole('JOB', { intent, value }));
  const seen = await exported(records, [
    { recordFormat: '8.10' },
    { recordFormat: '8.10', hasJobVariables: true },
    { recordFormat: '8.10', readsWholeLog: true },
    { recordFormat: '8.9' },
  ]);
  const kept = [{ paid: true }, { paid: true }];
  expect(seen.map((some) => some.map((record) => record.value.variables))).toEqual([
    [{}, { paid: true }],
    kept,
    kept,
    kept,
  ]);
});
