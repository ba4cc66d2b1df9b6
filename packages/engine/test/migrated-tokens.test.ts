// What a migration says about tokens that do not fit its target, and the fingerprint of its dry run.
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { describe, expect, it } from 'vitest';
import { TOKEN_CONFLICT_REPORT } from '../src/limits.js';
import { MigrationScene } from './support/migration-scene.js';
import { scope } from './support/written-paths.js';

const sub = (paths: string, attributes = '') => `sub: subProcess ${attributes} {\n${scope(paths)}\n}`;
const REMINDER =
  'remind: boundaryEvent attachedTo=a onMessage=remind correlationKey="=id" cancelActivity=false';
const TWO = 'start and1 a and2 pay, and1 b and2';
const THREE = `${TWO}, and1 c d and2`;
const INNER = (paths: string) => paths.replace('start', 'start2');

/** @param actions the jobs to complete, and `remind` for the message */
function sceneOf(source: string, actions: string, target: string) {
  const scene = new MigrationScene();
  scene.deploy(`process p\n${source}`);
  const key = scene.create('p', { id: 'k' });
  for (const action of actions.split(' ').filter(Boolean))
    if (action === 'remind') scene.publish('remind', 'k');
    else scene.completeJob(action);
  scene.deploy(`process p\n${target}`);
  const check = () => scene.migrate(key, 'p', { reportsTokenConflicts: true }, 'CHECK').record.value;
  return { scene, key, check };
}

function conflictsOf(source: string, actions: string, target: string): string[] {
  return sceneOf(source, actions, target)
    .check()
    .tokenConflicts.map(({ kind, elementId, otherElementId, repeatedIds, activateIds, terminateIds }) =>
      [
        kind,
        elementId,
        otherElementId,
        repeatedIds.join(),
        ...activateIds.map((id) => `+${id}`),
        ...terminateIds.map((id) => `-${id}`),
      ]
        .filter(Boolean)
        .join(' '),
    );
}

const LOOP = (body: string) => scope(`start xor2 ${body} xor1 end, xor1 xor2`);
const REWORK = 'start xor2 and1 a xor1 and2 pay, and1 b and2, xor1 edit xor2';
const MANY = 'loop.inputCollection="=[1,2]"';

it.each([
  ['a new branch', scope(TWO), '', scope(THREE), ['STUCK_JOIN and2 d +c']],
  ['a new branch beside a token at the join', scope(TWO), 'a', scope(THREE), ['STUCK_JOIN and2 d +c']],
  ['a branch that has run', scope('start a b pay'), 'a', scope(TWO), ['STUCK_JOIN and2 a']],
  ['a branch that has not run', scope('start a b pay'), '', scope(TWO), ['STUCK_JOIN and2 b +b']],
  [
    'a new branch in a loop',
    scope('start xor2 and1 a and2 xor1 end, and1 b and2, xor1 xor2'),
    '',
    scope('start xor2 and1 a and2 xor1 end, and1 b and2, and1 c and2, xor1 xor2'),
    ['STUCK_JOIN and2 c +c'],
  ],
  [
    'a new branch beside a way to terminate',
    scope(TWO),
    '',
    scope(
      `${THREE}, late end2`,
      'late: boundaryEvent attachedTo=a timeDuration=P1D',
      'end2: endEvent terminate=true',
    ),
    ['STUCK_JOIN and2 d +c'],
  ],
  [
    'a new branch in a sub-process',
    scope('start sub', sub(INNER(TWO))),
    '',
    scope('start sub', sub(INNER(THREE))),
    ['STUCK_JOIN and2 d +c'],
  ],
  [
    'a new branch in several runs of a sub-process',
    scope('start sub', sub(INNER(TWO), MANY)),
    '',
    scope('start sub', sub(INNER(THREE), MANY)),
    ['STUCK_JOIN and2 d'],
  ],
  [
    'a new branch behind an event that can occur again',
    scope('start a, remind and1 b and2, and1 c and2', REMINDER),
    'remind',
    scope('start a, remind and1 b and2, and1 c and2, and1 d and2', REMINDER),
    ['STUCK_JOIN and2 d +d'],
  ],
  [
    'a new branch beside a way back to the fork',
    scope(REWORK),
    '',
    scope(`${REWORK}, and1 c and2`),
    ['STUCK_JOIN and2 c +c'],
  ],
  ['branches in a row', scope(TWO), '', scope('start a b pay'), ['UNJOINED_TOKENS a b b,pay -b']],
  [
    'branches that have become alternatives',
    scope(TWO),
    '',
    scope(TWO.replaceAll('and', 'xor')),
    ['UNJOINED_TOKENS a b pay'],
  ],
  [
    'a join that has become a merge',
    scope('start and1 a or2 pay, and1 b or2'),
    '',
    scope('start xor1 a xor2 pay, xor1 b xor2'),
    ['UNJOINED_TOKENS a b pay'],
  ],
  [
    'a step that has moved ahead of the token',
    scope('start a b pay'),
    'a',
    scope('start b a pay'),
    ['REPEATED_STEP a'],
  ],
  [
    'a step that has moved behind the token',
    scope('start a b pay'),
    '',
    scope('start b a pay'),
    ['SKIPPED_STEP b'],
  ],
  ['steps that are swapped in a loop', LOOP('a b'), 'a', LOOP('b a'), ['REPEATED_STEP a']],
  [
    'a step that has moved into a later sub-process',
    scope('start a b'),
    'a',
    scope('start b sub', sub('start2 a')),
    ['REPEATED_STEP a'],
  ],
  [
    'a step that has moved behind a token in a sub-process',
    scope('start sub b', sub('start2 a')),
    '',
    scope('start sub', sub('start2 b a')),
    ['SKIPPED_STEP b'],
  ],
  [
    'a branch that has ended without a join',
    scope('start and1 a, and1 b'),
    'a',
    scope('start b a'),
    ['REPEATED_STEP a'],
  ],
  [
    'a reminder that has become a step',
    scope('start a pay, remind b', REMINDER),
    'remind b',
    scope('start a b pay'),
    ['REPEATED_STEP b'],
  ],
])('names %s', (_, source, actions, target, conflicts) => {
  expect(conflictsOf(source, actions, target)).toEqual(conflicts);
});

