// A migration gives an open task the form of its target on request (spec 30 §8.8).
import { keyToText } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { MigrationScene } from './support/migration-scene.js';

const REPLACE = { replacedFormIds: ['e'] };

function sceneOf(attributes: string, targetFormId = 'f') {
  const scene = new MigrationScene();
  const partition = scene.cluster.partition(1);
  const deploy = (formId: string, edition: number) => {
    scene.deploy(`process p\n s: startEvent\n e: userTask formId=${formId} ${attributes}\n a: s -> e`);
    const resource = new TextEncoder().encode(JSON.stringify({ id: 'f', edition }));
    return partition.deploy([{ resourceName: 'f.form', resource }]).record.value.formMetadata[0].formKey;
  };
  const oldForm = deploy('f', 1);
  const key = scene.create('p');
  const newForm = deploy(targetFormId, 2);
  const tasks = () => [...partition.state.userTasks.native.entries()].map(([, { value }]) => value);
  const migrate = (fields = {}) => scene.migrate(key, 'p', fields).reason;
  return { scene, partition, oldForm, newForm, tasks, migrate };
}

it.each(['assignee=ann', 'loop.inputCollection="=[1,2]"', 'taskListeners=creating:slow'])(
  'changes only the form of a task with %s, and only on request',
  (attributes) => {
    const { oldForm, newForm, tasks, migrate } = sceneOf(`native=true ${attributes}`);
    migrate();
    const before = tasks();
    expect(before[0].formKey).toBe(oldForm);
    migrate(REPLACE);
    expect(tasks()).toEqual(before.map((task) => ({ ...task, formKey: newForm })));
  },
);

it('changes the header of a job-based task', () => {
  const { scene, newForm, migrate } = sceneOf('');
  migrate(REPLACE);
  expect(scene.jobs()[0][1].value.customHeaders).toBe(`{"io.camunda.zeebe:formKey":"${keyToText(newForm)}"}`);
});

it('rejects a missing form, another element, and a task that has been submitted', () => {
  expect(sceneOf('native=true', 'missing').migrate(REPLACE)).toMatch(/cannot get its form/);
  const { partition, tasks, migrate } = sceneOf('native=true taskListeners=completing:slow');
  expect(migrate({ replacedFormIds: ['s'] })).toMatch(/no user task with this id/);
  partition.send('USER_TASK', 'COMPLETE', tasks()[0].userTaskKey, {});
  expect(migrate(REPLACE)).toMatch(/submitted with its old form/);
});
