// The items and inputs that a loop, a job or a task has after a migration (spec 30 §8.2, §8.7, §8.8).
import { listenerResult } from '@grevy/protocol';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { describe, expect, it } from 'vitest';
import { JOB, modelOf, RECREATE, sceneOf, TASK, UPDATE, VARIABLES } from './support/changed-element.js';

const EACH = `${JOB} loop.inputCollection="=items"`;
const NAMED = `${EACH} loop.inputElement=i`;
const withLocals = (...locals: object[]) => locals.map((own) => ({ ...VARIABLES, ...own }));

describe('the jobs of a loop that are created anew', () => {
  tableTest([
    [EACH, NAMED, { i: 'i' }, { i: 'j' }],
    [NAMED, EACH, {}, {}],
    [`${EACH} in.x="=a"`, `${EACH} in.x="=b"`, { x: 'B' }, { x: 'B' }],
    [NAMED, `${NAMED} in.x="=i + a"`, { i: 'i', x: 'iA' }, { i: 'j', x: 'jA' }],
    [`${NAMED} in.i="=a"`, NAMED, { i: 'i' }, { i: 'j' }],
    [`${NAMED} in.i="=a"`, `${NAMED} in.i="=a" in.x="=b"`, { i: 'A', x: 'B' }, { i: 'A', x: 'B' }],
    [`${EACH} in.x="=i"`, `${NAMED} in.x="=i"`, { i: 'i', x: 'i' }, { i: 'j', x: 'j' }],
    [`${EACH} in.loopCounter="=0"`, EACH, {}, {}],
    [
      `${NAMED} in.loopCounter="=loopCounter + 10"`,
      `${NAMED} in.loopCounter="=loopCounter + 20"`,
      { i: 'i', loopCounter: 21 },
      { i: 'j', loopCounter: 22 },
    ],
  ])('have from %s to %s the variables %j and %j', (source, target, first, second) => {
    const { migrate, jobVariables } = sceneOf(source, target);

    expect(migrate(RECREATE)).toEqual([]);

    expect(jobVariables()).toEqual(withLocals({ loopCounter: 1, ...first }, { loopCounter: 2, ...second }));
  });

  it('keep a corrected item under its new name', () => {
    const { scene, migrate, correct, jobVariables } = sceneOf(NAMED, `${EACH} loop.inputElement=item`);
    correct({ i: 'corrected' }, scene.jobs()[0][1].value.elementInstanceKey);

    migrate(RECREATE);

    expect(jobVariables()).toEqual(
      withLocals({ loopCounter: 1, item: 'corrected' }, { loopCounter: 2, item: 'j' }),
    );
  });

  tableTest([
    [['i'], 'The input collection has no item 2 any more.'],
    ['i', "Expected result of the expression 'items' to be 'ARRAY', but was 'STRING'."],
  ])('are rejected if the collection has become %j', (items, cause) => {
    const { scene, key, migrate, correct } = sceneOf(EACH, NAMED);
    correct({ items }, key);
    const jobs = scene.jobs();

    expect(migrate(RECREATE)).toContain(
      `the inputs of the element with id 'e' cannot be evaluated: ${cause}`,
    );
    expect(scene.jobs()).toEqual(jobs);
  });
});

describe('a sequential loop whose target has another collection', () => {
  const loop = (collection: string) =>
    `${JOB} loop.inputCollection="=${collection}" loop.inputElement=i loop.sequential=true`;

  it('keeps its items through two migrations', () => {
    const { scene, key, migrate, correct, jobVariables } = sceneOf(loop('items'), loop('[1, 2]'));
    migrate();
    correct({ items: [5, 6] }, key);
    scene.deploy(modelOf(loop('[3, 4]')));
    migrate();

    scene.completeJob('e');

    expect(jobVariables()).toMatchObject([{ i: 'j' }]);
  });

  it('takes the items of the target if its own collection is no list any more', () => {
    const { scene, key, migrate, correct, jobVariables } = sceneOf(loop('items'), loop('[1, 2]'));
    correct({ items: null }, key);
    migrate();

    scene.completeJob('e');

    expect(jobVariables()).toMatchObject([{ i: 2 }]);
  });

  it.each(['platform=8.3', 'platform=8.5'])(
    'is rejected if its items are too large to be stored (%s)',
    { tags: 'long' },
    (platform) => {
      const { scene } = sceneOf(JOB, JOB);
      scene.deploy(modelOf(loop('items'), platform));
      const key = scene.create('p', { items: ['i', 'j'.repeat(400_000)] });
      scene.deploy(modelOf(loop('others'), platform));

      expect(scene.migrate(key, 'p').reason).toContain(
        "active element with id 'e' has an input collection that is too large to be stored, and is mapped to " +
          "an element with id 'e' that has another input collection. The expression must stay the same.",
      );
      scene.deploy(modelOf(loop('(items)'), platform));
      expect(scene.migrate(key, 'p').reason).toBeUndefined();
    },
  );
});