const ENDING = [
  'late: boundaryEvent attachedTo=b onMessage=remind correlationKey="=id"',
  'end2: endEvent terminate=true',
];

it.each([
  [
    'a new branch ahead',
    scope(TWO.replace('start', 'start first')),
    '',
    scope(THREE.replace('start', 'start first')),
  ],
  ['a new branch that is passed', scope(TWO), 'a b', scope(THREE)],
  [
    'a new branch of an inclusive gateway',
    scope(TWO.replaceAll('and', 'or')),
    'a',
    scope(THREE.replaceAll('and', 'or')),
  ],
  ['new steps on both sides of the token', scope('start a'), '', scope('start b a c')],
  ['a way back out of a branch', scope(REWORK), 'b', scope(`${REWORK}, pay c`)],
  ['a new way back', scope('start a b'), 'a', LOOP('a b')],
  ['steps that are swapped ahead', scope('start a b c'), '', scope('start a c b')],
  [
    'two triggers of one event',
    scope('start a, remind b c', REMINDER),
    'remind remind b',
    scope('start a d, remind b c', REMINDER),
  ],
  [
    'runs of a sub-process at different steps',
    scope('start sub', sub('start2 a b', MANY)),
    'a',
    scope('start sub c', sub('start2 a b', MANY)),
  ],
  [
    'a token that a terminate end event will take from its join',
    scope(`${TWO}, late undo end2`, ...ENDING),
    'a remind',
    scope(`${TWO}, late undo end2, pay c`, ...ENDING),
  ],
])('has no conflict for %s', (_, source, actions, target) => {
  expect(conflictsOf(source, actions, target)).toEqual([]);
});

it('names a join that an earlier migration has deadlocked', () => {
  const { scene, key, check } = sceneOf(scope(TWO), '', scope(THREE));
  expect(scene.migrate(key, 'p').reason).toBeUndefined();
  scene.deploy(`process p\n${scope(`${THREE}, pay e`)}`);
  expect(check().tokenConflicts).toMatchObject([{ kind: 'STUCK_JOIN', elementId: 'and2' }]);
});

it('says that a process with too many parallel branches was not checked', { tags: 'long' }, () => {
  const branches = (count: number) =>
    Array.from({ length: count }, (_, index) => `and1 t_${index} and2`).join(', ');
  const wide = (count: number) => scope(`start a and1, ${branches(count)}`);
  expect(conflictsOf(scope('start a'), '', wide(200))).toEqual([]);
  expect(conflictsOf(scope('start a'), '', wide(300))).toEqual(['TOO_LARGE p']);
  expect(conflictsOf(wide(600), '', scope('start a'))).toEqual(['TOO_LARGE p']);
});

