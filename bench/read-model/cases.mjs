// How long it takes to read a case, to read a task and to get a reply, with few and with many calls at once, on one server and on
// three brokers. `stepToReplyMs` is the time from the completion of a message's job to its reply, while nothing else runs.
import { setTimeout as sleep } from 'node:timers/promises';
import { GrevyClient } from '@grevy/client';
import { BenchCluster } from '../cluster/processes.mjs';
import { print } from '../harness/result.mjs';
import { startServer } from '../harness/server.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { percentiles } from '../harness/statistics.mjs';
import { insist, repeat } from '../harness/workload.mjs';

const FEW = sizeOf('FEW', 10);
const MANY = sizeOf('MANY', 1_000);
const CASES = sizeOf('CASES', 100);
const STEPS = sizeOf('STEPS', 20);
const BROKERS = sizeOf('BROKERS', 3);

const MODEL = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="bench">
  <message id="message" name="change"><extensionElements><zeebe:subscription correlationKey="=id"/></extensionElements></message>
  <process id="subscription" isExecutable="true">
    <startEvent id="start"/><sequenceFlow id="a" sourceRef="start" targetRef="review"/>
    <userTask id="review"><extensionElements><zeebe:userTask/></extensionElements></userTask>
    <subProcess id="change" triggeredByEvent="true">
      <extensionElements><zeebe:ioMapping>
        <zeebe:input source="=null" target="plan"/><zeebe:input source="=null" target="price"/>
      </zeebe:ioMapping></extensionElements>
      <startEvent id="asked" isInterrupting="false"><messageEventDefinition messageRef="message"/></startEvent>
      <sequenceFlow id="b" sourceRef="asked" targetRef="price"/>
      <serviceTask id="price"><extensionElements><zeebe:taskDefinition type="price"/></extensionElements></serviceTask>
    </subProcess>
  </process>
</definitions>`;

async function measure({ address, restAddress }) {
  const bpmnProcessId = 'subscription';
  const client = new GrevyClient({ address, restAddress, requestTimeoutMs: 600_000 });
  await insist(() =>
    client.deployResource({ resources: [{ name: 'bench.bpmn', content: Buffer.from(MODEL) }] }),
  );
  const idOf = (index) => `S-${index % CASES}`;
  const cases = [];
  await repeat(CASES, 10, async (index) => {
    const id = idOf(index);
    const { processInstanceKey } = await client.createProcessInstance({
      bpmnProcessId,
      businessId: id,
      variables: { id },
    });
    cases[index] = (await client.cases.get({ processInstanceKey })).userTasks[0];
  });
  let workMs = 0;
  let stepMs = 0;
  client.openWorker({
    type: 'price',
    autoComplete: true,
    async handler(_job, { variables }) {
      if (workMs > 0) await sleep(workMs);
      stepMs = performance.now();
      return { price: variables.plan * 10 };
    },
  });
  const calls = {
    caseByKey: (index) => client.cases.get({ processInstanceKey: cases[index % CASES].processInstanceKey }),
    caseByBusinessId: (index) => client.cases.get({ bpmnProcessId, businessId: idOf(index) }),
    taskWithForm: (index) => client.userTasks.getWithForm(cases[index % CASES]),
    async reply(plan) {
      const message = { bpmnProcessId, name: 'change', correlationKey: idOf(plan), variables: { plan } };
      const reply = await client.cases.requestReply({ ...message, fetchVariables: ['price'] });
      if (reply.variables.price !== plan * 10) throw new Error(`A wrong reply: ${JSON.stringify(reply)}`);
    },
  };

  const result = {};
  for (const [name, call] of Object.entries(calls)) {
    const atOnce = async (length) => {
      const beganMs = performance.now();
      return percentiles(
        await Promise.all(
          Array.from({ length }, (_, index) => call(index).then(() => performance.now() - beganMs)),
        ),
      );
    };
    // The first round warms up.
    await atOnce(FEW);
    result[`${name}Ms`] = { [FEW]: await atOnce(FEW), [MANY]: await atOnce(MANY) };
  }
  workMs = 300;
  const delaysMs = [];
  await repeat(STEPS, 1, (index) => calls.reply(index).then(() => delaysMs.push(performance.now() - stepMs)));
  await client.close();
  return { ...result, stepToReplyMs: percentiles(delaysMs) };
}

const server = await startServer();
const result = { server: await measure(server) };
await server.stop();
if (BROKERS > 1) {
  const cluster = await BenchCluster.start({ size: BROKERS, partitionsCount: BROKERS });
  await cluster.whenWhole();
  result.cluster = await measure(cluster.brokers[0]);
  await cluster.stop();
}
print(result);
