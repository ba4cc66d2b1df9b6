// BPMN with connectors, as the Modeler's templates write it.

export function escapeXml(text: string): string {
  return text.replace(/[&<>"\n]/g, (character) => `&#${character.charCodeAt(0)};`);
}

export interface Task {
  readonly type: string;
  /** Sources by their targets. */
  readonly inputs?: Record<string, string>;
  readonly headers?: Record<string, string>;
  readonly retries?: number;
}

/** The `extensionElements` of a task, as the Modeler's templates write them. */
export function taskExtensions({ type, inputs = {}, headers = {}, retries = 1 }: Task, more = ''): string {
  const mappings = Object.entries(inputs).map(
    ([target, source]) =>
      `<zeebe:input ${source === '' ? '' : `source="${escapeXml(source)}"`} target="${target}"/>`,
  );
  const lines = Object.entries(headers).map(
    ([key, value]) => `<zeebe:header key="${key}" value="${escapeXml(value)}"/>`,
  );
  return `<bpmn:extensionElements><zeebe:taskDefinition type="${type}" retries="${retries}"/>
    <zeebe:ioMapping>${mappings.join('')}</zeebe:ioMapping><zeebe:taskHeaders>${lines.join('')}</zeebe:taskHeaders>${more}
  </bpmn:extensionElements>`;
}

/** @param beside messages and errors */
export function processXml(id: string, elements: string, beside = ''): string {
  return `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:modeler="http://camunda.org/schema/modeler/1.0" id="definitions"
  targetNamespace="http://bpmn.io/schema/bpmn" modeler:executionPlatform="Camunda Cloud" modeler:executionPlatformVersion="8.9.0">
  <bpmn:process id="${id}" isExecutable="true">${elements}</bpmn:process>${beside}
</bpmn:definitions>`;
}
