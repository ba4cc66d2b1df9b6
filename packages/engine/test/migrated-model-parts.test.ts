// What the engine has derived from the model follows a migration: tools, output collections and embedded forms (spec 30 §8.2).
import { userTaskOfHeaders } from '@grevy/protocol';
import { describe, expect, it } from 'vitest';
import { MigrationScene } from './support/migration-scene.js';

function migrated(source: string, target: string, before: (scene: MigrationScene) => void = () => undefined) {
  const scene = new MigrationScene();
  scene.deploy(source);
  const key = scene.create('p');
  before(scene);
  scene.deploy(target);
  const { reason } = scene.migrate(key, 'p');
  const { state } = scene.cluster.partition(1);
  const variable = (elementId: string, name: string) =>
    JSON.parse(state.localVariable(scene.active(elementId)[0], name).value);
  return { scene, state, reason, variable };
}

describe('an ad-hoc sub-process', () => {
  const agent = (tool: string, attributes = '') => `process p
    start: startEvent
    tools: adHocSubProcess type=agent ${attributes} {
      search: serviceTask type=search
      ${tool}: serviceTask type=${tool}
    }
    f1: start -> tools`;

  it('describes the elements of the target', () => {
    const { variable } = migrated(agent('fax'), agent('mail'));

    expect(
      variable('tools', 'adHocSubProcessElements')
        .map(({ elementId }) => elementId)
        .sort(),
    ).toEqual(['mail', 'search']);
  });

  it('gets the output collection that the target adds', () => {
    const { variable } = migrated(agent('fax'), agent('fax', 'outputCollection=results outputElement="=1"'));

    expect(variable('tools', 'results')).toEqual([]);
  });
});

describe.each([true, false])('a multi-instance activity (sequential: %s)', (isSequential) => {
  const loop = (collection?: string) => `process p
    start: startEvent
    a: serviceTask type=a loop.sequential=${isSequential} loop.inputCollection="=[1,2]" loop.inputElement=item ${
      collection === undefined ? '' : `loop.outputCollection=${collection} loop.outputElement="=item * 10"`
    }
    b: serviceTask type=b
    f1: start -> a
    f2: a -> b`;

  it.each([
    ['keeps its results under a new name', 'old', [10, 20]],
    ['collects the remaining results if the target adds a collection', undefined, [null, 20]],
  ])('%s', (_, collection, expected) => {
    const { scene, variable } = migrated(loop(collection), loop('results'), (each) => each.completeJob('a'));

    scene.completeJob('a');

    expect(variable('p', 'results')).toEqual(expected);
  });
});

describe('a job-based user task', () => {
  const task = (form: string, embedded = 'unused') => `process p embeddedForm=${embedded}
    start: startEvent
    fill: userTask header.team=red ${form}
    f1: start -> fill`;
  const embedding = (id: string) => task(`formKey=camunda-forms:bpmn:${id}`, id);
  const taskOf = (scene: MigrationScene) => userTaskOfHeaders(scene.jobs()[0][1].value.customHeaders);

  it.each([
    ['gets the embedded form of the target', embedding('one'), embedding('two'), 'camunda-forms:bpmn:two'],
    [
      'gets the external form of the target for its embedded one',
      embedding('one'),
      task('formKey=mine'),
      'mine',
    ],
    ['loses its embedded form if the target has none', embedding('one'), task(''), ''],
    ['keeps an external form', task('formKey=mine'), embedding('two'), 'mine'],
  ])('%s', (_, source, target, externalFormReference) => {
    const { scene } = migrated(source, target);

    expect(taskOf(scene)).toMatchObject({ externalFormReference, customHeaders: '{"team":"red"}' });
  });

  it('is not migrated while the form that replaces its embedded one is missing', () => {
    expect(migrated(embedding('one'), task('formId=linked')).reason).toMatch(
      /'fill' cannot get its form: .*'linked'/,
    );
  });
});