it('says that it has left out conflicts', { tags: 'long' }, () => {
  const { conflicts } = TOKEN_CONFLICT_REPORT;
  const ids = Array.from({ length: conflicts + 2 }, (_, index) => `t_${index}`);
  const skipping = (count: number) => {
    const steps = ids.slice(0, count).join(' ');
    return conflictsOf(scope(`start a ${steps}`), '', scope(`start ${steps} a`));
  };
  const listed = ids.slice(0, conflicts).map((id) => `SKIPPED_STEP ${id}`);

  expect(skipping(conflicts)).toEqual(listed);
  expect(skipping(conflicts + 2)).toEqual([...listed, 'TOO_LARGE p']);
});

it('names tokens that an earlier migration has put in a row, unless the paths stay as they are', () => {
  const { scene, key, check } = sceneOf(scope(TWO), '', scope('start a b pay'));
  scene.migrate(key, 'p');
  expect(check().tokenConflicts).toEqual([]);
  scene.deploy(`process p\n${scope('start a b pay ship')}`);
  expect(check().tokenConflicts).toMatchObject([{ kind: 'UNJOINED_TOKENS', terminateIds: ['b'] }]);
});

describe('a fingerprint', () => {
  it('stops the migration of an instance that has moved on', () => {
    const { scene, key, check } = sceneOf(scope('start a b c'), '', scope('start a b d c'));
    const { fingerprint } = check();
    scene.completeJob('a');

    expect(scene.migrate(key, 'p', { fingerprint }).reason).toContain('it has moved on since its dry run');
    expect(scene.migrate(key, 'p', { fingerprint: check().fingerprint }).reason).toBeUndefined();
  });

  it('changes when a token arrives at a join, although the same elements stay active', () => {
    const model = scope('start and1 a and2 pay, and1 xor2 a, and1 b and2');
    const { scene, check } = sceneOf(model, '', `${model}\nunused: task`);
    const { fingerprint, tokenConflicts } = check();
    scene.completeJob('a');

    expect(check().tokenConflicts).toEqual(tokenConflicts);
    expect(check().fingerprint).not.toBe(fingerprint);
  });

  it('stays while the items of a loop complete', () => {
    const items = 'a: serviceTask type=work loop.inputCollection="=[1,2,3]"';
    const { scene, check } = sceneOf(scope('start a', items), '', scope('start a b', items));
    const { fingerprint } = check();
    scene.completeJob('a');

    expect(check().fingerprint).toBe(fingerprint);
  });
});

describe('which elements count as steps', () => {
  const CHILD = 'process child\n only: startEvent';

  it.each([
    ['userTask native=true', true],
    ['receiveTask message=m correlationKey="=id"', true],
    ['callActivity calls=child', true],
    [`serviceTask type=work ${MANY}`, true],
    ['intermediateThrowEvent signal=go', true],
    ['intermediateCatchEvent timeDuration=P1D', true],
    ['intermediateThrowEvent', false],
    ['task', false],
    [`task ${MANY}`, false],
    ['adHocSubProcess {\n inner: task\n}', false],
  ])('%s can be skipped: %s', (element, isStep) => {
    const [source, target] = ['start a b', 'start b a'].map(
      (path) => `${scope(path, `b: ${element}`)}\n${CHILD}`,
    );
    expect(conflictsOf(source, '', target)).toEqual(isStep ? ['SKIPPED_STEP b'] : []);
  });
});

it.each([
  [
    'a row in the order of the target',
    scope(TWO),
    '',
    scope('start b a pay'),
    ['UNJOINED_TOKENS b a a,pay -a'],
  ],
  [
    'alternatives that have no further step',
    scope('start and1 a, and1 b'),
    '',
    scope('start xor1 a end, xor1 b end'),
    [],
  ],
  [
    'alternatives with their own further steps',
    scope('start and1 a, and1 b'),
    '',
    scope('start xor1 a c, xor1 b'),
    ['UNJOINED_TOKENS a b'],
  ],
  [
    'an element that is only kept for older tokens',
    scope('start and1 a, and1 b'),
    '',
    scope('start a c, b'),
    [],
  ],
  [
    'the parallel branches of an event that have become a row',
    scope('start a, remind and1 b and2, and1 c and2', REMINDER),
    'remind',
    scope('start a, remind b c', REMINDER),
    ['UNJOINED_TOKENS b c c -c'],
  ],
  [
    'a step behind a link',
    scope('start a go, on b', 'go: intermediateThrowEvent link=l', 'on: intermediateCatchEvent link=l'),
    '',
    scope('start b a'),
    ['SKIPPED_STEP b'],
  ],
])('judges %s', (_, source, actions, target, conflicts) => {
  expect(conflictsOf(source, actions, target)).toEqual(conflicts);
});

