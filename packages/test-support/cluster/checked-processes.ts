// What the clients of a checked load run: the orders end with a job of the type `orders`.
import type { GatewayCalls } from '../gateway/gateway-calls.js';

const job = `<bpmn:serviceTask id="task">
      <bpmn:extensionElements><zeebe:taskDefinition type="orders" /></bpmn:extensionElements>
    </bpmn:serviceTask>
    <bpmn:sequenceFlow id="done" sourceRef="task" targetRef="end" />
    <bpmn:endEvent id="end" />`;

function definitions(process: string, message: string): Buffer {
  return Buffer.from(`<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="definitions" targetNamespace="http://grevy.test">
  ${process}
  ${message}
</bpmn:definitions>`);
}

/** Waits for the message `paid` with the correlation key of its variable `id`, most often of another partition. */
export const PAID_ORDERS = definitions(
  `<bpmn:process id="paid-orders" isExecutable="true">
    <bpmn:startEvent id="start" />
    <bpmn:sequenceFlow id="ordered" sourceRef="start" targetRef="paid" />
    <bpmn:intermediateCatchEvent id="paid"><bpmn:messageEventDefinition messageRef="message" /></bpmn:intermediateCatchEvent>
    <bpmn:sequenceFlow id="go" sourceRef="paid" targetRef="task" />
    ${job}
  </bpmn:process>`,
  `<bpmn:message id="message" name="paid">
    <bpmn:extensionElements><zeebe:subscription correlationKey="=id" /></bpmn:extensionElements>
  </bpmn:message>`,
);

/** Begins with the message `mailed`. */
export const MAILED_ORDERS = definitions(
  `<bpmn:process id="mailed-orders" isExecutable="true">
    <bpmn:startEvent id="start"><bpmn:messageEventDefinition messageRef="message" /></bpmn:startEvent>
    <bpmn:sequenceFlow id="go" sourceRef="start" targetRef="task" />
    ${job}
  </bpmn:process>`,
  '<bpmn:message id="message" name="mailed" />',
);

/** Never ends, and gets any number of the message `note` for its variable `id` and of the signal `alarm`. */
export const LISTENER = definitions(
  `<bpmn:process id="listener" isExecutable="true">
    <bpmn:startEvent id="start" />
    <bpmn:sequenceFlow id="go" sourceRef="start" targetRef="listen" />
    <bpmn:serviceTask id="listen">
      <bpmn:extensionElements><zeebe:taskDefinition type="listen" /></bpmn:extensionElements>
    </bpmn:serviceTask>
    <bpmn:boundaryEvent id="noted" attachedToRef="listen" cancelActivity="false">
      <bpmn:outgoing>after-note</bpmn:outgoing>
      <bpmn:messageEventDefinition messageRef="message" />
    </bpmn:boundaryEvent>
    <bpmn:boundaryEvent id="alarmed" attachedToRef="listen" cancelActivity="false">
      <bpmn:outgoing>after-alarm</bpmn:outgoing>
      <bpmn:signalEventDefinition signalRef="signal" />
    </bpmn:boundaryEvent>
    <bpmn:sequenceFlow id="after-note" sourceRef="noted" targetRef="end" />
    <bpmn:sequenceFlow id="after-alarm" sourceRef="alarmed" targetRef="end" />
    <bpmn:endEvent id="end" />
  </bpmn:process>`,
  `<bpmn:message id="message" name="note">
    <bpmn:extensionElements><zeebe:subscription correlationKey="=id" /></bpmn:extensionElements>
  </bpmn:message>
  <bpmn:signal id="signal" name="alarm" />`,
);

/** A message starts an instance only where the process has arrived already. */
export async function untilAllKnow(
  calls: GatewayCalls,
  bpmnProcessId: string,
  partitionCount: number,
): Promise<void> {
  const partitions = new Set<bigint>();
  while (partitions.size < partitionCount) {
    const request = { bpmnProcessId, version: -1, variables: '{ "id": "nobody" }' };
    const { processInstanceKey } = await calls.callOnceDeployed('CreateProcessInstance', request);
    partitions.add(BigInt(String(processInstanceKey)) >> 51n);
  }
}
