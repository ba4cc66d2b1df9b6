// What depends on the version of Camunda for which a file was made (spec 30 §14).
import { expect, it } from 'vitest';
import { readBpmn, readDeployedBpmn, SEMANTICS_LEVELS } from '../src/index.js';

const runtime = { nowMs: 0, zone: 'UTC', random: () => 0 };

function file(version: string, process: string, roots = '') {
  const xml = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="test"
    xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" xmlns:m="http://camunda.org/schema/modeler/1.0"
    m:executionPlatformVersion="${version}">${roots}<process id="p" isExecutable="true">${process}</process></definitions>`;
  return { name: 'p.bpmn', bytes: new TextEncoder().encode(xml) };
}

const LOOP = `<startEvent id="s"/><task id="t"><multiInstanceLoopCharacteristics><extensionElements>
  <zeebe:loopCharacteristics inputCollection="=items"/></extensionElements></multiInstanceLoopCharacteristics></task>`;

const readsInputOnce = (read) => read.processes[0].elements.find(({ loop }) => loop).loop.readsInputOnce;

it.each([
  ['', false],
  ['latest', false],
  ['8.4.9', false],
  ['8.5', true],
  ['8.10.0', true],
  ['9.0.0', true],
])('reads an input collection once in a file of %j: %s', (version, expected) => {
  expect(readsInputOnce(readBpmn(file(version, LOOP), { runtime }))).toBe(expected);
});

it('keeps the meaning of a definition that was deployed by an earlier release', () => {
  expect(readsInputOnce(readDeployedBpmn(file('8.9.0', LOOP), SEMANTICS_LEVELS.ZEEBE_8_3))).toBe(false);
});

it('ignores the features of 8.10 in a definition that was deployed before them', () => {
  const call = `<startEvent id="s"/><callActivity id="c"><extensionElements>
    <zeebe:calledElement processId="q" businessId="7"/></extensionElements></callActivity>`;
  const businessIdIn = ({ processes }) => processes[0].elementsById.get('c').businessId?.text;
  const deployed = readBpmn(file('8.10.0', call), { runtime });
  expect([businessIdIn(deployed), deployed.semantics.requiredLevel]).toEqual([
    '7',
    SEMANTICS_LEVELS.CAMUNDA_8_10,
  ]);
  expect(businessIdIn(readDeployedBpmn(file('8.10.0', call), SEMANTICS_LEVELS.CAMUNDA_8_9))).toBeUndefined();
});

it('rejects start events with two messages of one name, but not in a file of 8.3', () => {
  const starts = ['a', 'b'].map(
    (id) => `<startEvent id="on-${id}"><messageEventDefinition messageRef="${id}"/></startEvent>`,
  );
  const read = (version: string) =>
    readBpmn(file(version, starts.join(''), '<message id="a" name="m"/><message id="b" name="m"/>'), {
      runtime,
    });
  expect(read('8.3.0').ok).toBe(true);
  expect(read('8.9.0').block).toContain(
    "Multiple message event definitions with the same name 'm' are not allowed.",
  );
});
