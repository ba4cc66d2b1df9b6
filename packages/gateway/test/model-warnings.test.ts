// What a deployment says about the parts of a model that are not executed.
import { describe, expect, test } from 'vitest';
import { MAX_MODEL_WARNINGS } from '../src/limits.js';
import { modelWarnings } from '../src/model-warnings/model-warnings.js';

const NAMESPACES = 'xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"';

function bpmn(content: string, attributes = ''): string {
  return `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" ${NAMESPACES} ${attributes} xmlns:camunda="http://camunda.org/schema/1.0/bpmn">
    <process id="order" isExecutable="true">${content}</process></definitions>`;
}

function dmn(content: string): string {
  return `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" ${NAMESPACES} xmlns:camunda="http://camunda.org/schema/1.0/dmn" camunda:diagramRelationId="1">${content}</definitions>`;
}

const extended = (type: string, extension: string, more = '') =>
  `<${type} id="pay"><extensionElements>${extension}</extensionElements>${more}</${type}>`;
const script = (expression: string) =>
  bpmn(extended('scriptTask', `<zeebe:script expression='=${expression}' resultVariable="r"/>`));
const warningsOf = (text: string, name = 'order.bpmn') =>
  modelWarnings([{ name, content: Buffer.from(text) }]);
const messages = (text: string, name?: string) => warningsOf(text, name).map(({ message }) => message);
const one = (words: string) => [expect.stringContaining(words)];

const PRIORITY = '<zeebe:priorityDefinition priority="80"/>';
const JOB = '<zeebe:taskDefinition type="pay"/>';
const INPUT = '<zeebe:ioMapping><zeebe:input source="=1" target="a"/></zeebe:ioMapping>';

