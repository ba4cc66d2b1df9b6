// The conflicts of tokens that reject a move, and the moves that have none (spec 30 §9.2).
import { moveInstruction } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { MigrationScene } from './support/migration-scene.js';
import { scope } from './support/written-paths.js';

const TWO = 'start pre and1 a a2 and2 pay ship, and1 b b2 and2';
const OPEN = 'start pre and1 a a2, and1 b';
const REMINDED = scope(
  'start pre a pay, remind fee',
  'remind: boundaryEvent attachedTo=a onMessage=remind correlationKey="=id" cancelActivity=false',
);
const COMPENSATED = scope(
  'start pre a pay',
  'done: boundaryEvent attachedTo=pre compensatedBy=undo\nundo: serviceTask type=undo forCompensation=true',
);
const handled = (interrupting: boolean) =>
  scope(
    'start pre pay',
    `handler: subProcess triggeredByEvent=true {
      asked: startEvent onMessage=remind correlationKey="=id" interrupting=${interrupting}
      a: serviceTask type=a\n b: serviceTask type=b\n f1: asked -> a\n f2: a -> b
    }`,
  );
const sub = (paths: string, attributes = '') =>
  scope('start pre sub pay', `sub: subProcess ${attributes} {\n${scope(paths)}\n}`);

function sceneOf(model: string, actions: string, scene = new MigrationScene()) {
  scene.deploy(`process p\n${model}`);
  const key = scene.create('p', { id: 'k' });
  for (const action of actions.split(' ').filter(Boolean))
    if (action === 'remind') scene.publish('remind', 'k');
    else scene.completeJob(action);
  const send = (intent: string, move: string, fields: object = {}) => {
    const [sourceElementId, targetElementId] = move.split('>');
    return scene.cluster.partition(1).send('PROCESS_INSTANCE_MODIFICATION', intent, key, {
      processInstanceKey: key,
      moveInstructions: [moveInstruction.create({ sourceElementId, targetElementId })],
      ...fields,
    });
  };
  const jobs = () =>
    scene
      .jobs()
      .map(([, { value }]) => value.elementId)
      .sort();
  return { send, jobs };
}

