// A move repeats, runs or drops the rows of a loop only with the operator's consent (spec 30 §9.2).
import { moveInstruction, NO_KEY } from '@grevy/protocol';
import { idOfTokenConflict } from '@grevy/protocol/migration-conflicts';
import { expect, it } from 'vitest';
import { LOOP } from './support/edit-scene.js';
import { Loop } from './support/loop-scene.js';

const PARALLEL = `pay: serviceTask type=pay ${LOOP}`;
const SEQUENTIAL = `${PARALLEL} loop.sequential=true`;
const inner = (step: string) =>
  `begin: startEvent\n ${step}\n next: serviceTask type=next\n i: begin -> pay\n j: pay -> next`;
const around = (step: string, id = step.split(':')[0]) => `start: startEvent
  check: task
  ${step}
  ship: serviceTask type=ship
  close: serviceTask type=close
  f: start -> check
  g: check -> ${id}
  h: ${id} -> ship
  k: ship -> close`;
const UNDO = `\npaid: boundaryEvent attachedTo=pay compensatedBy=refund
  refund: serviceTask type=refund forCompensation=true`;
const MODELS = {
  'compensated loop': around(SEQUENTIAL + UNDO),
  'compensated step': around(`sub: subProcess {\n${inner(`pay: serviceTask type=pay${UNDO}`)}\n}`),
  'compensated rows': around(
    `sub: subProcess ${LOOP} loop.sequential=true {\n${inner(`pay: serviceTask type=pay${UNDO}`)}\n}`,
  ),
  parallel: around(PARALLEL),
  sequential: around(SEQUENTIAL),
  'sub-process': around(`sub: subProcess {\n${inner(SEQUENTIAL)}\n}`),
  'called process': `${around('call: callActivity calls=c')}\nprocess c\n${inner(SEQUENTIAL)}`,
  'looping sub-process': around(
    `sub: subProcess ${LOOP} loop.sequential=true {\n${inner('pay: serviceTask type=pay')}\n}`,
  ),
  'nested loop': around(
    `sub: subProcess loop.inputCollection="=[1,2]" loop.sequential=true {\n${inner(SEQUENTIAL)}\n}`,
  ),
};

/** @param actions `+` completes a job, and a digit skips that row of the innermost loop */
function sceneAfter(model: string, actions: string, options = {}) {
  const scene = new Loop(model, { items: [...'ABCD'] }, '8.9.0', options);
  for (const action of actions)
    if (action === '+') scene.finish();
    else
      expect(
        scene.skip(
          scene.rows('elementInstances').findLast((each) => each.bpmnElementType === 'MULTI_INSTANCE_BODY')
            .key,
          { loopCounter: Number(action) },
        ),
      ).toBeUndefined();
  return scene;
}

/** @param move the source's ID, or `row` for the key of the last row, and the target's ID */
function send(scene: Loop, intent: string, move: string, fields = {}) {
  const [source, targetElementId] = move.split('>');
  const from =
    source === 'row' ? { sourceElementInstanceKey: scene.keyOf('pay') } : { sourceElementId: source };
  return scene.send('PROCESS_INSTANCE_MODIFICATION', intent, scene.key, {
    processInstanceKey: scene.key,
    moveInstructions: [moveInstruction.create({ ...from, targetElementId })],
    ...fields,
  });
}

const conflictsOf = (scene: Loop, move: string) =>
  send(scene, 'CHECK', move)
    .record.value.tokenConflicts.filter(({ otherElementId }) => otherElementId.includes('-'))
    .map(({ elementId, otherElementId, rowCount }) => `${rowCount} ${otherElementId} of ${elementId}`)
    .join(', ');

