// What the engine has accepted takes effect or raises an incident, whatever its size (ADR 271).
import { NO_KEY } from '@grevy/protocol';
import { describe, expect, test } from 'vitest';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';

const maxBatchBytes = 200_000;
const large = (letter = 'x') => ({ text: letter.repeat(maxBatchBytes - 1_000) });
const MANY = Object.fromEntries(Array.from({ length: 12_000 }, (_, index) => [`v${index}`, 0]));
const MESSAGE = 'onMessage=m correlationKey="=k"';

const beside = (catching) =>
  `process p\nstart: startEvent\nwork: serviceTask type=work\nf: start -> work\n${catching}`;
const CATCHING = {
  'a catch event': (event) =>
    `process p\nstart: startEvent\ne: intermediateCatchEvent ${event}\nf: start -> e`,
  'an interrupting boundary event': (event) => beside(`e: boundaryEvent attachedTo=work ${event}`),
  'a non-interrupting boundary event': (event) =>
    beside(`e: boundaryEvent attachedTo=work cancelActivity=false ${event}`),
  'an event sub-process': (event) =>
    beside(`sub: subProcess triggeredByEvent=true {\ne: startEvent ${event}\n}`),
};
const THROWER =
  'process thrower\nstart: startEvent\nthrow: endEvent signal=s in.text="=text"\nf: start -> throw';

const broadcast = (scene, variables) =>
  scene.send('SIGNAL', 'BROADCAST', NO_KEY, { signalName: 's', variables: JSON.stringify(variables) });
const resolve = (scene) => scene.send('INCIDENT', 'RESOLVE', scene.rows('incidents')[0].key, {});
const caught = (scene) => scene.written('ELEMENT_COMPLETED', 'e');

describe('large messages and signals', () => {
  const sceneOf = (...models) => new InstanceScene(models, { limits: { maxBatchBytes } });

  test.each(Object.keys(CATCHING))('a buffered message that nearly fills a batch reaches %s', (kind) => {
    const scene = sceneOf(CATCHING[kind](MESSAGE));
    scene.publish('m', { text: large().text.slice(5_000) });

    scene.start('p', { k: 'k' });

    expect(caught(scene)).toHaveLength(1);
    scene.assertReplays();
  });

  test.each(Object.keys(CATCHING))('a large thrown signal reaches %s in all instances', (kind) => {
    const scene = sceneOf(CATCHING[kind]('signal=s'), THROWER);
    for (let count = 0; count < 6; count += 1) scene.start('p');

    scene.start('thrower', { text: 'x'.repeat(90_000) });

    expect(caught(scene)).toHaveLength(6);
  });

  test('one element takes several of the largest messages, and is canceled', { tags: 'long' }, () => {
    const second =
      '\nother: boundaryEvent attachedTo=work cancelActivity=false onMessage=n correlationKey="=k"';
    const scene = sceneOf(CATCHING['a non-interrupting boundary event'](MESSAGE) + second);
    scene.publish('m', large('a'));
    scene.publish('m', large('b'));
    scene.publish('n', large('c'));

    scene.cancel(scene.start('p', { k: 'k' }));

    expect(scene.written('ELEMENT_ACTIVATED', 'e')).toHaveLength(2);
    scene.assertNothingIsLeft();
  });

  test.each(['completes', 'is canceled'])(
    'a large buffered message starts the next instance when the first %s',
    (end) => {
      const scene = sceneOf(beside('').replace('startEvent', 'startEvent onMessage=m'));
      scene.publish('m');
      scene.publish('m', { text: large().text.slice(5_000) });
      const [first] = scene.rows('jobs');

      if (end === 'completes') scene.send('JOB', 'COMPLETE', first.key, {});
      else scene.cancel(first.processInstanceKey);

      expect(scene.written('ELEMENT_ACTIVATED', 'work')).toHaveLength(2);
      expect(scene.state.elementInstances.has(first.processInstanceKey)).toBe(false);
    },
  );

  test(
    'a throw event gets an incident if its signal would start more processes than one batch holds',
    { tags: 'long' },
    () => {
      const started = Array.from({ length: 60 }, (_, index) => `process p${index}\ne: startEvent signal=s`);
      const scene = sceneOf(...started, THROWER);
      const scopeKey = scene.start('thrower', { text: 'x'.repeat(90_000) });
      expect(scene.rows('incidents')).toMatchObject([{ elementId: 'throw' }]);

      scene.send('VARIABLE_DOCUMENT', 'UPDATE', NO_KEY, {
        scopeKey,
        variables: `{"text":"${'x'.repeat(9_000)}"}`,
      });
      resolve(scene);

      expect(caught(scene)).toHaveLength(60);
    },
  );
});

describe.each([
  ['an interrupting boundary event', MESSAGE],
  ['a non-interrupting boundary event', MESSAGE],
  ['a non-interrupting boundary event', 'signal=s'],
  ['a start event', 'signal=s'],
])('more variables than any batch holds, for %s with %s', (kind, event) => {
  function stuck() {
    const limits = { maxBatchBytes };
    const scene = new InstanceScene([CATCHING[kind]?.(event) ?? `process p\ne: startEvent ${event}`], {
      limits,
    });
    if (event === MESSAGE) scene.publish('m', MANY);
    if (kind in CATCHING) scene.start('p', { k: 'k' });
    if (event !== MESSAGE) broadcast(scene, MANY);
    expect(scene.rows('incidents')).toMatchObject([{ errorType: 'MESSAGE_SIZE_EXCEEDED' }]);
    return { scene, limits };
  }

  test(
    'raise an incident, whose resolution delivers them once when the limit is raised',
    { tags: 'long' },
    () => {
      const { scene, limits } = stuck();
      resolve(scene);
      limits.maxBatchBytes *= 30;
      scene.restart();

      resolve(scene);

      expect(caught(scene)).toHaveLength(1);
      expect(scene.rows('incidents')).toEqual([]);
    },
  );

  test('do not hold up a cancellation', { tags: 'long' }, () => {
    const { scene } = stuck();
    scene.cancel(scene.rows('incidents')[0].processInstanceKey);
    scene.assertNothingIsLeft();
  });
});
