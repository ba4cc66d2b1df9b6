/**
 * The client whose commands reach other partitions: messages for non-interrupting events, signals, deployments and deletions.
 * `DeliveredCommands` checks in the logs that each took effect once.
 */
import type { GrevyClient } from '@grevy/client';
import type { SimulatedProcess } from './simulated-process.js';

/** The name of the messages that instances of the process `listener` wait for. */
export const NOTE = 'note';

export const definitions = (content: string) =>
  Buffer.from(`<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="t">
  ${content}
</bpmn:definitions>`);

export const oneTask = (processId: string, jobType: string) =>
  definitions(`
  <bpmn:process id="${processId}" isExecutable="true">
    <bpmn:startEvent id="start" />
    <bpmn:sequenceFlow id="a" sourceRef="start" targetRef="call" />
    <bpmn:serviceTask id="call"><bpmn:extensionElements><zeebe:taskDefinition type="${jobType}" /></bpmn:extensionElements></bpmn:serviceTask>
  </bpmn:process>`);

/** A process that waits forever at a job that no worker takes, and meanwhile receives any number of messages and signals. */
export const LISTENER = {
  name: 'listener.bpmn',
  content: definitions(`
  <bpmn:message id="m" name="${NOTE}"><bpmn:extensionElements><zeebe:subscription correlationKey="=id" /></bpmn:extensionElements></bpmn:message>
  <bpmn:signal id="s" name="alarm" />
  <bpmn:process id="listener" isExecutable="true">
    <bpmn:startEvent id="start" />
    <bpmn:sequenceFlow id="a" sourceRef="start" targetRef="listen" />
    <bpmn:serviceTask id="listen"><bpmn:extensionElements><zeebe:taskDefinition type="listen" /></bpmn:extensionElements></bpmn:serviceTask>
    <bpmn:boundaryEvent id="noted" attachedToRef="listen" cancelActivity="false"><bpmn:outgoing>after-note</bpmn:outgoing><bpmn:messageEventDefinition messageRef="m" /></bpmn:boundaryEvent>
    <bpmn:boundaryEvent id="alarmed" attachedToRef="listen" cancelActivity="false"><bpmn:outgoing>after-alarm</bpmn:outgoing><bpmn:signalEventDefinition signalRef="s" /></bpmn:boundaryEvent>
    <bpmn:sequenceFlow id="after-note" sourceRef="noted" targetRef="end" />
    <bpmn:sequenceFlow id="after-alarm" sourceRef="alarmed" targetRef="end" />
    <bpmn:endEvent id="end" />
  </bpmn:process>`),
};

const LISTENERS = 3;
const LONGEST_PAUSE_MS = 10_000;
const DAY_MS = 86_400_000;

export class SimulatedBroadcaster {
  #deployments = 0;

  constructor(
    private readonly name: string,
    private readonly client: GrevyClient,
    private readonly process: SimulatedProcess,
  ) {}

  /** Starts the instances of the process `listener`. This must succeed, so it is called before the faults begin. */
  async startListeners(): Promise<void> {
    for (let number = 0; number < LISTENERS; number += 1) {
      const variables = { id: `${this.name}-${number}` };
      await this.client.createProcessInstance({ bpmnProcessId: 'listener', variables });
    }
  }

  /** Sends bursts of commands until the given time. It does not wait for responses, because a paused partition sends none. */
  async sendUntil(untilMs: number): Promise<void> {
    while (this.process.monotonicMs() < untilMs) {
      void this.sendBurst();
      await this.process.sleep(this.process.random() * LONGEST_PAUSE_MS);
    }
  }

  /**
   * Sends two messages and either a signal or a deployment with its deletion. Failed calls are ignored, because only the logs are
   * checked.
   */
  async sendBurst(): Promise<void> {
    const correlationKey = `${this.name}-${Math.floor(this.process.random() * LISTENERS)}`;
    const note = { name: NOTE, correlationKey, timeToLive: DAY_MS };
    await Promise.allSettled([
      this.client.publishMessage(note),
      this.client.publishMessage(note),
      this.process.random() < 0.8
        ? this.client.broadcastSignal({ signalName: 'alarm' })
        : this.#deployAndDelete(),
    ]);
  }

  async #deployAndDelete(): Promise<void> {
    const id = `${this.name}-draft-${(this.#deployments += 1)}`;
    const content = definitions(
      `<bpmn:process id="${id}" isExecutable="true"><bpmn:startEvent id="start" /></bpmn:process>`,
    );
    const { deployments } = await this.client.deployResource({
      resources: [{ name: 'draft.bpmn', content }],
    });
    for (const { process } of deployments) {
      if (process !== undefined)
        await this.client.deleteResource({ resourceKey: process.processDefinitionKey });
    }
  }
}
