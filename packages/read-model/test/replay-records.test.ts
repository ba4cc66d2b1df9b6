// What the read model keeps of an instance makes the same test as the records that a server exports.
import { type AnyRecord, FULL_ACCESS, NO_KEY, recordToJson } from '@grevy/protocol';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { TestEngine } from '../../testing/src/index.js';
import { replay } from '../../testing/src/replay/index.js';
import { Projection } from '../src/projection/projection.js';
import { replayRecords, replayLinesOf } from '../src/queries/replay-records.js';
import { openDatabase } from '../src/storage/open-database.js';
import { Case, JOB, WAIT } from './support/case.js';

let engine: TestEngine;
beforeEach(async () => {
  engine = await TestEngine.start({ now: '2026-03-01T09:00:00.123Z', timeZone: 'UTC' });
  onTestFinished(() => engine.close());
});

const deploy = (model: string) => engine.deploy({ name: 'model.bpmn', content: modelToXml(model) });
const linesOf = (records: readonly AnyRecord[]) =>
  records.map((record) => `${recordToJson(record)}\n`).join('');

function kept(processInstanceKey: string) {
  const database = openDatabase(':memory:');
  const projection = new Projection(database, 1);
  for (const record of engine.records) projection.apply(record);
  projection.write();
  const found = replayRecords(database, { processInstanceKey }, FULL_ACCESS);
  database.close();
  return found;
}

/** Answers the test that both make. The rebuilt records pass through JSON, as they do between brokers. */
function sameTest(key: string): string {
  const found = kept(key);
  expect(found?.gap).toBeNull();
  const { test } = replay(replayLinesOf(JSON.parse(JSON.stringify(found))));
  expect(test).toBe(replay(linesOf(engine.records), { instanceKey: key }).test);
  return test;
}

