// What a caller with masks gets from a read model, also if the masked values of an instance are too large to be read.
import { masksWith, NO_KEY } from '@grevy/protocol';
import { discountDecision } from '@grevy/test-support/models/discount-decision';
import { EVERYTHING, field } from '@grevy/test-support/read-model/scenario';
import { beforeAll, describe, expect, it } from 'vitest';
import { MAX_CHAINED_CONDITIONS, MAX_INLINE_VALUE_LENGTH, MAX_PLAIN_VALUE_ROWS } from '../src/limits.js';
import { InstanceMasks } from '../src/masking/instance-masks.js';
import { MaskedNames } from '../src/masking/masked-names.js';
import { keyOf } from '../src/queries/result-rows.js';
import { resultTooLarge } from '../src/result-size.js';
import { Case, JOB, WAIT } from './support/case.js';
import { masking, StoredReadModel } from './support/stored-read-model.js';

const IBAN = masking('iban');
function search(kind: string, filter = EVERYTHING, fields = [], model = readModel, access = IBAN) {
  const sort = fields.map((name) => ({ field: name, order: 'ASC' }));
  return model.search(kind, { filter, sort, page: { kind: 'offset', from: 0, limit: 9 } }, access);
}

function valuesOf(scenario: Case, processInstanceKeys: readonly string[], masks = ['iban']) {
  const query = { processInstanceKeys, namePattern: new MaskedNames(masks).pattern.source, onlyValues: true };
  return scenario.ask('variable-values', query).map(({ values }) => values);
}

let instance: Case;
let readModel: StoredReadModel;
beforeAll(() => {
  instance = new Case([JOB], { iban: 'DE0212', note: 'To DE0212', city: 'Rome' });
  instance.work('FAIL', { retries: 0, errorMessage: 'No DE0212' }).create('p', '{"iban":"FR7630"}');
  instance.catchUp();
  readModel = new StoredReadModel(instance.database);
});

it.each([
  ['note', 'value', '"To (hidden)"', false],
  ['note', 'name', '"To (hidden)"', true],
  ['city', 'value', '"Rome"', true],
])('gives no cursor with a hidden part: %s by %s', async (name, by, value, hasCursors) => {
  const { items, startCursor, endCursor } = await search('variables', field('name', name), [by]);
  expect([items[0].value, !!startCursor, !!endCursor]).toEqual([value, hasCursors, hasCursors]);
});

it('gives no cursor if any row has a hidden or a truncated part', { tags: 'long' }, async () => {
  const scenario = new Case([JOB], { iban: 'DE0212', note: 'To DE0212' });
  scenario.create('p', '{"note":"None"}');
  for (const [name, text] of Object.entries({ short: 'x', long: 'x'.repeat(MAX_INLINE_VALUE_LENGTH) }))
    scenario.send('CLUSTER_VARIABLE', 'CREATE', NO_KEY, { name, value: `"${text}"` }).catchUp();
  const model = new StoredReadModel(scenario.database);
  const pageOf = (kind, name) => search(kind, field('name', name), ['name', 'value'], model);

  expect(await pageOf('variables', 'note')).toMatchObject({ totalItems: 2, endCursor: null });
  expect(await pageOf('cluster-variables', 'long')).toMatchObject({ totalItems: 1, endCursor: null });
  expect((await pageOf('cluster-variables', 'short')).endCursor).not.toBeNull();
});

it('masks a row that is read by its key', async () => {
  const [{ variableKey }] = (await search('variables', field('name', 'note'))).items;
  expect((await readModel.find('variables', variableKey, IBAN)).value).toBe('"To (hidden)"');
  expect(await readModel.find('variables', '1', IBAN)).toBeUndefined();
});

it('rejects a sort by a text that may repeat a masked value', async () => {
  const sorted = (...fields: string[]) => search('incidents', EVERYTHING, fields);
  await expect(sorted('state', 'errorMessage')).rejects.toThrow('results cannot be sorted by errorMessage.');
  expect((await sorted('state')).items).toMatchObject([{ errorMessage: 'No (hidden)' }]);
});

it.each([
  ['"To*', 1],
  ['*DE02*', 0],
])('applies the pattern %s only to the visible part, also beside other conditions', async (value, count) => {
  const note = { kind: 'variable', name: 'note', comparison: { operator: '$like', value } };
  const filters = [field('elementId', 'a'), field('state', 'ACTIVE'), note];
  expect((await search('process-instances', { kind: 'all', filters })).totalItems).toBe(count);
});

it('masks the variables in the records of an instance', async () => {
  const { records } = await readModel.ask('replay-records', { processInstanceKey: instance.key }, IBAN);
  const { variables } = records.find(({ valueType }) => valueType === 'PROCESS_INSTANCE_CREATION').value;
  expect(JSON.parse(variables)).toEqual({ iban: '(hidden)', note: 'To (hidden)', city: 'Rome' });
});

