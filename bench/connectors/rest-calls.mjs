// What a REST call costs in `grevy connectors`, beside a plain worker that completes the same jobs without a call, and the
// memory of the connectors while they are idle. The workers are measured in their own processes. CALLS sets the size.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { fileURLToPath } from 'node:url';
import { print } from '../harness/result.mjs';
import { GREVY, startProgram, startServer } from '../harness/server.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { round } from '../harness/statistics.mjs';
import { connect, repeat } from '../harness/workload.mjs';

const CALLS = sizeOf('CALLS', 10_000);
const AT_ONCE = 32;

const target = createServer((request, response) =>
  request.resume().on('end', () => response.end('{"total":5}')),
);
await once(target.listen(0, '127.0.0.1'), 'listening');
const targetAddress = `127.0.0.1:${target.address().port}`;

const MODEL = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="bench">
  <process id="call" isExecutable="true">
    <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="task"/>
    <serviceTask id="task"><extensionElements>
      <zeebe:taskDefinition type="io.camunda:http-json:1"/>
      <zeebe:ioMapping>
        <zeebe:input source="http://${targetAddress}/orders" target="url"/><zeebe:input source="POST" target="method"/>
        <zeebe:input source="bearer" target="authentication.type"/><zeebe:input source="{{secrets.TOKEN}}" target="authentication.token"/>
        <zeebe:input source="={id: 1}" target="body"/>
      </zeebe:ioMapping>
      <zeebe:taskHeaders><zeebe:header key="resultExpression" value="={total: body.total}"/></zeebe:taskHeaders>
    </extensionElements></serviceTask>
  </process>
</definitions>`;

const server = await startServer({ args: ['start', '--ephemeral'] });
const client = connect(server);
const run = (calls) =>
  repeat(calls, AT_ONCE, () =>
    client.createProcessInstanceWithResult({ bpmnProcessId: 'call', requestTimeout: 60_000 }),
  );

async function measure(...args) {
  const worker = await startProgram(args, { SECRET_TOKEN: 'a-token-of-the-benchmark' });
  await worker.whenQuiet();
  const idleRssMb = worker.memory.rssMb;
  await run(CALLS / 2);
  const before = worker.cpuMs;
  await run(CALLS);
  const cpuMsPerJob = round((worker.cpuMs - before) / CALLS, 3);
  const loadedRssMb = worker.memory.rssMb;
  await worker.stop('SIGKILL');
  return { cpuMsPerJob, idleRssMb, loadedRssMb };
}

await client.deployResource({ resources: [{ name: 'call.bpmn', content: Buffer.from(MODEL) }] });
const plainJob = await measure(fileURLToPath(new URL('plain-worker.mjs', import.meta.url)), server.address);
const addresses = [
  '--address',
  server.address,
  '--rest-address',
  server.restAddress,
  '--allow',
  targetAddress,
];
const restCall = await measure(GREVY, 'connectors', ...addresses);
print({ calls: CALLS, plainJob, restCall });
await client.close();
await server.stop();
target.close();
