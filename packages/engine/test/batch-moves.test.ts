// A batch move keeps each token in its own run of a sub-process (spec 20 §11.3).
import { NO_KEY } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { batchOperationScene } from '@grevy/test-support/engine/batch-operation-scene';
import { modelToXml } from '@grevy/test-support/models/model-language';

const model = (loop: string, flows: string) => `process p
  start: startEvent
  outside: serviceTask type=outside
  box: subProcess ${loop} {
    begin: startEvent
    a: serviceTask type=a
    b: serviceTask type=b
    b1: begin -> a
  }
  f1: start -> box
  ${flows}`;

/** Moves the source to `b`, and returns the scopes of `a` before the move and those of `b` after it. */
function moved(text: string, sourceElementId: string) {
  const { coordinator, start, finish, outcomes } = batchOperationScene(1, 0);
  const resources = [{ resourceName: 'p.bpmn', resource: Buffer.from(modelToXml(text)) }];
  coordinator.send('DEPLOYMENT', 'CREATE', NO_KEY, { resources });
  const { processInstanceKey } = coordinator.create('p').record.value;
  const scopesOf = (id: string) =>
    [...coordinator.state.elementInstances.entries()]
      .filter(([, { value }]) => value.elementId === id)
      .map(([, { value }]) => value.flowScopeKey);
  const runs = scopesOf('a');

  start('MODIFY_PROCESS_INSTANCE', [processInstanceKey], {
    moveInstructions: [{ sourceElementId, targetElementId: 'b' }],
  });
  finish();

  expect(outcomes()).toEqual(['EXECUTED']);
  expect(scopesOf(sourceElementId)).toEqual([]);
  return { runs, runsAtTarget: scopesOf('b') };
}

it.each([
  ['two tokens have entered', model('', 'f2: start -> box')],
  ['is multi-instance', model('loop.inputCollection="=[1,2]"', '')],
])('keeps each token in its run of a sub-process that %s', (_name, text) => {
  const { runs, runsAtTarget } = moved(text, 'a');

  expect(new Set(runs).size).toBe(2);
  expect(runsAtTarget).toEqual(runs);
});

it('moves a token from outside into the only run', () => {
  const { runs, runsAtTarget } = moved(model('', 'f2: start -> outside'), 'outside');

  expect(runsAtTarget).toEqual(runs);
});
