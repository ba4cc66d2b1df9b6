// A modification takes a process instance past execution listeners that cannot finish (spec 30 §5.3).
import { describe, expect, it } from 'vitest';
import { OperatedInstance } from '@grevy/test-support/engine/operated-instance';

const model = (listeners: Partial<Record<'p' | 'start' | 'box' | 'handler', string>>) => {
  const of = (id: string) => (id in listeners ? `listeners="${listeners[id]}"` : '');
  return `process p ${of('p')}
    start: startEvent ${of('start')}
    box: subProcess ${of('box')} {
      begin: startEvent
      work: serviceTask type=work
      b1: begin -> work
    }
    spare: serviceTask type=spare
    handler: subProcess triggeredByEvent=true ${of('handler')} {
      stopped: startEvent condition="=stop = true"
      handle: serviceTask type=handle
      h1: stopped -> handle
    }
    f1: start -> box`;
};
const STOP = 'set p {"stop":true}';

describe.each([
  ['no worker', 'check'],
  ['an incident', '=missing'],
])('a listener with %s', (_fault, type) => {
  it.each([
    ['at the start of the process', { p: `start:${type}` }, '+spare'],
    ['of the start event', { start: `end:${type}` }, '#start>spare'],
  ])('%s is skipped, and event sub-processes listen', (_place, listeners, instruction) => {
    const instance = new OperatedInstance([model(listeners)]).play(`modify p ${instruction}`);

    expect(instance.jobs).toEqual(['spare']);
    expect(instance.play(STOP, 'complete handle').entityCount).toBe(0);
  });

  it('at the start of a sub-process is skipped by a move into it', () => {
    const instance = new OperatedInstance([model({ box: `start:${type}` })]);

    expect(instance.play('modify p #box>work', 'complete work').entityCount).toBe(0);
  });

  it('at the end of a sub-process is left by a move back into it', () => {
    const instance = new OperatedInstance([model({ box: `end:${type}` })]).play('complete work');

    expect(instance.play('modify p #box>work').jobs).toEqual(['work']);
    expect(instance.driver.state.incidents.size).toBe(0);
  });

  it('at the start of an event sub-process is left by a move, and the instance completes', () => {
    const instance = new OperatedInstance([model({ handler: `start:${type}` })]).play(STOP);

    expect(instance.play('modify p #handler>spare', 'complete spare').entityCount).toBe(0);
  });

  it('at the end of the process allows no activation, but a cancellation', () => {
    const instance = new OperatedInstance([model({ p: `end:${type}` })]).play('complete work');

    expect(instance.answerTo('modify p +spare')).toMatch(/^< INVALID_STATE .*migrate or cancel it/);
    expect(instance.play('cancel p').entityCount).toBe(0);
  });
});