it('reads the values of several instances alike with very many masks', () => {
  const masks = [...Array.from({ length: MAX_CHAINED_CONDITIONS }, (_, n) => `other${n}`), 'iban'];
  const keys = instance.search('process-instances').items.map(({ processInstanceKey }) => processInstanceKey);
  expect(valuesOf(instance, keys, masks)).toEqual([['"DE0212"'], ['"FR7630"']]);
});

describe('an instance whose masked values are too large', () => {
  /** A database that gives up at every statement which reads the former values of variables, as masks do. */
  const failing = (error: () => Error) => ({
    exec: (sql: string) => instance.database.exec(sql),
    prepare(sql: string) {
      if (sql.includes('formerValues')) throw error();
      return instance.database.prepare(sql);
    },
  });
  const tooLarge = () => new StoredReadModel(failing(resultTooLarge));

  it('has all its texts hidden, and breaks no search', async () => {
    const found = async (kind) => (await search(kind, EVERYTHING, [], tooLarge())).items;
    expect((await found('variables')).map(({ value }) => value)).toEqual(Array(4).fill('"(hidden)"'));
    expect(await found('jobs')).toMatchObject([{ type: 'pay', errorMessage: '(hidden)' }, { type: 'pay' }]);
    const processInstanceKey = instance.key;
    expect(await tooLarge().ask('waiting-reasons', { processInstanceKey }, IBAN)).toMatchObject([
      { reason: { errorMessage: '(hidden)' } },
    ]);
    const variables = [{ name: 'city', before: '"Rome"', after: null }];
    expect(await tooLarge().ask('shown-values', { processInstanceKey, variables, given: [] }, IBAN)).toEqual([
      { name: 'city', before: '"(hidden)"', after: null },
    ]);
  });

  it('may repeat a value in any text but an empty one, unless its masks hide by name only', () => {
    const valuesWith = (names) =>
      new InstanceMasks(failing(resultTooLarge), new MaskedNames(names)).valuesOf(keyOf(instance.key));
    const unknown = valuesWith(['iban']);
    expect([unknown.hideIn('Rome'), unknown.hideIn(''), unknown.areIn('1')]).toEqual(['(hidden)', '', true]);
    expect(valuesWith(masksWith(['iban'], ['iban'])).hideIn('Rome')).toBe('Rome');
  });

  it('is not mistaken for one whose file cannot be read', async () => {
    const broken = new StoredReadModel(failing(() => new Error('unreadable')));
    await expect(search('jobs', EVERYTHING, [], broken)).rejects.toThrow('unreadable');
    await expect(search('incidents', EVERYTHING, [], broken)).rejects.toThrow('unreadable');
  });
});

describe('the masked values of an instance', { tags: 'long' }, () => {
  it('are all values that it was called with, if its caller has left no trace', () => {
    const child = `process child; s: startEvent out.own="=4711"; w: ${WAIT}; g: s -> w`;
    const caller = new Case([`callActivity calls=child; ${child}`], { iban: 'DE0212', city: 'Rome' });
    const called = caller.search('process-instances').items[1].processInstanceKey;
    expect(valuesOf(caller, [called])).toEqual([['"DE0212"']]);
    caller.edit('DELETE FROM processInstances WHERE parent IS NULL');
    expect(valuesOf(caller, [called])[0].toSorted()).toEqual(['"DE0212"', '"Rome"']);
    expect(valuesOf(caller, [called], masksWith(['iban'], ['iban']))).toEqual([]);
  });

  it('are complete beside an instance that has more values than one read takes', () => {
    const many = new Case([JOB], { iban: 0 });
    const other = many.create('p', '{"iban":"FR7630"}');
    many.edit(`WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ${MAX_PLAIN_VALUE_ROWS})
      INSERT INTO formerValues (variable, since, value, isTruncated, changedMs) SELECT (SELECT min(key) FROM variables), n, n, 0, 0 FROM numbers`);
    const [own, ofOther] = valuesOf(many, [many.key, other]);
    expect([own.length, ofOther]).toEqual([MAX_PLAIN_VALUE_ROWS + 1, ['"FR7630"']]);
  });
});

it('hides the result of a decision whose file uses a masked variable', { tags: 'long' }, async () => {
  const scenario = new Case([JOB]);
  scenario.deploy(discountDecision('d'), 'd.dmn');
  const evaluation = { decisionId: 'd-tier', variables: { total: 500 } };
  scenario.send('DECISION_EVALUATION', 'EVALUATE', NO_KEY, evaluation).catchUp();
  const model = new StoredReadModel(scenario.database);
  const resultWith = async (name: string) =>
    (await search('decision-instances', EVERYTHING, [], model, masking(name))).items[0].result;

  expect([await resultWith('total'), await resultWith('iban')]).toEqual(['"(hidden)"', '"gold"']);
  scenario.edit('DELETE FROM resources');
  expect(await resultWith('iban')).toBe('"(hidden)"');
});
