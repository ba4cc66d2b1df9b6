// The warnings about variable mappings agree with what the executable model really applies.
import { parseXml } from '@grevy/xml';
import { expect, it } from 'vitest';
import { ignoredBpmnParts, readDeployedBpmn } from '../src/index.js';

const JOB = '<zeebe:taskDefinition type="work"/>';
const TIMER = '<timerEventDefinition><timeDuration>PT1S</timeDuration></timerEventDefinition>';
const definition = (kind: string) => `<${kind}EventDefinition/>`;

it.each([
  ...['task', 'manualTask', 'userTask', 'receiveTask', 'callActivity', 'subProcess'].map((type) => [
    type,
    '',
    '',
  ]),
  ...['serviceTask', 'sendTask', 'scriptTask', 'businessRuleTask'].map((type) => [type, JOB, '']),
  ...['exclusiveGateway', 'parallelGateway', 'startEvent', 'intermediateThrowEvent'].map((type) => [
    type,
    '',
    '',
  ]),
  ...['signal', 'error', 'escalation', 'terminate', 'message'].map((kind) => [
    'endEvent',
    '',
    definition(kind),
  ]),
  ['endEvent', JOB, definition('message')],
  ['intermediateCatchEvent', '', TIMER],
  ['intermediateCatchEvent', '', '<linkEventDefinition name="next"/>'],
])('a %s %s%s is warned of the mappings that it does not apply', (type, extension, content) => {
  const bytes =
    Buffer.from(`<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="t"
    xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"><process id="p" isExecutable="true"><${type} id="a">
      <extensionElements>${extension}<zeebe:ioMapping>
        <zeebe:input source="=1" target="x"/><zeebe:output source="=1" target="y"/>
      </zeebe:ioMapping></extensionElements>${content}</${type}></process></definitions>`);
  const read = readDeployedBpmn({ name: 'a.bpmn', bytes });
  const parsed = parseXml(bytes);
  if (!read.ok || !parsed.ok) throw new Error('The model cannot be read');
  const element = read.processes[0]?.elementsById.get('a');
  if (element === undefined || !('inputMappings' in element)) throw new Error('The element is missing');

  const warned = [...ignoredBpmnParts(parsed.document)].map((part) => part.element.localName);

  expect(warned).toEqual([
    ...(element.inputMappings === undefined ? ['input'] : []),
    ...(element.outputMappings === undefined ? ['output'] : []),
  ]);
});
