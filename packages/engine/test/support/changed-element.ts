// An instance that waits at the element `e`, and a newer version of its process in which that element has changed.
import { NO_KEY } from '@grevy/protocol';
import { expect } from 'vitest';
import { variablesOfJob } from '../../src/behaviours/jobs/jobs.js';
import { MigrationScene } from './migration-scene.js';

export const VARIABLES = { a: 'A', b: 'B', n: 1, items: ['i', 'j'], others: ['k'] };
export const RECREATE = { recreatedJobIds: ['e'] };
export const UPDATE = { updatedTaskIds: ['e'] };
export const JOB = 'serviceTask type=t';
export const TASK = 'userTask native=true';
export const LOOP = 'loop.inputCollection="=items" loop.inputElement';

export const modelOf = (element: string, attributes = '') =>
  `process p ${attributes}\n start: startEvent\n e: ${element}\n f: start -> e`;

/** @param files other resources that the models need, by their names */
export function sceneOf(source: string, target: string, files: Record<string, string> = {}) {
  const scene = new MigrationScene();
  const partition = scene.cluster.partition(1);
  const { state } = partition;
  scene.deploy(
    ...['c', 'd'].map(
      (id) => `process ${id}\n s: startEvent\n w: receiveTask message=never correlationKey="=1"\n f: s -> w`,
    ),
  );
  for (const [resourceName, text] of Object.entries(files))
    expect(partition.deploy([{ resourceName, resource: Buffer.from(text) }]).reason).toBeUndefined();
  scene.deploy(modelOf(source));
  const key = scene.create('p', VARIABLES);
  while (scene.jobs()[0]?.[1].value.type === 'first') scene.completeJob('e');
  scene.deploy(modelOf(target));
  const migrate = (fields = {}, intent = 'MIGRATE') => {
    const { record, reason } = scene.migrate(key, 'p', { reportsKeptProperties: true, ...fields }, intent);
    return reason ?? record.value.keptProperties;
  };
  return {
    scene,
    partition,
    key,
    migrate,
    findings: (fields = {}, intent?: string) =>
      migrate(fields, intent).map(({ property, name, remedy }) =>
        [property, name, remedy].filter(Boolean).join(' '),
      ),
    jobVariables: () => scene.jobs().map(([, { value }]) => JSON.parse(variablesOfJob(state, value, []))),
    correct: (variables: object, scopeKey = scene.active('e')[0]) => {
      const value = {
        scopeKey,
        updateSemantics: 'LOCAL',
        variables: JSON.stringify(variables),
      };
      expect(partition.send('VARIABLE_DOCUMENT', 'UPDATE', NO_KEY, value).reason).toBeUndefined();
    },
    task: () => [...state.userTasks.native.entries()][0][1].value,
  };
}
