// A scope that is interrupted forgets the tokens that were on their way to an element (spec 30 §2.1).
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import { expect, it } from 'vitest';

/** The inclusive join makes the scope track its tokens. One token is still on its way to `one` when the error is thrown. */
const MODEL = `process p
  start: startEvent
  fork: parallelGateway
  end: endEvent error=stop
  one: task
  join: inclusiveGateway
  handler: subProcess triggeredByEvent=true {
    caught: startEvent error=stop
    tidy: serviceTask type=tidy
    g: caught -> tidy
  }
  f1: start -> fork
  f2: fork -> one
  f3: fork -> end
  f4: one -> join
  f5: one -> join`;

it('has no token on its way while an interrupting event sub-process runs', () => {
  const scene = new InstanceScene([MODEL]);
  const key = scene.start('p');

  expect(scene.written('ELEMENT_ACTIVATING', 'one')).toEqual([]);
  expect(scene.rows('jobs')).toMatchObject([{ type: 'tidy' }]);
  expect(scene.state.elementInstances.get(key).approachedElementIds).toEqual([]);
});