describe('a changed input', () => {
  it('replaces an object that was not mapped field by field', () => {
    const { migrate, jobVariables } = sceneOf(`${JOB} in.o="=[{old: 1}][1]"`, `${JOB} in.o.p="=a"`);

    migrate(RECREATE);

    expect(jobVariables()).toEqual(withLocals({ o: { p: 'A' } }));
  });

  it('reads a string with which a correction has replaced a date', () => {
    const inputs = (to: string) => `${JOB} in.due="=date(2030, 1, 1)" in.both="=[due, ${to}]"`;
    const { migrate, correct, jobVariables } = sceneOf(inputs('a'), inputs('b'));
    correct({ due: 'soon' });

    migrate(RECREATE);

    expect(jobVariables()).toEqual(withLocals({ due: 'soon', both: ['soon', 'B'] }));
  });

  tableTest([
    [
      'in.o.p="=a" in.o.q="=a"',
      'in.o.p="=a" in.o.q="=b"',
      { o: { p: 1, q: 2, added: 3 } },
      { o: { p: 1, q: 'B', added: 3 } },
    ],
    ['in.o.p="=a" in.o.q="=a"', 'in.o.p="=a" in.o.q="=b"', { o: { q: 2 } }, { o: { q: 'B' } }],
    ['in.o.p="=a" in.o.q="=a"', 'in.o.p="=a" in.o.q="=b"', { o: 5 }, { o: { p: 'A', q: 'B' } }],
    ['in.o.p="=a" in.o.q="=a"', 'in.o.p="=a"', { o: { p: 1, q: 2 } }, { o: { p: 1 } }],
    [
      'in.x="=a" in.y="=a" in.z="=1"',
      'in.x="=a" in.y="=a" in.z="=[x, y, b]"',
      { x: 1, y: 2 },
      { z: [1, 2, 'B'] },
    ],
    [
      'in.d="=date(2030, 1, 1)" in.y="=1"',
      'in.d="=date(2030, 1, 1)" in.y="=d.year"',
      { d: '2031-02-03' },
      { y: 2031 },
    ],
    [
      'in.o.d="=date(2030, 1, 1)" in.y="=1"',
      'in.o.d="=date(2030, 1, 1)" in.y="=o.d.year"',
      { o: { d: '2030-01-01' } },
      { y: 2030 },
    ],
    ['in.d="=a" in.y="=1"', 'in.d="=a" in.y="=d instance of string"', { d: '2031-02-03' }, { y: true }],
  ])('from %s to %s keeps the correction %j, and gives %j', (source, target, corrected, expected) => {
    const { migrate, correct, jobVariables } = sceneOf(`${JOB} ${source}`, `${JOB} ${target}`);
    correct(corrected);

    migrate(RECREATE);

    expect(jobVariables()).toEqual(withLocals({ ...corrected, ...expected }));
  });

  it.each([
    ['reads a secret', 'camunda.secrets.KEY'],
    ['passes on the secret of a kept input', 'key'],
  ])('that %s gets the place of that secret', { tags: 'long' }, (_, source) => {
    const inputs = (to: string) => `${JOB} in.key="=camunda.secrets.KEY" in.x="=${to}"`;
    const { scene, partition, migrate } = sceneOf(inputs('a'), inputs(source));

    migrate(RECREATE);

    expect(partition.state.localVariable(scene.active('e')[0], 'x').secretPlaces).toEqual([
      { path: ['x'], text: 'camunda.secrets.KEY', references: [{ name: 'KEY', offset: 0 }] },
    ]);
  });

  it('leaves the secret of another input in its place', () => {
    const inputs = (to: string) => `${JOB} in.key="=camunda.secrets.KEY" in.x="=${to}"`;
    const { scene, partition, migrate } = sceneOf(inputs('a'), inputs('b'));

    migrate(RECREATE);

    expect(
      ['key', 'x'].map((name) => partition.state.localVariable(scene.active('e')[0], name).secretPlaces),
    ).toEqual([
      [{ path: ['key'], text: 'camunda.secrets.KEY', references: [{ name: 'KEY', offset: 0 }] }],
      [],
    ]);
  });
});

describe('a task that is updated', () => {
  const users = (source: string) => `${TASK} in.who="=${source}" candidateUsers="=who"`;

  it('reads the variable that a dropped input has hidden', () => {
    const { migrate, task } = sceneOf(`${TASK} in.a="=b" assignee="=a"`, `${TASK} assignee="=a"`);

    migrate(UPDATE);

    expect(task().assignee).toBe('A');
  });

  it('follows a changed input whose present value no longer fits the attribute', () => {
    const { migrate, correct, task } = sceneOf(users('[a]'), users('[b]'));
    correct({ who: 5 });

    migrate(UPDATE);

    expect(task().candidateUsersList).toEqual(['B']);
  });

  it('is rejected if the new input does not fit the attribute', () => {
    const { migrate, task } = sceneOf(users('[a]'), users('n'));

    expect(migrate(UPDATE)).toContain(
      "the user task with id 'e' cannot be updated: Expected result of the expression 'who' to be 'ARRAY', but was 'NUMBER'.",
    );
    expect(task().candidateUsersList).toEqual(['A']);
  });

  it('reports a denied attribute once, also after a second denial', { tags: 'long' }, () => {
    const { scene, findings } = sceneOf(`${TASK} priority=1`, `${TASK} priority=2 taskListeners=updating:l`);

    for (const _ of [1, 2]) {
      findings(UPDATE);
      scene.completeJob('e', { result: listenerResult({ denied: true }) });
    }

    expect(findings()).toEqual(['TASK_PRIORITY UPDATE_TASK']);
  });

  it('still reports its kept form after a listener has denied the update', () => {
    const { scene, findings } = sceneOf(
      `${TASK} externalReference=x priority=1`,
      `${TASK} externalReference=y priority=2 taskListeners=updating:l`,
    );
    findings(UPDATE);

    scene.completeJob('e', { result: listenerResult({ denied: true }) });

    expect(findings().sort()).toEqual(['FORM REPLACE_FORM', 'TASK_PRIORITY UPDATE_TASK']);
  });
});
