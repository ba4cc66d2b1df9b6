// A migration reports the jobs that keep a type which the target has changed, and creates them anew on request (spec 30 §8.7).
import { expect, it } from 'vitest';
import { MigrationScene } from './support/migration-scene.js';

const RECREATE = { recreatedJobIds: ['e'] };

function sceneOf(source: string, target = source.replace('old', 'new')) {
  const model = (element: string) => `process p\n start: startEvent\n e: ${element}\n f: start -> e`;
  const scene = new MigrationScene();
  scene.deploy(model(source));
  const key = scene.create('p', { kind: 'old' });
  scene.deploy(model(target));
  const migrate = (fields = {}, intent = 'MIGRATE') => {
    const { record, reason } = scene.migrate(key, 'p', { reportsKeptProperties: true, ...fields }, intent);
    return (
      reason ??
      record.value.keptProperties
        .filter(({ property, remedy }) => property === 'JOB_TYPE' && remedy === 'RECREATE_JOB')
        .map(({ elementId, kept, target }) => ({ elementId, kept, target }))
    );
  };
  const types = () => scene.jobs().map(([, { value }]) => value.type);
  while (types()[0] === 'first') scene.completeJob('e');
  return { scene, partition: scene.cluster.partition(1), migrate, types };
}

it.each([
  ['serviceTask type=old listeners=start:first,end:last', ['new', 'last']],
  ['endEvent messageThrow=m type=old', ['new']],
  ['serviceTask type=work listeners=start:first,start:old,start:last', ['new', 'last', 'work']],
  ['serviceTask type=first listeners=end:old,end:last', ['new', 'last']],
  ['userTask native=true taskListeners=creating:first,creating:old,creating:last', ['new', 'last']],
])('reports the job of %s, and creates it anew once', (element, remaining) => {
  const { scene, migrate, types } = sceneOf(element);
  const changes = [{ elementId: 'e', kept: 'old', target: 'new' }];

  expect(migrate({}, 'CHECK')).toEqual(changes);
  expect(migrate(RECREATE, 'CHECK')).toEqual([]);
  expect(migrate()).toEqual(changes);
  expect(types()).toEqual(['old']);
  expect(migrate(RECREATE)).toEqual([]);
  const recreated = scene.jobs();
  migrate(RECREATE);
  expect(scene.jobs()).toEqual(recreated);

  for (const type of remaining) {
    expect(types()).toEqual([type]);
    scene.completeJob('e');
  }
  expect(types()).toEqual([]);
});

it('keeps the local variables, closes the incident, and takes retries, headers and inputs from the target', () => {
  const { scene, partition, migrate } = sceneOf(
    'serviceTask type=old in.x="=1"',
    'serviceTask type=new in.x="=2" retries=7 header.a=b',
  );
  const [
    [
      oldKey,
      {
        value: { elementInstanceKey },
      },
    ],
  ] = scene.jobs();
  partition.send('JOB', 'FAIL', oldKey, { retries: 0, variables: '{"progress":5}' });
  expect(partition.state.incidents.size).toBe(1);

  migrate(RECREATE);

  expect(scene.jobs().map(([, job]) => job)).toMatchObject([
    {
      state: 'ACTIVATABLE',
      value: { type: 'new', retries: 7, customHeaders: '{"a":"b"}', elementInstanceKey },
    },
  ]);
  expect(
    ['x', 'progress'].map((name) => partition.state.localVariable(elementInstanceKey, name).value),
  ).toEqual(['2', '5']);
  expect(partition.state.incidents.size).toBe(0);
  expect(partition.send('JOB', 'COMPLETE', oldKey, {}).reason).toMatch(/no such job/);
});

it.each([
  ['serviceTask type=old', 'serviceTask type="=kind"'],
  ['task listeners=start:old', 'task listeners=start:added,start:old'],
  ['task listeners=start:first,start:old', 'task listeners=start:added,start:first'],
])('leaves the job of %s alone for %s', (source, target) => {
  const { migrate, types } = sceneOf(source, target);

  expect(migrate({}, 'CHECK')).toEqual([]);
  migrate(RECREATE);
  expect(types()).toEqual(['old']);
});

it('reports expressions as text, and rejects a job that cannot be created', () => {
  const { migrate, types } = sceneOf('serviceTask type="=kind"', 'serviceTask type="=missing"');

  expect(migrate({}, 'CHECK')).toEqual([{ elementId: 'e', kept: '=kind', target: '=missing' }]);
  expect(migrate(RECREATE)).toMatch(/'e' cannot be created anew: .*missing/);
  expect(migrate({ recreatedJobIds: ['typo'] })).toMatch(/'typo' cannot be created anew/);
  expect(types()).toEqual(['old']);
});
