// Each thing that can reach an instance from outside is repeated, by a printed test and by a shadow run.
// @module-tag long
import {
  type AnyRecord,
  EventRouter,
  isInstanceStart,
  recordInFormat,
  recordToJsonIn,
} from '@grevy/protocol';
import { describe, expect, it } from 'vitest';
import { TestEngine } from '../src/index.js';
import { replay, ShadowRun } from '../src/replay/index.js';
import { model } from './support/model.js';
import { runTest } from './support/printed-test.js';

const processOf = (lines: string, attributes = '') =>
  model(`process p ${attributes}\n${lines.replaceAll(';', '\n')}`);
const PAY = 'start: startEvent; pay: serviceTask type=pay; f1: start -> pay';
const THEN_SHIP = `${PAY}; ship: serviceTask type=ship; f2: pay -> ship`;
const JOIN = `${PAY}; join: parallelGateway; pack: serviceTask type=pack; f2: pay -> join; f3: start -> pack; f4: pack -> join`;

async function recordsOf(resource, act): Promise<readonly AnyRecord[]> {
  await using engine = await TestEngine.start({ now: '2026-03-01T09:00:00Z', timeZone: 'UTC' });
  await engine.deploy(resource);
  await act(engine);
  await engine.idle();
  return [...engine.records];
}

/** Also runs the printed test. @returns its calls behind the first deployment */
async function printedCalls(records: readonly AnyRecord[]): Promise<readonly string[]> {
  const lines = records
    .flatMap((record) => recordInFormat('8.10', record) ?? [])
    .map((record) => recordToJsonIn('8.10', record));
  const { test, resources } = replay(lines.join('\n'));
  await runTest(test, resources);
  return [...test.matchAll(/await engine\.(.*);/g)].map(([, call]) => call).slice(1);
}

function shadowReport(records: readonly AnyRecord[]) {
  const run = new ShadowRun({ timeZone: 'UTC' });
  const events = [];
  const router = new EventRouter({ keep: (event) => run.read(event), includes: () => true }, (_root, event) =>
    events.push(event),
  );
  for (const record of records) if (record.recordType === 'EVENT') router.add(record);
  const start = events.find(isInstanceStart);
  run.add({ rootKey: start.key, events, start, isTooLarge: false }, start.value);
  return run.report([]).processes;
}

const ALIKE = [{ alike: 1, causes: [], obstacles: [] }];
const started =
  (act, variables = {}, options = {}) =>
  async (engine) =>
    act(engine, await engine.start('p', variables, options));
const modified = (instructionsOf) =>
  started((engine, instance) =>
    engine.client.modifyProcessInstance({ processInstanceKey: instance.key, ...instructionsOf(instance) }),
  );
const cancel = (engine, { key }, options = {}) =>
  engine.client.cancelProcessInstance({ processInstanceKey: key, ...options }).then(() => engine.idle());