describe('the history of an instance makes the test that its records make', () => {
  it(
    'of jobs that fail and are fixed, messages, timers and changed variables',
    { tags: 'long' },
    async () => {
      await deploy(`
process order
  start: startEvent
  charge: serviceTask type=charge
  refused: boundaryEvent attachedTo=charge error=REFUSED
  paid: intermediateCatchEvent onMessage=paid correlationKey="=orderId"
  wait: intermediateCatchEvent timeDuration=P3D
  ship: serviceTask type=ship
  end: endEvent
  f1: start -> charge
  f2: charge -> paid
  f3: paid -> wait
  f4: wait -> ship
  f5: ship -> end
  f6: refused -> end
`);
      const order = await engine.start('order', { orderId: 'A-7', amount: 9007199254740993n });
      await engine.jobAt('charge').fail({ errorMessage: "it's busy" });
      await engine.jobAt('charge').complete({ charged: true });
      await engine.publish('paid', { correlationKey: 'A-7', variables: { by: 'card' } });
      await engine.advance('P3D');
      await engine.jobAt('ship').fail({ retries: 0, errorMessage: 'no box' });
      await engine.jobAt('ship').updateRetries(1);
      await engine.resolveIncidentAt('ship');
      await engine.jobAt('ship').throwError('UNKNOWN');
      await engine.resolveIncidentAt('ship');
      await engine.client.setVariables({ elementInstanceKey: order.keyOf('order'), variables: { box: 'M' } });
      await engine.jobAt('ship').complete();

      expect(sameTest(order.key)).toContain('toHaveCompleted()');
    },
  );

  it('of loops, errors, timers at the border, and called processes', { tags: 'long' }, async () => {
    await deploy(`
process order
  start: startEvent
  again: exclusiveGateway
  try: serviceTask type=try
  late: boundaryEvent attachedTo=try timeDuration=PT2H
  refused: boundaryEvent attachedTo=try error=REFUSED
  good: exclusiveGateway default=no
  ship: callActivity calls=shipping
  end: endEvent
  f1: start -> again
  f2: again -> try
  f3: try -> good
  yes: good -> ship if "=good"
  no: good -> again
  f4: late -> again
  f5: refused -> ship
  f6: ship -> end
process shipping
  begin: startEvent
  pack: serviceTask type=pack
  done: endEvent
  g1: begin -> pack
  g2: pack -> done
`);
    const order = await engine.start('order', { good: false });
    await engine.jobAt('try').complete();
    await engine.advance('PT2H');
    await engine.jobAt('try').complete({ tries: 2 });
    await engine.jobAt('try').throwError('REFUSED');
    await engine.jobAt('pack').complete({ box: 'M' });

    expect(sameTest(order.key)).toContain('toHaveCompleted()');
    const called = engine.instances('shipping').map(({ key }) => key);
    const alone = replay(replayLinesOf(kept(called[0] ?? '')));
    expect(alone.test).toContain("await engine.start('shipping', { good: false, tries: 2 });");
  });

  it('of a timer that interrupts the elements of a sub-process', async () => {
    await deploy(`
process order
  start: startEvent
  pack: subProcess {
    begin: startEvent
    work: serviceTask type=work
    g1: begin -> work
  }
  late: boundaryEvent attachedTo=pack timeDuration=PT2H
  f1: start -> pack
`);
    const order = await engine.start('order');
    await engine.advance('PT2H');

    expect(sameTest(order.key)).toContain("'late'");
  });

  it('of signals and events that somebody chooses between', { tags: 'long' }, async () => {
    await deploy(`
process order
  start: startEvent
  either: eventBasedGateway
  soon: intermediateCatchEvent timeDuration=PT1M
  asked: intermediateCatchEvent onMessage=ask correlationKey="=id"
  all: intermediateCatchEvent signal=go
  end: endEvent
  f1: start -> either
  f2: either -> soon
  f3: either -> asked
  f4: soon -> all
  f5: asked -> all
  f6: all -> end
`);
    const order = await engine.start('order', { id: 'a' });
    await engine.advance('PT1M');
    await engine.broadcast('go', { by: 'all' });

    expect(sameTest(order.key)).toContain("engine.broadcast('go', { by: 'all' })");
  });

  it(
    'of an instance that a message or a signal has started, and one that was cancelled',
    { tags: 'long' },
    async () => {
      await deploy(`
process asked
  begin: startEvent onMessage=ask
  work: serviceTask type=work
  f1: begin -> work
process called
  all: startEvent signal=go
  help: serviceTask type=help
  g1: all -> help
`);
      await engine.publish('ask', { variables: { question: '?' } });
      await engine.broadcast('go', { how: 'fast' });
      const [asked] = engine.instances('asked');
      const [called] = engine.instances('called');
      await engine.client.cancelProcessInstance({ processInstanceKey: asked?.key ?? '' });

      expect(sameTest(asked?.key ?? '')).toContain('toHaveTerminated()');
      expect(sameTest(called?.key ?? '')).toContain("engine.broadcast('go', { how: 'fast' })");
    },
  );

  it('of user tasks, also where an output mapping raises an incident', { tags: 'long' }, async () => {
    await deploy(`
process order
  start: startEvent
  review: userTask native=true out.total='=assert(price, price != null)'
  sign: userTask native=true
  late: boundaryEvent attachedTo=sign timeDate=2026-03-02T10:00:00.500Z
  archive: userTask native=true
  f1: start -> review
  f2: review -> sign
  f3: late -> archive
`);
    const order = await engine.start('order');
    await engine.userTasks.complete('review', { by: 'ann' });
    await engine.client.setVariables({
      elementInstanceKey: order.keyOf('review'),
      variables: { price: 5 },
      local: true,
    });
    await engine.resolveIncidentAt('review');
    await engine.advance('P2D');

    expect(sameTest(order.key)).toContain("{ by: 'ann' }");
  });

  it('of event sub-processes in the process and in a sub-process', { tags: 'long' }, async () => {
    await deploy(`
process order
  start: startEvent
  first: serviceTask type=first
  pack: subProcess {
    begin: startEvent
    work: serviceTask type=work
    g1: begin -> work
    reminder: subProcess triggeredByEvent=true {
      due: startEvent timeDuration=PT1H interrupting=false
    }
  }
  recall: subProcess triggeredByEvent=true {
    recalled: startEvent signal=recall
  }
  f1: start -> first
  f2: first -> pack
`);
    const order = await engine.start('order');
    await engine.advance('PT10M');
    await engine.jobAt('first').complete();
    await engine.advance('PT1H');
    await engine.broadcast('recall', { reason: 'faulty' });

    expect(sameTest(order.key)).toContain("engine.broadcast('recall', { reason: 'faulty' })");
  });

  it('of retries that somebody has raised twice, and an error with a message', { tags: 'long' }, async () => {
    await deploy(`
process order
  start: startEvent
  ship: serviceTask type=ship
  lost: boundaryEvent attachedTo=ship error=LOST
  f1: start -> ship
`);
    const order = await engine.start('order');
    await engine.jobAt('ship').updateRetries(7);
    await engine.jobAt('ship').fail();
    await engine.jobAt('ship').updateRetries(4);
    await engine.jobAt('ship').throwError({ errorCode: 'LOST', errorMessage: 'at sea' });

    expect(sameTest(order.key)).toMatch(/updateRetries\(7\).*updateRetries\(4\).*at sea/s);
  });
});

