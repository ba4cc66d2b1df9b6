// Each message and signal in the events of an instance is named at the element that it has reached, and nowhere else.
// @module-tag long
import { NO_KEY } from '@grevy/protocol';
import { describe, expect, it } from 'vitest';
import { Case, JOB, modelOf, RECEIVE, WAIT } from './support/case.js';

const signal = (instance: Case, variables = {}) =>
  instance.send('SIGNAL', 'BROADCAST', NO_KEY, { signalName: 'go', variables }, 'ada');
const arrivals = (instance: Case) => instance.lines(true).filter((line) => line.includes('arrived'));
const boundary = (id: string, definition: string) =>
  `${id}: boundaryEvent attachedTo=a cancelActivity=false ${definition}`;
const CATCH = 'intermediateCatchEvent signal=go';

describe('a signal', () => {
  it('is not named at a conditional event that its variables have triggered', () => {
    const steps = [`${WAIT}; ${boundary('on', 'signal=go')}; ${boundary('high', 'condition="=x > 1"')}`];
    const instance = signal(new Case(steps, { x: 1 }), { x: 2 });

    expect(arrivals(instance)).toEqual(['The signal go arrived at on, sent by ada | x=2']);
    expect(instance.lines(true)).toContain('Reached high');
  });

  it('is not named at the next wait, which takes a buffered message at once', () => {
    const instance = new Case([CATCH, RECEIVE, WAIT]).publish({ timeToLive: 60_000, variables: { y: 1 } });

    expect(arrivals(signal(instance, { x: 1 }))).toEqual([
      'The signal go arrived at a, sent by ada | x=1',
      'The message paid arrived at b, sent by bo | y=1',
    ]);
  });

  it('has its own sender at each event subprocess that has waited for a listener', () => {
    const start = 'on: startEvent signal=go interrupting=false';
    const instance = new Case([
      `${WAIT}; handler: subProcess triggeredByEvent=true listeners=start:l {; ${start}; }`,
    ]);
    for (const sender of ['ada', 'bo', 'cy'])
      instance.send('SIGNAL', 'BROADCAST', NO_KEY, { signalName: 'go' }, sender);

    const [, ofAda, ofBo] = [...instance.engine.state.jobs.entries()].map(([key]) => key);
    instance.send('JOB', 'COMPLETE', ofBo).send('JOB', 'COMPLETE', ofAda);

    expect(arrivals(instance)).toEqual(
      ['bo', 'ada'].map((name) => `The signal go arrived at on, sent by ${name}`),
    );
  });

  it('has no sender if a process has thrown it in the batch of a person’s signal', () => {
    const other = 'process q; s: startEvent; w: intermediateCatchEvent signal=next; g: s -> w';
    const instance = new Case([CATCH, `intermediateThrowEvent signal=next; ${other}`]);
    instance.key = instance.create('q');
    expect(arrivals(signal(instance))).toEqual(['The signal next arrived at w']);
  });
});

it('gives the values of an older history to their own message, and not to a later one', () => {
  const instance = new Case([RECEIVE, RECEIVE, 'receiveTask message=sent correlationKey="=1"', WAIT]);
  instance.publish({ variables: { x: 1 } }).publish({ variables: { y: 2 } });
  instance.publish({ name: 'sent', variables: { z: 3 } }).edit('UPDATE variables SET writer = NULL');

  expect(arrivals(instance)).toEqual([
    'The message paid arrived at a, sent by bo | x=1',
    'The message paid arrived at b, sent by bo | y=2',
    'The message sent arrived at c, sent by bo | z=3',
  ]);
});

it.each([
  [
    { kind: 'client', name: 'shop' },
    { kind: 'CLIENT', name: 'shop' },
  ],
  [
    { kind: 'user', name: 'a:b' },
    { kind: 'USER', name: 'a:b' },
  ],
  [{ kind: 'user', name: '' }, null],
])('shows the sender %j of a message as %j', (sender, actor) => {
  const instance = new Case([RECEIVE, WAIT]);
  instance.engine.sender = sender;
  instance.engine.send('MESSAGE', 'PUBLISH', NO_KEY, { name: 'paid', correlationKey: '1', timeToLive: 0 });
  expect(instance.page().items.find(({ kind }) => kind === 'MESSAGE_RECEIVED').actor).toEqual(actor);
});

it('does not call a message missed that the instance has received before a migration to another process', () => {
  const instance = new Case([JOB, RECEIVE, WAIT]).work('COMPLETE').publish();
  instance.command(
    'PROCESS_INSTANCE_MIGRATION',
    'MIGRATE',
    instance.planFor(modelOf([JOB, RECEIVE, WAIT]).replace('process p', 'process q')),
  );
  expect(instance.page().items.map(({ kind }) => kind)).not.toContain('MESSAGE_MISSED');
});

it('has the loop item of a subprocess with the message that has reached an event subprocess in it', () => {
  const handler =
    'handler: subProcess triggeredByEvent=true {; on: startEvent onMessage=paid correlationKey="=item"; }';
  const loop = 'subProcess loop.inputCollection="=[7,1]" loop.inputElement=item';
  const instance = new Case([`${loop} {; s: startEvent; w: ${WAIT}; g: s -> w; ${handler}; }`]).publish();

  expect(instance.page().items.find(({ kind }) => kind === 'MESSAGE_RECEIVED')).toMatchObject({
    element: { id: 'on', item: null },
    scopes: [{ name: 'a', item: 2 }],
  });
});