const starting = (outer: string, inner: string) => scope(outer, sub(inner, 'listeners=start:l'));
const ending = (outer: string, inner: string) => scope(outer, sub(inner, 'listeners=end:l'));
const handled = (outer: string, inner: string, interrupting: boolean) =>
  scope(
    outer,
    `handler: subProcess triggeredByEvent=true {
      ${scope(inner, `on: startEvent onMessage=remind correlationKey="=id" interrupting=${interrupting}`)}
    }`,
  );

tableTest([
  ['REPEATED_STEP a', starting('start a sub', 'start2 b'), 'a', starting('start sub', 'start2 b a')],
  ['SKIPPED_STEP a', starting('start sub', 'start2 a b'), '', starting('start a sub', 'start2 b')],
  ['REPEATED_STEP a', ending('start sub', 'start2 a'), 'a', ending('start sub a', 'start2 b')],
  ['SKIPPED_STEP b', ending('start sub b', 'start2 a'), 'a', ending('start sub', 'start2 a b')],
  ['REPEATED_STEP a', scope('start a b'), 'a', handled('start b', 'on a', true)],
  ['REPEATED_STEP b', handled('start a', 'on b', false), '', scope('start a b')],
  ['', handled('start a', 'on b', true), '', scope('start a b')],
])(
  'finds "%s" if a step moves into or out of a scope without tokens (%#)',
  (found, source, actions, target) => {
    expect(conflictsOf(source, actions, target).join()).toBe(found);
  },
);

const RACE = [
  'race: eventBasedGateway',
  'told: intermediateCatchEvent onMessage=remind correlationKey="=id"',
  'late: intermediateCatchEvent timeDuration=P1D',
];
const RACING = scope(`${TWO}, and1 race told xor2 and2, race late xor2`, ...RACE);
const NESTED_FORK = scope(`${TWO}, and1 and3 c and4 e and2, and3 d and4`);
const JOINS = 'start and1 a and2 and3 pay, and1 b and2, and1 e and3';
const after = (steps: string, ...declared: string[]) =>
  scope(TWO.replace('start', `start ${steps}`), ...declared);

tableTest([
  ['a fork', scope(TWO), '', NESTED_FORK, ['STUCK_JOIN and2 e +and3']],
  ['a join behind steps that have run', after('c d'), 'c d', NESTED_FORK, ['STUCK_JOIN and2 e +e']],
  ['an event-based gateway', scope(TWO), '', RACING, ['STUCK_JOIN and2 xor2 +race']],
  ['a passed event', after('told', RACE[1]), 'remind', RACING, ['STUCK_JOIN and2 xor2 +xor2']],
  ['a second join behind it', scope(JOINS), '', scope(`${JOINS}, and1 c and2`), ['STUCK_JOIN and2 c +c']],
  ['a repeated step', after('e'), 'e', scope(`${THREE}, pay e`), ['STUCK_JOIN and2 d', 'REPEATED_STEP e']],
])('finds the start of a new branch with %s', (_, source, actions, target, conflicts) => {
  expect(conflictsOf(source, actions, target)).toEqual(conflicts);
});

const MERGED = scope('start and1 a xor2 c pay, and1 b xor2, and1 d xor2');
const MERGED_AT_JOIN = scope('start and1 a xor2 and2 pay, and1 b xor2, and1 c and2');
const ROW_AT_JOIN = scope('start and1 b a xor2 and2 pay, and1 c and2');

tableTest([
  ['on one element', MERGED, 'a b d', scope('start a b d c pay'), ['UNJOINED_TOKENS c c c,pay']],
  ['on one element of an unchanged merge', MERGED, 'a b d', `${MERGED}\n new: task`, []],
  ['on one flow', MERGED_AT_JOIN, 'a b', ROW_AT_JOIN, ['UNJOINED_TOKENS xor2_and2 xor2_and2 pay']],
  ['before and at a join', MERGED_AT_JOIN, 'b', ROW_AT_JOIN, ['UNJOINED_TOKENS a xor2_and2 pay']],
  [
    'behind an event-based gateway',
    scope(TWO),
    '',
    scope('start race told a xor2 pay, race late b xor2', ...RACE),
    ['UNJOINED_TOKENS a b pay'],
  ],
  ['of which the first has no incoming flow', scope('start and1 a, and1 b'), '', scope('start b c, a'), []],
])('judges tokens %s', (_, source, actions, target, conflicts) => {
  expect(conflictsOf(source, actions, target)).toEqual(conflicts);
});