describe('a job that an operator has ended', { tags: 'long' }, () => {
  /** Sends the command of `grevy end-job` for the newest job. */
  const endJob = (intent: 'COMPLETE' | 'FAIL' | 'THROW_ERROR', value: object) => {
    const { key } = engine.records.findLast(({ valueType }) => valueType === 'JOB');
    return engine.write({ valueType: 'JOB', intent, key, value: { ...value, ignoresLease: true } });
  };
  const complete = () => endJob('COMPLETE', { variables: '{"box":"M"}' });

  it.each([
    ['completed after its last failure', [() => engine.jobAt('ship').fail({ retries: 0 }), complete], 'end'],
    ['failed and then completed', [() => endJob('FAIL', { retries: 0 }), complete], 'end'],
    [
      'completed after an uncaught error',
      [() => endJob('THROW_ERROR', { errorCode: 'ODD' }), complete],
      'end',
    ],
    [
      'completed after it got new retries',
      [() => endJob('FAIL', { retries: 0 }), () => engine.jobAt('ship').updateRetries(2), complete],
      'end',
    ],
    ['ended with a caught error', [() => endJob('THROW_ERROR', { errorCode: 'LOST' })], 'lost'],
  ])('takes the same path if it was %s', async (_name, steps, last) => {
    await deploy(`
process order
  start: startEvent
  ship: serviceTask type=ship
  lost: boundaryEvent attachedTo=ship error=LOST
  packed: exclusiveGateway
  end: endEvent
  f1: start -> ship
  f2: ship -> packed
  f3: packed -> end if "=box != null"
`);
    const { key } = await engine.start('order');
    for (const step of steps) await step();

    expect(sameTest(key)).toContain(`'${last}');\n  expect(order).toHaveCompleted();`);
  });
});

it('has the generic file that a process links, byte for byte', { tags: 'long' }, async () => {
  const blob = { name: 'blob.bin', content: Buffer.from([0xff, 0xfe, 0, 0x80, 0xc3, 0x28, 13, 10]) };
  const link = `<zeebe:linkedResources><zeebe:linkedResource resourceId="blob.bin" resourceType="x" linkName="l" bindingType="latest"/></zeebe:linkedResources>`;
  const xml = modelToXml('process order\nstart: startEvent\npack: serviceTask type=pack\nf: start -> pack');
  await engine.deploy(
    { name: 'model.bpmn', content: xml.replace(/<zeebe:taskDefinition [^>]*>/, `$&${link}`) },
    blob,
  );
  const { key } = await engine.start('order');
  await engine.jobAt('pack').complete();

  expect(sameTest(key)).toContain("{ name: 'blob.bin', content: readFileSync(");
  expect(replay(replayLinesOf(kept(key))).resources).toContainEqual(blob);
});

