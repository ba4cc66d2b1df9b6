import { describe, expect, it } from 'vitest';
import { TestEngine, type TestResource } from '../src/index.js';
import { model } from './support/model.js';

/** Charges, waits three days for the parcel to come back, and ends. */
const order = model(`
process order
  start: startEvent
  charge: serviceTask type=charge
  wait: intermediateCatchEvent timeDuration=P3D
  end: endEvent
  f1: start -> charge
  f2: charge -> wait
  f3: wait -> end
`);

async function engineWith(...resources: readonly TestResource[]): Promise<TestEngine> {
  const engine = await TestEngine.start({
    now: '2026-03-01T09:00:00Z',
    timeZone: 'UTC',
    maxRecordsWithoutRest: 2_000,
  });
  await engine.deploy(...resources);
  return engine;
}

describe('a test engine', () => {
  it('lets stand-ins do the work, and three days pass in one line', async () => {
    await using engine = await engineWith(order);
    engine.jobs('charge').complete({ paid: true });

    const instance = await engine.start('order', { total: 5 });
    expect(instance.waiting).toEqual([
      { elementId: 'wait', reason: 'for the timer at 2026-03-04T09:00:00.000Z' },
    ]);

    await engine.advance('P2DT23H59M59S');
    expect(instance.state).toBe('active');
    await engine.advance('PT1S');
    expect(instance.state).toBe('completed');
    expect(instance.passed.map(({ elementId }) => elementId)).toEqual(['start', 'charge', 'wait', 'end']);
    expect(instance.variables).toEqual({ total: 5, paid: true });
    expect(engine.now.toISOString()).toBe('2026-03-04T09:00:00.000Z');
  });

  it('waits for the workers of the application, also for those that take their time', async () => {
    await using engine = await engineWith(order);
    engine.client.openWorker({
      type: 'charge',
      autoComplete: true,
      handler: async (_, { variables }) => {
        await new Promise((resolve) => setTimeout(resolve, 30));
        return { charged: variables['total'] };
      },
    });

    const instance = await engine.start('order', { total: 5 });

    expect(instance.variables).toEqual({ total: 5, charged: 5 });
  });

  it('lets each job end in its own way, and the last way hold for all others', async () => {
    await using engine = await engineWith(order);
    engine.jobs('charge').fail({ errorMessage: 'no network', retryBackOffMs: 60_000 }).complete();

    const instance = await engine.start('order');
    expect(instance.waiting).toEqual([
      {
        elementId: 'charge',
        reason: "to retry its job of type 'charge' at 2026-03-01T09:01:00.000Z; it has failed: no network",
      },
    ]);
    await engine.advance('PT1M');

    expect(engine.jobs('charge').taken.map(({ retries }) => retries)).toEqual([3, 2]);
    expect(instance.passed.at(-1)?.elementId).toBe('charge');
  });

  it('gives a job that nobody answers to the next one when its time is over', async () => {
    await using engine = await engineWith(order);
    engine.jobs('charge').keep().complete();

    const instance = await engine.start('order');
    await engine.advance('PT4M59S');
    expect(instance.passed.map(({ elementId }) => elementId)).toEqual(['start']);
    await engine.advance('PT1S');

    expect(instance.passed.map(({ elementId }) => elementId)).toEqual(['start', 'charge']);
  });

  it('ends one job at an element, when the test says so', async () => {
    await using engine = await engineWith(order);
    const first = await engine.start('order');
    const second = await engine.start('order');

    await engine.jobAt('charge', 2).complete({ paid: true });

    expect(first.waiting.map(({ elementId }) => elementId)).toEqual(['charge']);
    expect(second.variables).toEqual({ paid: true });
    expect(() => engine.jobAt('charge', 2)).toThrow(
      "No job number 2 waits at 'charge'. Jobs wait at 'charge'.",
    );
  });

  it('says where a process runs in circles that never rest', { tags: 'long' }, async () => {
    const circle = model(`
process circle
  start: startEvent
  again: serviceTask type=again
  more: exclusiveGateway
  f1: start -> more
  f2: more -> again
  f3: again -> more
`);
    await using engine = await engineWith(circle);
    engine.jobs('again').complete();

    await expect(engine.start('circle')).rejects.toThrow(/passes 'again', 'more' again and again/);
  });
});

it('names the element at which a test expects something in vain', async () => {
  await using engine = await TestEngine.start();
  await engine.deploy(model('process p\ns: startEvent\ne: userTask\nf: s -> e'));
  const [first, second] = [await engine.start('p'), await engine.start('p')];

  expect(() => first.keyOf('e', 2)).toThrow("'e' is not active.");
  await expect(engine.resolveIncidentAt('e')).rejects.toThrow("There is no incident at 'e'.");
  await expect(engine.activateElements('e', [])).rejects.toThrow("No ad-hoc sub-process 'e' is active.");
  expect(second.userTasks.map(({ processInstanceKey }) => processInstanceKey)).toEqual([second.key]);
});

it('starts an instance only if the variables meet the condition of its start event', async () => {
  await using engine = await TestEngine.start();
  await engine.deploy(model('process p\ns: startEvent condition="=heat > 30"'));

  for (const variables of [undefined, { heat: 30 }, { heat: 31 }])
    await engine.evaluateConditional(variables);

  expect(engine.instances('p').map(({ variables }) => variables)).toEqual([{ heat: 31 }]);
});
