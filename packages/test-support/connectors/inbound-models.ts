// Inbound elements as the Modeler's templates write them: every setting is a `zeebe:property`.
import { escapeXml } from './connector-models.js';

export type Properties = Record<string, string>;

function extensions(properties: Properties): string {
  const lines = Object.entries(properties).map(
    ([name, value]) => `<zeebe:property name="${name}" value="${escapeXml(value)}"/>`,
  );
  return `<bpmn:extensionElements><zeebe:properties>${lines.join('')}</zeebe:properties></bpmn:extensionElements>`;
}

const trigger = (name?: string) =>
  name === undefined ? '' : `<bpmn:messageEventDefinition messageRef="message-${name}"/>`;

/** A none start event, unless it has a message. */
export function startEvent(id: string, properties: Properties, messageName?: string): string {
  return `<bpmn:startEvent id="${id}">${extensions(properties)}${trigger(messageName)}</bpmn:startEvent>`;
}

/** With a none start event in front of it. */
export function catchEvent(id: string, properties: Properties, messageName: string): string {
  return `<bpmn:startEvent id="start"/><bpmn:sequenceFlow id="flow" sourceRef="start" targetRef="${id}"/>
    <bpmn:intermediateCatchEvent id="${id}">${extensions(properties)}${trigger(messageName)}</bpmn:intermediateCatchEvent>`;
}

/** On a task whose job nobody takes, with a none start event in front of that. */
export function boundaryEvent(
  id: string,
  properties: Properties,
  messageName: string,
  interrupts = true,
): string {
  return `<bpmn:startEvent id="start"/><bpmn:sequenceFlow id="flow" sourceRef="start" targetRef="task"/>
    <bpmn:serviceTask id="task"><bpmn:extensionElements><zeebe:taskDefinition type="idle"/></bpmn:extensionElements></bpmn:serviceTask>
    <bpmn:boundaryEvent id="${id}" attachedToRef="task" cancelActivity="${interrupts}">${extensions(properties)}${trigger(messageName)}</bpmn:boundaryEvent>`;
}

/** It stands beside the process. */
export function message(name: string, correlationKey?: string): string {
  const subscription =
    correlationKey === undefined
      ? ''
      : `<bpmn:extensionElements><zeebe:subscription correlationKey="${correlationKey}"/></bpmn:extensionElements>`;
  return `<bpmn:message id="message-${name}" name="${name}">${subscription}</bpmn:message>`;
}

export function webhook(context: string, more: Properties = {}): Properties {
  return {
    'inbound.type': 'io.camunda:webhook:1',
    'inbound.method': 'any',
    'inbound.context': context,
    'inbound.shouldValidateHmac': 'disabled',
    'inbound.auth.type': 'NONE',
    resultVariable: '',
    ...more,
  };
}