describe('a BPMN file', () => {
  test('has no warning about what the Modeler saves for Camunda 8.10', () => {
    const listener = (
      eventType: string,
    ) => `<zeebe:executionListeners><zeebe:executionListener eventType="${eventType}" type="t">
      <zeebe:taskHeaders><zeebe:header key="k" value="v"/></zeebe:taskHeaders></zeebe:executionListener></zeebe:executionListeners>`;
    const elements = [
      `<extensionElements>${listener('cancel')}</extensionElements>`,
      extended(
        'serviceTask',
        `${JOB}<zeebe:agentDefinition agentType="aiAgentTask"/>${listener('beforeAll')}`,
      ),
      extended('callActivity', '<zeebe:calledElement processId="p" businessId="=null"/>'),
      extended(
        'businessRuleTask',
        '<zeebe:calledDecision decisionId="d" bindingType="versionTag" versionTag="=tag"/>',
      ),
    ];
    expect(messages(bpmn(elements.join('')))).toEqual([]);
  });

  test('has warnings that name file, line, element and consequence', () => {
    expect(warningsOf(bpmn(extended('serviceTask', JOB + PRIORITY)))).toEqual([
      {
        resourceName: 'order.bpmn',
        elementId: 'pay',
        line: 2,
        message:
          "order.bpmn, line 2, element 'pay': zeebe:priorityDefinition has no effect here: it is not applied to this serviceTask.",
      },
    ]);
  });

  test.each([
    ['userTask', PRIORITY, 'it is not applied to this userTask'],
    [
      'task',
      '<zeebe:linkedResources><zeebe:linkedResource/></zeebe:linkedResources>',
      'zeebe:linkedResource has',
    ],
    ['subProcess', '<zeebe:versionTag value="v1"/>', 'zeebe:versionTag'],
    [
      'serviceTask',
      '<zeebe:constructor/>',
      'zeebe:constructor has no effect here: this server does not know it',
    ],
    ['serviceTask', '<zeebe:taskDefinition type="a" retry="5"/>', 'retry of zeebe:taskDefinition'],
    ['serviceTask', '<zeebe:ioMapping><zeebe:inout/></zeebe:ioMapping>', 'zeebe:inout'],
    ['task', JOB, 'zeebe:taskDefinition has no effect here: it is not applied to this task'],
    ['startEvent', INPUT, 'zeebe:input has no effect here: it is not applied to this startEvent'],
    ['task', '<z:userTask xmlns:z="http://camunda.org/schema/zeebe/1.0"/>', 'z:userTask'],
  ])('has one for a %s with %s', (type, extension, words) => {
    expect(messages(bpmn(extended(type, extension)))).toEqual(one(words));
  });

  test.each([
    ['<task id="a" zeebe:colour="red"/>', "element 'a': zeebe:colour"],
    ['<task id="a"><standardLoopCharacteristics/></task>', 'the activity runs once'],
    [
      '<task id="s"/><task id="a" isForCompensation="true"/><sequenceFlow id="f" sourceRef="s" targetRef="a"/>',
      'starts the activity like any other',
    ],
    [
      '<task id="a"/><task id="b"/><sequenceFlow id="f" sourceRef="a" targetRef="b"><conditionExpression>=ok</conditionExpression></sequenceFlow>',
      "element 'f': conditionExpression has no effect here: the flow is always taken",
    ],
    [
      '<intermediateThrowEvent id="a"><linkEventDefinition name="l"/></intermediateThrowEvent>' +
        '<intermediateCatchEvent id="b"><linkEventDefinition name="l"/></intermediateCatchEvent><scriptTask id="c"/>' +
        '<sequenceFlow id="f" sourceRef="b" targetRef="c"/><sequenceFlow id="g" sourceRef="c" targetRef="a"/>',
      "element 'a': nothing waits in this loop, so it runs forever unless a condition ends it: a > b > c > a",
    ],
  ])('has one for %s', (content, words) => {
    expect(messages(bpmn(content))).toEqual(one(words));
  });

  test.each([
    extended('serviceTask', `${JOB}${INPUT}<zeebe:taskListeners/><!-- ${PRIORITY} -->`),
    extended(
      'serviceTask',
      `${JOB}<zeebe:taskHeaders><zeebe:header key="k" value="=bpmnError(1)"/></zeebe:taskHeaders>`,
    ),
    extended('startEvent', '<zeebe:properties><zeebe:property name="a" value="b"/></zeebe:properties>'),
    extended('callActivity', '<zeebe:calledElement processId="p" bindingType="versionTag" versionTag="v1"/>'),
    extended('userTask', `<zeebe:userTask/>${PRIORITY}<zeebe:formDefinition externalReference="x"/>`),
    extended('endEvent', JOB + INPUT, '<messageEventDefinition/>'),
    '<task id="a" zeebe:modelerTemplate="t" startQuantity="1" isForCompensation="false"/>',
    '<startEvent id="a"><timerEventDefinition><timeCycle>=cycle(duration("PT1S"))</timeCycle></timerEventDefinition></startEvent>',
  ])('has none for %s', (content) => {
    expect(messages(bpmn(content))).toEqual([]);
  });

  test('has none for a process that is not deployed, and none if it is no XML', () => {
    expect(messages(bpmn(extended('task', PRIORITY)).replace('"true"', '"false"'))).toEqual([]);
    expect(messages('<definitions')).toEqual([]);
  });

  test('has them in any encoding', () => {
    const content = Buffer.from(`\ufeff${bpmn(extended('task', PRIORITY))}`, 'utf16le');
    expect(modelWarnings([{ name: 'order.bpmn', content }])).toHaveLength(1);
  });

  test('has a bounded number, the last of which says so', () => {
    const all = messages(bpmn(extended('task', '<zeebe:x/>'.repeat(MAX_MODEL_WARNINGS + 50))));
    expect(all.slice(MAX_MODEL_WARNINGS)).toEqual(one('are left out (MAX_MODEL_WARNINGS)'));
  });
});

describe('a call of started by, completed by or caught error', () => {
  const mapped = (direction: string, source: string) =>
    bpmn(
      extended(
        'userTask',
        `<zeebe:ioMapping><zeebe:${direction} source='=${source}' target="a"/></zeebe:ioMapping>`,
      ),
    );

  test.each([
    mapped('output', '[started by(), completed by(), completed by("pay"), completed by(task)]'),
    mapped('input', 'completed by(elementId: "pay")'),
    bpmn(extended('userTask', '<zeebe:assignmentDefinition candidateUsers="=[started by()]"/>')),
    script('{completed by: function(x) x, r: completed by("nothing")}.r'),
  ])('has none where it can work: %#', (model) => {
    expect(messages(model)).toEqual([]);
  });

  test.each([
    [mapped('output', 'completed by("py")'), 'completed by("py") gives null: the process has no user task'],
    [script('completed by("pay")'), 'the process has no user task with that ID'],
    [mapped('input', 'completed by()'), 'completed by() gives null here'],
    [mapped('output', 'caught error().code'), 'only in the output mappings of an error boundary event'],
    [script('started by("pay")'), "'started by' with 1 argument does not exist"],
  ])('is named where it always gives null: %#', (model, words) => {
    expect(messages(model)).toEqual(one(words));
  });

  test('is named in a decision and in a form', () => {
    const decision = dmn(
      '<decision id="d"><literalExpression><text>started by()</text></literalExpression></decision>',
    );
    const form = JSON.stringify({ id: 'f', components: [{ type: 'text', text: 'By {{started by()}}' }] });
    expect(messages(decision, 'd.dmn')).toEqual(one("'started by' gives null in a decision"));
    expect(messages(form, 'f.form')).toEqual(one("calls 'started by' in text, which gives null in a form"));
  });
});

