// Why a restart is refused when the history, an older broker or the engine stands in its way (spec 30 §7.6).
import { GrpcError, RejectionError, StatusCode } from '@grevy/gateway';
import { keyFromText } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { linkedKeysOf, linksOf } from '../src/process-instances/restart-links.js';
import { restart } from '../src/process-instances/restart.js';
import { mockCall } from './mock-call.js';

const KEY = '2251799813685249';
const END_MS = 1_000;
const CANCELED = {
  ...{ processInstanceKey: KEY, processDefinitionKey: KEY, processDefinitionId: 'order' },
  ...{ state: 'TERMINATED', endDate: new Date(END_MS).toISOString(), parentProcessInstanceKey: null },
};
const PLAN = {
  ...{ variables: '{}', elementIds: ['pay'], differences: [], refusals: [] },
  start: { elements: [], startEventVariables: '{}' },
};

function scene({ instance = {}, results = {}, error = undefined, response = undefined }) {
  const byQuery = {
    'restart-links': [{ links: [], completeSinceMs: END_MS }],
    'restart-source': [{ details: {} }],
    'definition-resource': { base64: '' },
    ...results,
  };
  return mockCall({
    readModel: { find: async () => ({ ...CANCELED, ...instance }), ask: async (name) => byQuery[name] },
    gateway: { bus: { topology: () => undefined }, reader: { run: async () => PLAN } },
    send: async () => response ?? Promise.reject(error),
  });
}

async function refusalOf({ call, outcomeOf }) {
  const outcome = await outcomeOf(restart(KEY, {}, false, call));
  return outcome.refusals?.map(({ kind, message }) => `${kind} ${message}`).join() ?? outcome;
}

it.each([
  [{ results: { 'restart-links': [{ links: [], completeSinceMs: END_MS + 1 }] } }, /^INCOMPLETE_HISTORY /],
  [{ results: { 'restart-source': [] } }, /^404 Expected to find a process instance/],
  [{ results: { 'definition-resource': undefined } }, /^VERSION_DELETED /],
  [{ instance: { parentProcessInstanceKey: '5', rootProcessInstanceKey: '4' } }, /root instance 4\.$/],
  [{ instance: { parentProcessInstanceKey: '5', rootProcessInstanceKey: null } }, /root instance 5\.$/],
])('sends no command with %j', async (options, refusal) => {
  const mock = scene(options);
  expect([await refusalOf(mock), mock.call.send.mock.calls]).toEqual([expect.stringMatching(refusal), []]);
});

it.each([
  ['NOT_FOUND', 'No definition', /^VERSION_DELETED /],
  ['EXCEEDED_BATCH_RECORD_SIZE', '', /^TOO_LARGE /],
  ['INVALID_ARGUMENT', "The timer 'late' fails", /^REJECTED The timer 'late' fails\.$/],
  ['FORBIDDEN', 'No', /^403 /],
])("translates the engine's rejection %s: %s", async (type, reason, refusal) => {
  expect(await refusalOf(scene({ error: new RejectionError('CREATE', type, reason) }))).toMatch(refusal);
});

it.each(['BUSINESS_ID_TAKEN', 'ALREADY_RESTARTED'])(
  'names the other instance of the conflict %s',
  async (conflict) => {
    const response = { conflict, processInstanceKey: keyFromText(KEY), isRepeated: false };
    expect(await refusalOf(scene({ response }))).toMatch(new RegExp(`^${conflict} .* instance ${KEY}\\.$`));
  },
);

it('follows chains of restarts in both directions', async () => {
  const all = ['1 2', '2 3', '3 4', '7 8'].map((pair) => ({
    sourceKey: pair[0],
    processInstanceKey: pair[2],
  }));
  const ask = async (_name, { processInstanceKey, otherKeys }) => {
    const keys = [processInstanceKey, ...otherKeys];
    return [{ links: all.filter((link) => Object.values(link).some((key) => keys.includes(key))) }];
  };
  expect((await linkedKeysOf(['5', '2'], { ask })).toSorted()).toEqual(['1', '3', '4']);
});

it.each([
  [new GrpcError(StatusCode.DEADLINE_EXCEEDED, 'Late'), /^504 Late$/],
  [new Error('Broken'), /^500 .*Broken$/],
])('does not report an unknown outcome as a refusal (%s)', async (error, problem) => {
  expect(await refusalOf(scene({ error }))).toMatch(problem);
});

it('gives the links of an instance', async () => {
  const results = { 'restart-links': [{ links: [{ sourceKey: KEY, processInstanceKey: '42' }] }] };
  expect(await linksOf(KEY, scene({ results }).call)).toEqual({
    restartedFrom: null,
    restartedAs: '42',
  });
});