const START = "start('p')";
const CANCEL = 'client.cancelProcessInstance({ processInstanceKey: p.key })';
const DEPLOY = expect.stringMatching(/^deploy\(/);

/** Completes the newest job as `grevy end-job` does. */
const endJob = (engine) => {
  const { key } = engine.records.findLast(({ valueType }) => valueType === 'JOB');
  return engine.write({ valueType: 'JOB', intent: 'COMPLETE', key, value: { ignoresLease: true } });
};

it.each([
  [
    'the completion of a job without retries',
    processOf(THEN_SHIP),
    started((engine) =>
      engine
        .jobAt('pay')
        .fail({ retries: 0 })
        .then(() => endJob(engine)),
    ),
    [
      START,
      "jobAt('pay').fail({ errorMessage: '', retries: 0 })",
      "jobAt('pay').updateRetries(1)",
      "resolveIncidentAt('pay')",
      "jobAt('pay').complete()",
    ],
  ],
  [
    'the completion of a job whose error was not caught',
    processOf(THEN_SHIP),
    started((engine) =>
      engine
        .jobAt('pay')
        .throwError('ODD')
        .then(() => endJob(engine)),
    ),
    [
      START,
      "jobAt('pay').throwError({ errorCode: 'ODD' })",
      "resolveIncidentAt('pay')",
      "jobAt('pay').complete()",
    ],
  ],
  [
    'the completion of a listener without retries',
    processOf(PAY.replace('type=pay', 'type=pay listeners=start:log')),
    started((engine) =>
      engine
        .jobAt('pay')
        .fail({ retries: 0 })
        .then(() => endJob(engine)),
    ),
    [
      START,
      "jobAt('pay').fail({ errorMessage: '', retries: 0 })",
      "jobAt('pay').updateRetries(1)",
      "resolveIncidentAt('pay')",
      "jobAt('pay').complete()",
    ],
  ],
  [
    'a suspension, a resumption and a business ID',
    processOf(PAY),
    started(async ({ client }, { key: processInstanceKey }) => {
      await client.suspendProcessInstance({ processInstanceKey });
      await client.resumeProcessInstance({ processInstanceKey });
      await client.assignProcessInstanceBusinessId({ processInstanceKey, businessId: 'A-7' });
    }),
    [
      START,
      'client.suspendProcessInstance({ processInstanceKey: p.key })',
      'client.resumeProcessInstance({ processInstanceKey: p.key })',
      "client.assignProcessInstanceBusinessId({ processInstanceKey: p.key, businessId: 'A-7' })",
    ],
  ],
  ['a cancellation', processOf(PAY), started(cancel), [START, CANCEL]],
  [
    'a cancellation that skips the listener for which an earlier one waits',
    processOf('start: startEvent; e: userTask native=true taskListeners=canceling:note; f1: start -> e'),
    started(async (engine, instance) => {
      await cancel(engine, instance);
      await cancel(engine, instance, { skipListeners: true });
    }),
    [START, CANCEL, CANCEL.replace(' })', ', skipListeners: true })')],
  ],
  [
    'the end that its start has asked for',
    processOf(THEN_SHIP),
    started((engine) => engine.jobAt('pay').complete(), {}, { until: ['pay'] }),
    ["start('p', {}, { until: ['pay'] })", "jobAt('pay').complete()"],
  ],
  [
    'a start at a join',
    processOf(JOIN),
    started((engine) => engine.jobAt('pay').complete(), {}, { at: ['pay', 'join'] }),
    ["start('p', {}, { at: ['pay', 'join'] })", "jobAt('pay').complete()"],
  ],
  [
    'a migration',
    processOf(THEN_SHIP),
    started(
      async (engine, instance) => {
        await engine.deploy(processOf(THEN_SHIP.replaceAll(/(?<!=)pay/g, 'charge')));
        await engine.migrate(instance, { mapping: { pay: 'charge' } });
        await engine.jobAt('charge').complete();
      },
      { total: 5 },
    ),
    [
      "start('p', { total: 5 })",
      DEPLOY,
      expect.stringMatching(/^migrate\(p, \{ processId: 'p', mapping: \{.*pay: 'charge'/),
      "jobAt('charge').complete()",
    ],
  ],
  [
    'a migration that renames the start event while a start listener runs',
    processOf('asked: startEvent onMessage=ask', 'listeners=start:prepare'),
    async (engine) => {
      await engine.publish('ask');
      await engine.deploy(processOf('begun: startEvent onMessage=ask', 'listeners=start:prepare'));
      await engine.migrate(engine.instances('p')[0], { mapping: { asked: 'begun' } });
      await engine.jobAt('p').complete();
    },
    [
      "publish('ask', { timeToLive: 0 })",
      DEPLOY,
      expect.stringContaining("asked: 'begun'"),
      "jobAt('p').complete()",
    ],
  ],
  [
    'a message that has not got past the start listener',
    processOf('asked: startEvent onMessage=ask', 'listeners=start:prepare'),
    (engine) => engine.publish('ask'),
    ["publish('ask', {})"],
  ],
  [
    'a move together with an activation and a termination',
    processOf(`${JOIN}; ship: serviceTask type=ship; f5: join -> ship`),
    modified((p) => ({
      activateInstructions: [{ elementId: 'pack', ancestorElementInstanceKey: '-1' }],
      moveInstructions: [{ sourceElementId: 'pay', targetElementId: 'ship' }],
      terminateInstructions: [{ elementInstanceKey: p.keyOf('pack') }],
    })),
    [
      START,
      "client.modifyProcessInstance({ processInstanceKey: p.key, activateInstructions: [{ elementId: 'pack' }], " +
        "moveInstructions: [{ sourceElementId: 'pay', targetElementId: 'ship' }], " +
        "terminateInstructions: [{ elementInstanceKey: p.keyOf('pack') }] })",
    ],
  ],
  [
    'an activation of a join',
    processOf(JOIN),
    modified(() => ({ activateInstructions: [{ elementId: 'join', ancestorElementInstanceKey: '-1' }] })),
    [
      START,
      "client.modifyProcessInstance({ processInstanceKey: p.key, activateInstructions: [{ elementId: 'join' }] })",
    ],
  ],
])('repeats %s', async (_, resource, act, calls) => {
  const records = await recordsOf(resource, act);

  expect(await printedCalls(records)).toEqual(calls);
  expect(shadowReport(records)).toMatchObject(ALIKE);
});

describe('if the records of jobs have no variables, the result of a job', () => {
  const withoutJobVariables = (records: readonly AnyRecord[]) =>
    records
      .filter(({ recordType }) => recordType === 'EVENT')
      .map((record) =>
        record.valueType === 'JOB' ? { ...record, value: { ...record.value, variables: '{}' } } : record,
      );
  const LOOP = 'loop.inputCollection="=[1]" loop.outputCollection=all loop.outputElement="=receipt"';

  it.each([
    ['is what it has written', ''],
    ['does not include the targets of output mappings', 'out.proof="=receipt + 1"'],
    ['does not include the output collection of its loop', LOOP],
    ['of a start listener is what it has written', 'listeners=start:prepare'],
  ])('%s', async (_, attributes) => {
    const records = withoutJobVariables(
      await recordsOf(
        processOf(THEN_SHIP.replace('type=pay', `type=pay ${attributes}`)),
        started((engine) => engine.jobAt('pay').complete({ receipt: 7 })),
      ),
    );

    expect(await printedCalls(records)).toEqual([START, "jobAt('pay').complete({ receipt: 7 })"]);
    expect(shadowReport(records)).toMatchObject(ALIKE);
  });
});