describe('a call of a FEEL function', () => {
  test.each([
    ['shout(name)', "the FEEL function 'shout' does not exist: the call gives null"],
    ['{ shout: shout(name) + shout(1) }', "'shout'"],
    ['for x in [1] return [x][to secret(item)]', "'to secret'"],
    ['upper case("a", 2)', "'upper case' with 2 arguments"],
    ['upper case(text: "a")', "'upper case' with the parameters text"],
  ])('that does not exist is named: %s', (expression, words) => {
    expect(messages(script(expression))).toEqual(one(words));
  });

  test.each([
    'upper case("shout(1)") + string(sum(1, 2, 3))',
    '{ twice: function(x) x * 2, result: twice(2) }.result',
    '{ down: function(n) if n = 0 then 0 else down(n - 1) }.down(3)',
    '{ apply: function(f) f(1) }',
    'for f in [function() 1] return f()',
  ])('that exists is not: %s', (expression) => {
    expect(messages(script(expression))).toEqual([]);
  });

  test('is found in conditions and timers, at the element that people see', () => {
    const model = bpmn(`<exclusiveGateway id="g"/>
      <sequenceFlow id="f" sourceRef="g" targetRef="t"><conditionExpression>=valid(x)</conditionExpression></sequenceFlow>
      <intermediateCatchEvent id="t"><timerEventDefinition id="d"><timeDate>=soon()</timeDate></timerEventDefinition></intermediateCatchEvent>`);
    expect(warningsOf(model).map(({ elementId }) => elementId)).toEqual(['f', 't']);
  });
});

describe('a DMN file', () => {
  const literal = (text: string) => `<literalExpression><text>${text}</text></literalExpression>`;

  test('has warnings for missing functions in expressions and unary tests, but none for its version tag', () => {
    const model = dmn(`<decision id="discount">
      <extensionElements><zeebe:versionTag value="v1"/></extensionElements>
      <decisionTable><rule id="r"><inputEntry><text>not(vip(?))</text></inputEntry>
      <outputEntry><text>rate(1)</text></outputEntry></rule></decisionTable></decision>`);
    expect(messages(model, 'a.dmn')).toEqual([
      ...one("line 3, element 'discount': the FEEL function 'vip'"),
      ...one("line 4, element 'discount': the FEEL function 'rate'"),
    ]);
  });

  test('has none for the functions that it defines', () => {
    const model = dmn(`<businessKnowledgeModel name="rate"/><decision id="d"><context>
      <contextEntry><variable name="half"/>${literal('function(x) x / 2')}</contextEntry>
      <contextEntry>${literal('half(rate(1))')}</contextEntry></context></decision>`);
    expect(messages(model, 'a.dmn')).toEqual([]);
  });
});

test('a form has none', () => {
  expect(messages('{"id":"a","versionTag":"v1"}', 'a.form')).toEqual([]);
});

describe('a model was made for Camunda 7', () => {
  test('if it expects behaviour of that engine', () => {
    const task = `<serviceTask id="pay" camunda:class="shop.Pay">
      <extensionElements><camunda:executionListener event="start"/></extensionElements></serviceTask>`;
    expect(messages(bpmn(task))).toEqual([
      "order.bpmn was made for Camunda 7: line 2, element 'pay': camunda:class, camunda:executionListener have no effect here.",
    ]);
  });

  test('not if it only has the namespace, notes of a modeler or default values', () => {
    const task = `<task id="a" camunda:asyncBefore="false" camunda:modelerTemplate="t"><extensionElements>
      <camunda:inputOutput/><camunda:properties><camunda:property name="a"/></camunda:properties></extensionElements></task>`;
    expect(messages(bpmn(task, 'camunda:diagramRelationId="1"'))).toEqual([]);
  });
});
