// The work of the end-to-end benchmarks: start → one task → end, created and completed over gRPC by this process.
import { randomUUID } from 'node:crypto';
import { GrevyClient } from '@grevy/client';

export const MODEL = `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="http://grevy.test">
  <bpmn:process id="work" isExecutable="true">
    <bpmn:startEvent id="start" />
    <bpmn:serviceTask id="task"><bpmn:extensionElements><zeebe:taskDefinition type="work" /></bpmn:extensionElements></bpmn:serviceTask>
    <bpmn:endEvent id="end" />
    <bpmn:sequenceFlow id="f1" sourceRef="start" targetRef="task" />
    <bpmn:sequenceFlow id="f2" sourceRef="task" targetRef="end" />
  </bpmn:process>
  <bpmn:process id="wait" isExecutable="true">
    <bpmn:startEvent id="waitStart" />
    <bpmn:serviceTask id="waitTask"><bpmn:extensionElements><zeebe:taskDefinition type="never" /></bpmn:extensionElements></bpmn:serviceTask>
    <bpmn:sequenceFlow id="g1" sourceRef="waitStart" targetRef="waitTask" />
  </bpmn:process>
</bpmn:definitions>`;

export const connect = ({ address }) => new GrevyClient({ address, requestTimeoutMs: 60_000 });

export async function deploy(client) {
  await client.deployResource({
    resources: [{ name: 'bench.bpmn', content: Buffer.from(MODEL) }],
    tenantId: '',
  });
}

/** Repeats a call while back-pressure rejects it. */
export async function insist(call) {
  for (;;) {
    try {
      return await call();
    } catch (error) {
      if (error.code !== 'RESOURCE_EXHAUSTED') throw error;
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
  }
}

/** Makes `count` calls, `inFlight` at a time. Each gets its index. */
export async function repeat(count, inFlight, call) {
  let next = 0;
  const lane = async () => {
    while (next < count) await call(next++);
  };
  await Promise.all(Array.from({ length: inFlight }, lane));
}

/**
 * Runs `count` instances, `inFlight` at a time, and returns the instances per second.
 * @param clientOrClients each has a worker, which completes jobs at once
 */
export async function runInstances(
  clientOrClients,
  count,
  inFlight,
  { variablesOf = () => `{"id":"${randomUUID()}"}`, stream = false } = {},
) {
  const clients = [clientOrClients].flat();
  // Instances are alike, so whichever ends next counts for the one that has waited longest.
  const awaitedEnds = [];
  const workers = clients.map((client) =>
    client.openWorker({
      type: 'work',
      stream,
      maxJobsActive: Math.ceil((inFlight * 2) / clients.length),
      handler: async (job) => {
        await client.completeJob({ jobKey: job.key, variables: '{"done":true}' });
        awaitedEnds.shift()?.();
      },
    }),
  );
  const began = performance.now();
  await repeat(count, inFlight, async (index) => {
    const ended = new Promise((resolve) => awaitedEnds.push(resolve));
    const client = clients[index % clients.length];
    const variables = variablesOf();
    await insist(() => client.createProcessInstance({ bpmnProcessId: 'work', version: -1, variables }));
    await ended;
  });
  const seconds = (performance.now() - began) / 1_000;
  await Promise.all(workers.map((worker) => worker.close()));
  return count / seconds;
}
