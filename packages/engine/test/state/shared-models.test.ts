/** Executable models that several engines of a thread share. */
import { NO_KEY, type ValueOf } from '@grevy/protocol';
import { expect, test } from 'vitest';
import { sharedModel } from '../../src/state/shared-models.js';

test('given the same deployment in two engines, then they share one model', () => {
  expect(sharedModel(definition('start'))).toBe(sharedModel(definition('start')));
});

test('given two resources that somebody has made to have one checksum, then each has its own model', () => {
  const [one, other] = [sharedModel(definition('one')), sharedModel(definition('other'))];

  expect(one.elementsById.has('one')).toBe(true);
  expect(other.elementsById.has('other')).toBe(true);
});

/** @param startId id of its only element */
function definition(startId: string): ValueOf<'PROCESS'> {
  const bpmn = `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="t">
  <bpmn:process id="p" isExecutable="true"><bpmn:startEvent id="${startId}" /></bpmn:process>
</bpmn:definitions>`;
  return {
    bpmnProcessId: 'p',
    version: 1,
    processDefinitionKey: NO_KEY,
    resourceName: 'p.bpmn',
    checksum: new Uint8Array(16),
    resource: new TextEncoder().encode(bpmn),
    tenantId: '<default>',
  };
}