describe('the records of a running instance', { tags: 'long' }, () => {
  const recordsOf = (instance: Case) => instance.ask('replay-records', { processInstanceKey: instance.key });
  const valuesOf = (instance: Case, type: string) =>
    recordsOf(instance)
      .records.filter(({ valueType }) => valueType === type)
      .map(({ value }) => value);

  it('have a business ID from the moment of its assignment', () => {
    const instance = new Case([JOB]).command('PROCESS_INSTANCE_BUSINESS_ID', 'ASSIGN', { businessId: 'B-1' });
    expect(valuesOf(instance, 'PROCESS_INSTANCE_CREATION')).toMatchObject([{ businessId: '' }]);
    expect(valuesOf(instance, 'PROCESS_INSTANCE_BUSINESS_ID')).toMatchObject([{ businessId: 'B-1' }]);
  });

  it('have no event for a met condition, or for a signal that has not come', () => {
    const instance = new Case([
      'intermediateCatchEvent condition="=true"',
      'intermediateCatchEvent signal=go',
    ]);
    expect([recordsOf(instance).gap, valuesOf(instance, 'SIGNAL')]).toEqual([null, []]);
  });

  it('have the timer of a boundary event at its own task, which it has not interrupted', () => {
    const timer = 'late: boundaryEvent attachedTo=b timeDuration=PT1H cancelActivity=false';
    const instance = new Case([`parallelGateway`, `${WAIT}; ${timer}; w: ${JOB}; g: a -> w`]);
    instance.engine.advance(3_600_000);
    const { elementInstanceKey, dueDate } = instance.engine.records.find(
      ({ valueType }) => valueType === 'TIMER',
    ).value;
    expect(valuesOf(instance, 'TIMER')).toMatchObject(Array(2).fill({ elementInstanceKey, dueDate }));
  });

  it('make no test if a condition has started it, or if it is older than the history', () => {
    const instance = new Case([`${JOB}; process q; s: startEvent condition="=x > 1"; w: ${WAIT}; g: s -> w`]);
    instance.send('CONDITIONAL_EVALUATION', 'EVALUATE', NO_KEY, { variables: { x: 2 } });
    instance.key = instance.search('process-instances').items[1].processInstanceKey;
    expect(recordsOf(instance).gap).toMatch(/^A conditional start event has started it/);
    expect(recordsOf(instance.edit('UPDATE processInstances SET since = 0')).gap).toBe(
      'It began before the history that is kept.',
    );
  });
});

describe('it says why no test can be made', () => {
  it.each([
    ['serviceTask type=work listeners=start:log', /execution listeners/],
    ['userTask native=true taskListeners=creating:log', /task listeners/],
    ['adHocSubProcess {\ninner: task\n}', /ad-hoc sub-process/],
  ])('of an instance with the step %j', { tags: 'long' }, async (step, gap) => {
    await deploy(`process order\nstart: startEvent\nstep: ${step}\nf: start -> step`);
    expect(kept((await engine.start('order')).key)?.gap).toMatch(gap);
  });

  it('of an instance whose tokens were moved', { tags: 'long' }, async () => {
    await deploy('process order\nstart: startEvent\nwork: serviceTask type=work\nf: start -> work');
    const { key } = await engine.start('order');
    await engine.client.modifyProcessInstance({
      processInstanceKey: key,
      activateInstructions: [{ elementId: 'work' }],
    });
    expect(kept(key)?.gap).toMatch(/moved its tokens/);
  });

  it('of an instance that a timer has started', async () => {
    await deploy(`
process nightly
  midnight: startEvent timeCycle=R/P1D
  count: serviceTask type=count
  g1: midnight -> count
`);
    await engine.advance('P1D');
    expect(kept(engine.instances('nightly')[0]?.key ?? '')?.gap).toMatch(/^A timer has started it/);
  });

  it('and answers nothing for what is not there', () => {
    expect(kept('17')).toBeUndefined();
  });
});
