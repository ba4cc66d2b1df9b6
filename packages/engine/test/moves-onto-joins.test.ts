// A token that is moved onto a join joins those that wait (spec 30 §9.1).
import { describe, expect, it } from 'vitest';
import { OperatedInstance } from '@grevy/test-support/engine/operated-instance';

const checks = (gateway: string) => `process p
  start: startEvent
  receive: serviceTask type=receive
  split: parallelGateway
  credit: serviceTask type=credit
  fraud: serviceTask type=fraud
  box: subProcess {
    inner: startEvent
    stock: serviceTask type=stock
    b1: inner -> stock
  }
  join: ${gateway}
  pay: serviceTask type=pay
  f1: start -> receive
  f2: receive -> split
  f3: split -> credit
  f4: split -> fraud
  f5: split -> box
  creditDone: credit -> join
  fraudDone: fraud -> join
  stockDone: box -> join
  f6: join -> pay`;

const flowsOf = (instance: OperatedInstance) =>
  instance.events('PROCESS_INSTANCE', 'SEQUENCE_FLOW_TAKEN').map(({ value }) => value.elementId);

function expectOnePayment(instance: OperatedInstance): void {
  expect(instance.jobs).toEqual(['pay']);
  expect(instance.play('complete pay').entityCount).toBe(0);
}

describe.each(['parallelGateway', 'inclusiveGateway'])('a %s', (gateway) => {
  const started = () => new OperatedInstance([checks(gateway)]);
  const forked = () => started().play('complete receive');

  it('fires once when the last token is moved onto it', () => {
    const instance = forked().play('complete credit', 'complete stock', 'modify p #fraud>join');

    expect(flowsOf(instance).slice(-2)).toEqual(['fraudDone', 'f6']);
    expectOnePayment(instance);
  });

  it.each([
    ['fraud', 'stock'],
    ['stock', 'fraud'],
  ])('keeps the token of %s until the others have come', (moved, other) => {
    const instance = forked().play(`modify p #${moved}>join`, 'complete credit');

    expect(instance.jobs).toEqual([other]);
    expectOnePayment(instance.play(`complete ${other}`));
  });

  it('joins the tokens of one modification', () => {
    expectOnePayment(forked().play('modify p #fraud>join #credit>join #box>join'));
  });

  it('waits for an element that the same modification activates', () => {
    const instance = forked().play('complete stock', 'modify p #fraud>join #credit>credit');

    expect(instance.jobs).toEqual(['credit']);
    expectOnePayment(instance.play('complete credit'));
  });

  it('takes the flow of the moved token, although another token can still reach it', () => {
    const instance = forked().play('complete stock', 'complete credit', 'modify p #fraud>join +fraud');

    expect(flowsOf(instance).slice(-2)).toEqual(['fraudDone', 'f6']);
    expect(instance.jobs).toEqual(['fraud', 'pay']);
  });

  it('waits for a sub-process in which the same modification activates an element', () => {
    const instance = started().play('modify p #receive>join +stock');

    expect(instance.jobs).toEqual(['stock']);
    expectOnePayment(instance.play('complete stock'));
  });

  it('does not wait for a token that the same modification terminates', () => {
    expectOnePayment(forked().play('complete stock', 'modify p #fraud>join -credit'));
  });

  it('fires for a token from before the fork, and for one from behind the join', () => {
    expectOnePayment(started().play('modify p #receive>join', 'modify p #pay>join'));
  });
});

it('takes the activation of an inclusive join with the termination of an element before it for a move', () => {
  const instance = new OperatedInstance([checks('inclusiveGateway')]);

  expectOnePayment(
    instance.play('complete receive', 'complete credit', 'complete stock', 'modify p +join -fraud'),
  );
});
