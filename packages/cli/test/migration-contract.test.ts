// What a contract adds to the server's dry run of a migration, with a mock of the server.
import { join } from 'node:path';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { expect, it, vi } from 'vitest';
import { DRY_RUN_INSTANCES_PER_REQUEST } from '../src/limits.js';
import { withContractVariables } from '../src/release/migration-contract.js';

const TARGET = modelToXml(`process p
  s: startEvent
  score: serviceTask type=score
  wait: serviceTask type=wait
  read: serviceTask type=read in.y="=risk + 1"
  f1: s -> score
  f2: score -> wait
  f3: wait -> read`);
const SOURCE = TARGET.replace('type="score"', 'type="wait"');
const RISK = { type: 'object', properties: { risk: { type: 'number' } }, required: ['risk'] };
const CONTRACT = JSON.stringify({ jobs: { score: { returns: RISK }, wait: {}, read: {} } });
const PLAN = { targetProcessDefinitionKey: '9', mappingInstructions: [] };
const NOTHING = {
  missingVariables: [],
  keptModels: [],
  instancesWithUncheckedVariables: 0,
  uncheckedVariableReasons: [],
};

const rowOf = (processInstanceKey: string, processDefinitionKey = '1') => ({
  processInstanceKey,
  processDefinitionKey,
  parentProcessInstanceKey: null,
});
const missing = (name: string, count: number) => ({ name, count, processInstanceKeys: ['of the server'] });
const fileWith = (text: string) => join(directoryWith({ 'contract.json': text }), 'contract.json');

/** All instances have passed `score` when it returned nothing, and have no variables. */
const serverWith = (openLinks = []) => ({
  modelsOf: async (key) => [
    {
      key,
      kind: 'process',
      id: 'p',
      base64: btoa(key === PLAN.targetProcessDefinitionKey ? TARGET : SOURCE),
      links: [],
    },
  ],
  statesOf: vi.fn(async (_source, { processInstanceKeys: keys }) => [
    {
      count: keys.length,
      processInstanceKey: keys[0],
      tokens: [{ elementId: 'wait', locals: [] }],
      values: [],
      openLinks,
    },
  ]),
});

const checked = (file, found = NOTHING, rows = [rowOf('7'), rowOf('8')], server = serverWith()) =>
  withContractVariables(found, file, rows, PLAN, server);

it('reports no variable that the instances miss in their own version too', async () => {
  const rows = [rowOf('7', PLAN.targetProcessDefinitionKey)];
  expect((await checked(fileWith(CONTRACT), NOTHING, rows)).missingVariables).toEqual([]);
});

it(
  'asks for the instances of each version in parts, and adds up what they miss',
  { tags: 'long' },
  async () => {
    const rows = Array.from({ length: DRY_RUN_INSTANCES_PER_REQUEST + 1 }, (_, key) => rowOf(String(key)));
    const server = serverWith();
    const { missingVariables } = await checked(
      fileWith(CONTRACT),
      NOTHING,
      [...rows, rowOf('x', '2')],
      server,
    );
    expect(missingVariables).toMatchObject([{ name: 'risk', writtenBy: 'score', count: rows.length + 1 }]);
    expect(
      server.statesOf.mock.calls.map(([source, request]) => [source, request.processInstanceKeys.length]),
    ).toEqual([
      ['1', DRY_RUN_INSTANCES_PER_REQUEST],
      ['1', 1],
      ['2', 1],
    ]);
  },
);

it.each([
  [1, '7'],
  [2, 'of the server'],
])(
  'keeps the larger count if the server has found the variable missing in %i',
  { tags: 'long' },
  async (count, key) => {
    const found = { ...NOTHING, missingVariables: [missing('other', 5), missing('risk', count)] };
    expect((await checked(fileWith(CONTRACT), found)).missingVariables).toMatchObject([
      missing('other', 5),
      { name: 'risk', count: 2, processInstanceKeys: [key] },
    ]);
  },
);

it('counts the instances as unchecked if a request fails', { tags: 'long' }, async () => {
  const found = {
    ...NOTHING,
    missingVariables: [missing('other', 1)],
    uncheckedVariableReasons: ['Earlier.'],
  };
  expect(
    await checked(fileWith(CONTRACT), found, [rowOf('7')], {
      modelsOf: () => Promise.reject(new Error('Busy.')),
    }),
  ).toEqual({
    ...found,
    instancesWithUncheckedVariables: 1,
    uncheckedVariableReasons: ['Earlier.', 'Busy.'],
  });
});

it('fails for a named file that is no contract', async () => {
  await expect(checked(fileWith('{"name":"x"}'))).rejects.toThrow(
    'contract.json: The file declares no variables.',
  );
  await expect(checked(join(directoryWith(), 'lost.json'))).rejects.toThrow('ENOENT');
});
