// What assertions count in a multi-instance activity, and what they see of called processes.
import '../src/vitest.js';
import { describe, expect, it } from 'vitest';
import { assertThat, TestEngine } from '../src/index.js';
import { model } from './support/model.js';

describe('a multi-instance activity', () => {
  const loop = (attributes = '') =>
    model(`process p
      start: startEvent
      each: subProcess loop.inputCollection="=boxes" loop.inputElement=items ${attributes} {
        inner: startEvent
        pack: task loop.inputCollection="=items"
        f2: inner -> pack
      }
      f1: start -> each`);

  it.each([
    ['parallel', '', [[1, 2, 3]], 1, 3],
    ['sequential and nested', 'loop.sequential=true', [[1, 2], [], [3]], 3, 3],
    ['ended early', 'loop.sequential=true loop.completionCondition="=true"', [[1], [2]], 1, 1],
    ['empty', '', [], 0, 0],
  ])('is passed once for each completed item: %s', async (_, attributes, boxes, outer, inner) => {
    await using engine = await TestEngine.start();
    await engine.deploy(loop(attributes));
    const instance = await engine.start('p', { boxes });

    assertThat(instance).hasPassedTimes('each', outer).hasPassedTimes('pack', inner);
    expect(instance).not.toHavePassedTimes('pack', inner + 1);
    expect(instance).toHavePassed('each');
  });
});

describe('an incident two calls below an instance', () => {
  const calling = (id: string, called: string) =>
    `process ${id}\n ${id}Start: startEvent\n ${id}Call: callActivity calls=${called}\n ${id}Flow: ${id}Start -> ${id}Call\n`;
  const PAYMENT =
    'process payment\n begin: startEvent\n charge: serviceTask type="=provider"\n f: begin -> charge';

  it('is an incident of that instance until it is resolved, and of no other', async () => {
    await using engine = await TestEngine.start();
    await engine.deploy(model(calling('order', 'checkout') + calling('checkout', 'payment') + PAYMENT));
    const order = await engine.start('order');
    const other = await engine.start('order', { provider: 'card' });

    expect(() => assertThat(order).hasNoIncident()).toThrow("at 'charge' in the called process 'payment'");
    expect(order).toHaveIncident({ elementId: 'charge' });
    expect(order).toHaveIncident({ elementId: 'orderCall' });
    expect(order).not.toHaveIncident({ elementId: 'begin' });
    assertThat(other).hasNoIncident();

    const [payment] = engine.instances('payment');
    await engine.client.setVariables({ elementInstanceKey: payment.key, variables: { provider: 'card' } });
    await engine.resolveIncidentAt('charge');
    assertThat(order).hasNoIncident();
  });
});
