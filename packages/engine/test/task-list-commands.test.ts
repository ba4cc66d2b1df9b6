// Which version, form and documents the engine holds a requester or a clerk to (ADR 205).
import { NO_KEY, parseDocument, utf8Bytes } from '@grevy/protocol';
import { describe, expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';

const grants = {
  PROCESS_DEFINITION: { CREATE_PROCESS_INSTANCE: { resourceIds: ['*'], properties: [] } },
  USER_TASK: { UPDATE: { resourceIds: [], properties: ['assignee', 'candidateUsers'] } },
};
const permissions = { kind: 'granted', grants, username: 'ann', groups: [], taskList: { grants } };
const ACCEPTED = { kind: 'accepted' };
const rejected = (rejectionType, text) => ({ rejectionType, reason: expect.stringContaining(text) });

const form = (key: string, type = 'textfield') =>
  JSON.stringify({ id: 'f', type: 'default', components: [{ type, key }] });
const model = (start: string, task: string) =>
  modelToXml(`process p embeddedForm=e
    start: startEvent ${start}
    task: userTask ${task}
    flow: start -> task`).replace('{"components":[]}', form('embedded'));

/** The rule also holds during an upgrade from 1.0.0. */
function scene(start: string, task: string, linked = form('first'), variables = '{}') {
  const engine = new EngineDriver();
  const deploy = (files) =>
    expect(
      engine.deploy(
        Object.entries(files).map(([resourceName, text]) => ({ resourceName, resource: utf8Bytes(text) })),
      ),
    ).toMatchObject(ACCEPTED);
  const asAnn = (valueType, intent, key, value) => {
    engine.sender = { kind: 'user', name: 'ann', permissions };
    const response = engine.send(valueType, intent, key, value);
    engine.sender = undefined;
    return response;
  };
  deploy({ 'p.bpmn': model(start, task), 'f.form': linked });
  deploy({ 'f.form': form('second') });
  engine.create('p', variables);
  const [[taskKey]] = [...engine.state.userTasks.native.entries(), ...engine.state.jobs.entries()];
  return {
    engine,
    deploy,
    start: (value) => asAnn('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, { bpmnProcessId: 'p', ...value }),
    assign: (assignee) => asAnn('USER_TASK', 'ASSIGN', taskKey, { assignee }),
    complete: (json) => asAnn('USER_TASK', 'COMPLETE', taskKey, { variables: parseDocument(json).document }),
  };
}

describe('a start', () => {
  it.each([
    ['formId=f', 'second'],
    ['formKey=camunda-forms:bpmn:e', 'embedded'],
  ])('with %s takes the field %s', (attributes, field) => {
    const { start } = scene(attributes, '');
    expect(start({ variables: '{"first":"a"}' })).toMatchObject(rejected('INVALID_ARGUMENT', "'first'"));
    expect(start({ variables: `{"${field}":"a"}` })).toMatchObject(ACCEPTED);
  });

  it('takes no variables without a form, and fails if the form is missing', () => {
    expect(scene('', '').start({ variables: '{"a":1}' })).toMatchObject(rejected('FORBIDDEN', "'variables'"));
    expect(scene('formId=missing', '').start({})).toMatchObject(rejected('INVALID_STATE', 'not deployed'));
  });

  it('is of the latest version only', () => {
    const { engine, deploy, start } = scene('', '');
    const { processDefinitionKey } = engine.state.latestProcess('p', '<default>').value;
    deploy({ 'p.bpmn': model('', 'native=true') });
    for (const older of [{ version: 1 }, { bpmnProcessId: '', processDefinitionKey }])
      expect(start(older)).toMatchObject(rejected('FORBIDDEN', 'not the latest version'));
    expect(start({ version: 2 })).toMatchObject(ACCEPTED);
  });
});

describe('a completion', () => {
  it.each([
    ['native=true formId=f', 'second'],
    ['native=true formId=f binding=deployment', 'first'],
    ['formId=f', 'second'],
    ['formKey=camunda-forms:bpmn:e', 'embedded'],
  ])('with %s takes the field %s', (attributes, field) => {
    const { deploy, complete } = scene('', `assignee=ann ${attributes}`);
    deploy({ 'f.form': form('third') });
    expect(complete('{"third":"a"}')).toMatchObject(rejected('INVALID_ARGUMENT', "'third'"));
    expect(complete(`{"${field}":"a"}`)).toMatchObject(ACCEPTED);
  });

  it.each(['', 'externalReference=shop'])(
    'takes no variables without a form of the task list (%s)',
    (attributes) => {
      const { complete } = scene('', `native=true assignee=ann ${attributes}`);
      expect(complete('{"a":1}')).toMatchObject(rejected('FORBIDDEN', "'variables'"));
      expect(complete('{}')).toMatchObject(ACCEPTED);
    },
  );

  it('is rejected if the form of the task has been deleted', () => {
    const { engine, complete } = scene('', 'native=true assignee=ann formId=f');
    const [resourceKey] = [...engine.state.forms.entries()].at(-1);
    expect(engine.send('RESOURCE_DELETION', 'DELETE', NO_KEY, { resourceKey })).toMatchObject(ACCEPTED);
    expect(complete('{}')).toMatchObject(rejected('INVALID_STATE', 'has been deleted'));
  });

  it('is rejected if the model names an embedded form that it does not have', () => {
    const { complete } = scene('', 'assignee=ann formKey=camunda-forms:bpmn:missing');
    expect(complete('{}')).toMatchObject(rejected('INVALID_STATE', 'not deployed'));
  });

  it('cannot skip the assigning listeners', () => {
    const { complete } = scene('', 'native=true candidateUsers=ann taskListeners=assigning:check');
    expect(complete('{}')).toMatchObject(rejected('FORBIDDEN', 'Claim it first'));
  });

  it('returns an external document of the process, but names no other address', () => {
    const known = '{"files":[{"camunda.document.type":"external","url":"a"}]}';
    const { complete } = scene(
      '',
      'native=true assignee=ann formId=f binding=deployment',
      form('files', 'filepicker'),
      known,
    );
    for (const reference of [
      '{"camunda.document.type":"external","url":"b"}',
      '{"camunda.document.type":"external","url":"a","url":"b"}',
      '{"url":"}\\"", "camunda\\u002edocument.type" : "\\u0065xternal"}',
      '{"camunda.document.type":"external","camunda.document.type":"camunda","url":"b"}',
      '{"camunda.document.type":"camunda","metadata":{"a":[{"camunda.document.type":"external","url":"b"}]}}',
    ])
      expect(complete(`{"files":[${reference}]}`)).toMatchObject(
        rejected('INVALID_ARGUMENT', 'only to uploaded'),
      );
    expect(complete(known)).toMatchObject(ACCEPTED);
  });
});

it.each(['native=true', ''])(
  'hands a task over to a candidate, or to anybody if it has none (%s)',
  (kind) => {
    const { assign } = scene('', `${kind} candidateUsers=ann,bob`);
    expect(assign('eve')).toMatchObject(rejected('FORBIDDEN', "'assignee'"));
    expect(assign('bob')).toMatchObject(ACCEPTED);
    expect(scene('', `${kind} assignee=ann`).assign('eve')).toMatchObject(ACCEPTED);
  },
);
