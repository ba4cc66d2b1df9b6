import { recordToJsonIn } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { TestEngine } from '../src/index.js';
import { replay } from '../src/replay/index.js';
import { model } from './support/model.js';

const order = model(`
process order listeners=start:audit
  start: startEvent
  pay: serviceTask type=pay listeners=end:notify
  ship: serviceTask type=ship
  f1: start -> pay
  f2: pay -> ship
`);

async function engineWithOrder(): Promise<TestEngine> {
  const engine = await TestEngine.start();
  await engine.deploy(order);
  return engine;
}

it('says that a process waits for its listener, and hands the job to a client as that of a listener', async () => {
  await using engine = await engineWithOrder();

  const instance = await engine.start('order');

  expect(instance.state).toBe('active');
  expect(instance.waiting).toEqual([
    { elementId: 'order', reason: "for a worker that takes jobs of type 'audit' (start listener)" },
  ]);
  const job = await new Promise((resolve) => {
    engine.client.openWorker({ type: 'audit', handler: async (taken) => resolve(taken) });
  });
  expect(job).toMatchObject({ kind: 'EXECUTION_LISTENER', listenerEventType: 'START' });
});

it('terminates an instance after the end listeners of the element that `until` names', async () => {
  await using engine = await engineWithOrder();

  const instance = await engine.start('order', {}, { at: ['pay'], until: ['pay'] });
  await engine.jobAt('pay').complete();
  expect(instance.state).toBe('active');
  await engine.jobAt('pay').complete();

  expect(instance.state).toBe('terminated');
  expect(instance.completedElements).toEqual(['pay']);
});

it('moves and terminates tokens by element id through the client', async () => {
  await using engine = await engineWithOrder();
  const instance = await engine.start('order', {}, { at: ['pay'] });
  const processInstanceKey = instance.key;

  const moveInstructions = [{ sourceElementId: 'pay', targetElementId: 'ship' }];
  await engine.client.modifyProcessInstance({ processInstanceKey, moveInstructions });
  expect(instance.waiting).toMatchObject([{ elementId: 'ship' }]);

  await engine.client.modifyProcessInstance({
    processInstanceKey,
    terminateInstructions: [{ elementId: 'ship' }],
  });
  expect(instance.state).toBe('terminated');
});

it('runs the cancel listeners of an instance that `until` ends, and of a called one that an ad-hoc sub-process cancels', async () => {
  await using engine = await TestEngine.start();
  await engine.deploy(
    model(`
process agent listeners=cancel:tidy
  start: startEvent
  tools: adHocSubProcess type=think agentType=aiAgentSubProcess {
    call: callActivity calls=search
  }
  f1: start -> tools
process search listeners=cancel:stop
  begin: startEvent
  look: serviceTask type=look
  f2: begin -> look`),
  );
  const instance = await engine.start('agent', {}, { until: ['tools'] });
  await engine.jobAt('tools').complete({}, { activateElements: [{ elementId: 'call' }] });

  await engine.activateElements('tools', [], { cancelRemainingInstances: true });
  expect(instance.called[0].state).toBe('active');
  await engine.jobAt('search').complete();
  expect(instance.called[0].state).toBe('terminated');

  expect(instance.waiting).toEqual([
    { elementId: 'agent', reason: "for a worker that takes jobs of type 'tidy' (cancel listener)" },
  ]);
  await engine.jobAt('agent').complete();
  expect(instance.state).toBe('terminated');
});

it('replays a business id that a worker has assigned, and the beforeAll listener that reads it', async () => {
  await using engine = await TestEngine.start();
  await engine.deploy(
    model(`
process order
  start: startEvent
  number: serviceTask type=number
  each: serviceTask type=each listeners="beforeAll:=camunda.processInstance.businessId" loop.inputCollection="=items"
  f1: start -> number
  f2: number -> each`),
  );
  const instance = await engine.start('order');
  await new Promise((resolve) => {
    const handler = async (_job, context) => resolve(await context.complete({}, { businessId: 'A-1' }));
    engine.client.openWorker({ type: 'number', handler });
  });
  await engine.idle();
  expect(instance.waiting[0].reason).toBe("for a worker that takes jobs of type 'A-1' (beforeAll listener)");
  await engine.jobAt('each').complete({ items: [] });
  expect(instance.state).toBe('completed');

  const { test } = replay(engine.records.map((record) => `${recordToJsonIn('8.10', record)}\n`).join(''));

  expect(test).toContain("businessId: 'A-1' });");
  expect(test).toContain("jobAt('each').complete({ items: [] })");
});