it.each([
  ['parallel', '', 'pay>pay', ''],
  ['parallel', '+', 'pay>ship', ''],
  ['parallel', '2', 'pay>pay', '1 skipped-rows of pay'],
  ['parallel', '++3', 'pay>pay', '2 finished-rows of pay, 1 skipped-rows of pay'],
  ['parallel', '+', 'pay>check', '1 finished-rows of pay'],
  ['parallel', '', 'row>pay', '3 finished-rows of pay'],
  ['parallel', '++++', 'ship>pay', ''],
  ['parallel', '2+++', 'ship>check', '1 skipped-rows of pay'],
  ['parallel', '2+++', 'ship>close', ''],
  ['parallel', '2++++', 'close>ship', ''],
  ['sequential', '', 'row>ship', '3 future-rows of pay'],
  ['sequential', '', 'row>pay', ''],
  ['sequential', '+4', 'pay>ship', '1 future-rows of pay'],
  ['sequential', '+++', 'pay>ship', ''],
  ['sub-process', '+', 'sub>sub', '1 finished-rows of pay'],
  ['sub-process', '+', 'sub>ship', '2 future-rows of pay'],
  ['sub-process', '2+++', 'next>pay', '1 skipped-rows of pay'],
  ['sub-process', '2+++', 'next>next', ''],
  ['called process', '+3', 'call>call', '1 finished-rows of pay, 1 skipped-rows of pay'],
  ['called process', '', 'call>ship', '3 future-rows of pay'],
  ['called process', '2++++', 'ship>call', '1 skipped-rows of pay'],
  ['looping sub-process', '++4+', 'next>pay', ''],
  ['looping sub-process', '++', 'pay>ship', '2 future-rows of sub'],
  ['nested loop', '2+++', 'next>pay', '1 skipped-rows of pay'],
  ['nested loop', '2++++++++', 'next>pay', ''],
  ['compensated loop', '', 'pay>ship', '3 future-rows of pay'],
  ['compensated loop', '+', 'pay>ship', '2 future-rows of pay, 0 finished-work of pay'],
  ['compensated loop', '+++', 'row>ship', '0 finished-work of pay'],
  ['compensated loop', '+', 'pay>pay', '1 finished-rows of pay, 0 finished-work of pay'],
  ['compensated loop', '++++', 'ship>close', ''],
  ['compensated step', '', 'pay>ship', ''],
  ['compensated step', '+', 'next>ship', '0 finished-work of sub'],
  ['compensated step', '+', 'next>pay', ''],
  ['compensated rows', '++++++', 'pay>ship', '0 finished-work of sub'],
  ['compensated rows', '+++', 'next>pay', ''],
])('in the model "%s", after "%s", the move %s has the conflicts "%s"', (model, actions, move, expected) => {
  expect(conflictsOf(sceneAfter(MODELS[model], actions), move)).toBe(expected);
});

it.each([undefined, 14])('needs a consent for each kind of row (feature level %s)', (featureLevel) => {
  const scene = sceneAfter(MODELS.parallel, '+2', { featureLevel });
  const ids = send(scene, 'CHECK', 'pay>pay').record.value.tokenConflicts.map(idOfTokenConflict);
  const move = (acceptedConflictIds) =>
    send(scene, 'MODIFY', 'pay>pay', { rejectsConflicts: true, acceptedConflictIds });
  expect(move(ids.slice(0, 1)).reason).toMatch(/not been accepted: repeated-step:pay:skipped-rows$/);
  expect([move(ids).reason, scene.pay()]).toEqual([undefined, 'A B C D']);
});

it('remembers the skipped rows of a loop that a migration has renamed', () => {
  const scene = sceneAfter(MODELS.sequential, '2');
  expect(scene.migrate(MODELS.sequential.replaceAll(/(?<!=)pay/g, 'send'), { pay: 'send' })).toBeUndefined();
  scene.finish().finish().finish();
  expect(conflictsOf(scene, 'ship>send')).toBe('1 skipped-rows of send');
});

it('needs a consent to repeat the kept result of a called instance', () => {
  const scene = sceneAfter(
    `${around('call: callActivity calls=c')}\nprocess c\n${inner('pay: serviceTask type=pay')}`,
    '',
  );
  scene.send('JOB_BATCH', 'ACTIVATE', NO_KEY, { type: 'pay', timeout: 1000, maxJobsToActivate: 1 });
  scene.send('PROCESS_INSTANCE_SUSPENSION', 'SUSPEND', scene.keyOf('c'), {});
  expect(conflictsOf(scene, 'call>call')).toBe('');
  scene.finish();
  expect([conflictsOf(scene, 'call>call'), conflictsOf(scene, 'call>ship')]).toEqual([
    '1 kept-result of pay',
    '',
  ]);
});
