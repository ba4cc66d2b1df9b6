// A migration reports each completed activity that it leaves out of the reach of the target's throw event (spec 30 §8.9).
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { expect } from 'vitest';
import { MigrationScene } from './support/migration-scene.js';

const STEP = (id: string, more = '') => `${id}: serviceTask type=work ${more}
  undo-${id}: serviceTask type=work forCompensation=true
  on-${id}: boundaryEvent attachedTo=${id} compensatedBy=undo-${id}`;
const TWICE = 'loop.inputCollection="=[1,2]"';
const WAIT = 'b: serviceTask type=work';
const THROW = (activityId = '*') => `throw: intermediateThrowEvent compensate=${activityId}`;

/** Connects the first element of each part with that of the next. */
function sequence(scopeId: string, ...parts: string[]): string {
  const ids = [`start-${scopeId}`, ...parts.map((part) => part.split(':')[0])];
  const flows = ids.slice(1).map((id, at) => `to-${id}: ${ids[at]} -> ${id}`);
  return [`${ids[0]}: startEvent`, ...parts, ...flows].join('\n');
}
const scope = (id: string, ...parts: string[]) => `${id}: subProcess {\n${sequence(id, ...parts)}\n}`;
const loop = (id: string, ...parts: string[]) => scope(id, ...parts).replace('{', `${TWICE} {`);
const adHoc = (id: string, step: string) => `${id}: adHocSubProcess activeElements='=["a"]' {\n${step}\n}`;
const processOf = (parts: string[]) => `process p\n${sequence('p', ...parts)}`;

const A = STEP('a');
/** In each group, the token at `b` has the same scopes around it, so each model can be migrated to every other. */
const GROUPS = {
  'a sub-process': [
    [A, scope('s', WAIT), THROW()],
    [A, scope('s', WAIT), THROW('a')],
    [scope('s', A, WAIT), THROW('s')],
    [scope('s', A, WAIT, THROW())],
    [scope('s', A, WAIT, THROW('a'))],
    [scope('s', scope('inner', A), WAIT, THROW('inner'))],
  ],
  'the process': [
    [A, WAIT, THROW()],
    [A, WAIT, THROW('a')],
    [STEP('a', TWICE), WAIT, THROW('a')],
    [scope('s', A), WAIT, THROW()],
    [scope('s', A), WAIT, THROW('s')],
    [loop('s', A), WAIT, THROW('s')],
    [adHoc('s', A), WAIT, THROW('s')],
    [scope('renamed', A), WAIT, THROW('renamed')],
    [scope('s', scope('inner', A)), WAIT, THROW('s')],
    [scope('s', A, STEP('c')), WAIT, THROW('s')],
    [scope('s', A), scope('other', STEP('c')), WAIT, THROW('s')],
  ],
};

/** Completes jobs until that of `lastId` is next, and returns their elements. */
function work(scene: MigrationScene, lastId?: string): string[] {
  const done = [];
  for (
    let [job] = scene.jobs();
    job !== undefined && job[1].value.elementId !== lastId;
    [job] = scene.jobs()
  ) {
    done.push(job[1].value.elementId);
    scene.completeJob(job[1].value.elementId);
  }
  return done;
}

function migrate(source: string[], target: string[]) {
  const scene = new MigrationScene();
  scene.deploy(processOf(source));
  const key = scene.create('p');
  work(scene, 'b');
  scene.deploy(processOf(target).replace('process p', 'process p name=next'));
  const { record } = scene.migrate(key, 'p', { reportsTokenConflicts: true, reportsCompensations: true });
  const conflicts = record.value.tokenConflicts.filter(({ kind }) => kind === 'MOVED_COMPENSATION');
  return {
    conflicts: conflicts.map(({ elementId, otherElementId }) => `${elementId} ${otherElementId}`),
    isCompensated: work(scene).includes('undo-a'),
  };
}

tableTest(Object.entries(GROUPS))(
  'a conflict names exactly the steps that go uncompensated while the token is in %s',
  (_, models) => {
    const outcomes = new Set();
    for (const source of models)
      for (const target of models) {
        const { conflicts, isCompensated } = migrate(source, target);
        const ofStep = conflicts.filter((conflict) => conflict.startsWith('a '));
        expect(ofStep, `${processOf(source)}\n\nto ${processOf(target)}`).toEqual(
          isCompensated ? [] : ['a throw'],
        );
        if (source === target) expect(conflicts).toEqual([]);
        outcomes.add(isCompensated);
      }
    expect(outcomes.size).toBe(2);
  },
);