it.each([
  ['back before the fork', scope(TWO), 'pre b', 'a>pre', 'UNJOINED_TOKENS pre b2, REPEATED_STEP b'],
  [
    'back before the fork, beside a token at the join',
    scope(TWO),
    'pre b b2',
    'a>pre',
    'UNJOINED_TOKENS pre b2_and2, REPEATED_STEP b, REPEATED_STEP b2',
  ],
  ['back before a fork whose other branch has ended', scope(OPEN), 'pre b', 'a>pre', 'REPEATED_STEP b'],
  ['past the join', scope(TWO), 'pre', 'a>pay', 'STUCK_JOIN and2 a2, UNJOINED_TOKENS b pay'],
  ['into one branch', scope(TWO), '', 'pre>a', 'STUCK_JOIN and2 b2'],
  ['into one branch without a join', scope(OPEN), '', 'pre>a', 'SKIPPED_STEP b'],
  ['back into one branch', scope(TWO), 'pre a a2 b b2', 'pay>a2', 'STUCK_JOIN and2 b2'],
  [
    'past an inclusive join',
    scope(TWO.replaceAll('and', 'or')),
    'pre b b2',
    'a>pay',
    'UNJOINED_TOKENS b2_or2 pay',
  ],
  [
    'out of a sub-process that goes on',
    sub('start2 and1 a, and1 b'),
    'pre',
    'a>pay',
    'UNJOINED_TOKENS sub pay',
  ],
  ['into a compensation handler', COMPENSATED, 'pre', 'a>undo', 'SKIPPED_STEP undo left-path'],
  ['into an event sub-process', handled(false), '', 'pre>b', 'SKIPPED_STEP handler left-path'],
  [
    'onto an interrupting event sub-process',
    handled(true),
    '',
    'pre>handler',
    'SKIPPED_STEP handler left-path',
  ],
  ['within an event sub-process', handled(false), 'remind', 'a>b', ''],
  ['back in its branch', scope(TWO), 'pre a', 'a2>a', ''],
  ['ahead in its branch of an inclusive gateway', scope(TWO.replaceAll('and', 'or')), 'pre', 'a>a2', ''],
  ['onto an inclusive join', scope(TWO.replaceAll('and', 'or')), 'pre', 'a>or2', ''],
  ['onto itself', scope(TWO), 'pre', 'a>a', ''],
  ['onto the join', scope(TWO), 'pre', 'a>and2', ''],
  ['from before the fork onto the join', scope(TWO), '', 'pre>and2', ''],
  ['onto the fork', scope(TWO), '', 'pre>and1', ''],
  ['over all branches', scope(TWO), '', 'pre>ship', ''],
  ['back over all branches', scope(TWO), 'pre a a2 b b2 pay', 'ship>pre', ''],
  ['to the alternative path', scope('start xor1 a a2 xor2 pay, xor1 b b2 xor2'), 'b', 'b2>a', ''],
  ['along the way back of a loop', scope('start xor2 a b xor1 end, xor1 edit xor2'), 'a', 'b>edit', ''],
  ['over a step with a reminder', REMINDED, '', 'pre>pay', ''],
  ['back over a step with a reminder', REMINDED, 'pre a', 'pay>pre', ''],
  ['back beside a running reminder', REMINDED, 'pre remind', 'a>pre', ''],
  ['from a reminder into the main path', REMINDED, 'pre remind', 'fee>pay', 'UNJOINED_TOKENS a pay'],
  ['back out of a sub-process', sub('start2 a b c'), 'pre a', 'b>pre', ''],
  ['into a sub-process', sub('start2 a b c'), '', 'pre>b', ''],
  ['out of all items of a loop', sub('start2 a b', 'loop.inputCollection="=[1,2]"'), 'pre', 'a>pay', ''],
  [
    'beside a deadlock that exists already',
    scope('start and1 a a2, and1 xor1 b and2, xor1 c and2'),
    'c',
    'a>a2',
    '',
  ],
])('a move %s', (_, model, actions, move, expected) => {
  const { send, jobs } = sceneOf(model, actions);
  const before = jobs();

  const { tokenConflicts } = send('CHECK', move).record.value;
  const conflicts = tokenConflicts.map(({ kind, elementId, otherElementId }) =>
    `${kind} ${elementId} ${otherElementId}`.trim(),
  );
  expect(conflicts.sort()).toEqual(expected.split(', ').filter(Boolean).sort());
  expect(jobs()).toEqual(before);
  const { reason } = send('MODIFY', move, { rejectsConflicts: true });
  expect(reason).toEqual(expected === '' ? undefined : expect.stringContaining('have not been accepted'));
  if (expected !== '') expect(jobs()).toEqual(before);
});

it('moves only if every conflict is accepted', () => {
  const { send, jobs } = sceneOf(scope(TWO), 'pre b');
  const accepting = (...acceptedConflictIds) =>
    send('MODIFY', 'a>pre', { rejectsConflicts: true, acceptedConflictIds }).reason;

  expect(accepting('repeated-step:b')).toMatch(/accepted: unjoined-tokens:pre:b2$/);
  expect(accepting('repeated-step:b', 'unjoined-tokens:pre:b2')).toBeUndefined();
  expect(jobs()).toEqual(['b2', 'pre']);
});

it("does not check Camunda's own modification", () => {
  const { send, jobs } = sceneOf(scope(TWO), 'pre');

  expect(send('MODIFY', 'a>pre').reason).toBeUndefined();
  expect(jobs()).toEqual(['b', 'pre']);
});

it('rejects a dry run for what would reject the move anyway, and counts the moved tokens', () => {
  const { send } = sceneOf(scope(TWO), 'pre');

  expect(send('CHECK', 'a>start').reason).toBe(send('MODIFY', 'a>start').reason);
  expect(['a>a2', 'pay>a2'].map((move) => send('CHECK', move).record.value.movedTokens)).toEqual([1, 0]);
});

it('checks a move that is too large for one batch before its first part', () => {
  const model = scope(TWO, 'a: serviceTask type=work loop.inputCollection="=for i in 1..300 return i"');
  const { send, jobs } = sceneOf(model, 'pre', new MigrationScene(1, { maxBatchBytes: 32_000 }));

  expect(send('MODIFY', 'a>pay', { rejectsConflicts: true }).reason).toContain('stuck-join:and2:a2');
  expect(jobs()).toHaveLength(301);
  expect(send('MODIFY', 'a>a2', { rejectsConflicts: true }).reason).toBeUndefined();
  expect(jobs()).toEqual(['a2', 'b']);
});
