// What the command line costs for many incidents, in this version and in the last release. `retry` compares the CPU time of
// `grevy retry` and its server for INCIDENTS cases with that of the server's batch operation, and counts the connections.
// `incidents` compares the server's CPU time for LISTED rows in a loop of ITEMS with that in a loop of LISTED.
import { once } from 'node:events';
import { connect as dial, createServer } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { cpuMsOf } from '../harness/process-usage.mjs';
import { print } from '../harness/result.mjs';
import { NO_BACK_PRESSURE, runGrevy, startServer } from '../harness/server.mjs';
import { selected, sizeOf } from '../harness/settings.mjs';
import { round } from '../harness/statistics.mjs';
import { connect, repeat } from '../harness/workload.mjs';
import { comparedBundles } from '../side-by-side/released.mjs';

const INCIDENTS = sizeOf('INCIDENTS', 400);
const LISTED = sizeOf('LISTED', 100);
const ITEMS = sizeOf('ITEMS', 5_000);
const LISTINGS = sizeOf('LISTINGS', 3);
const IN_FLIGHT = 32;

const LOOP = `<multiInstanceLoopCharacteristics><extensionElements>
  <zeebe:loopCharacteristics inputCollection="=items" inputElement="item" />
</extensionElements></multiInstanceLoopCharacteristics>`;

const modelOf = (id, loop) => `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="http://grevy.test">
  <process id="${id}" isExecutable="true">
    <startEvent id="start" /><sequenceFlow id="flow" sourceRef="start" targetRef="task" />
    <serviceTask id="task"><extensionElements><zeebe:taskDefinition type="${id}" /></extensionElements>${loop}</serviceTask>
  </process>
</definitions>`;

async function post({ restAddress }, path, body) {
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(`http://${restAddress}/v2${path}`, {
    method: 'POST',
    headers,
    body: JSON.stringify(body),
  });
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

async function untilIncidents(server, processDefinitionId, count) {
  const query = { filter: { processDefinitionId, state: 'ACTIVE' }, page: { limit: 1 } };
  while ((await post(server, '/incidents/search', query)).page.totalItems !== count) await delay(500);
  await server.whenQuiet();
}

/** Starts instances of a new process, and fails `incidents` of their jobs. With `items`, each instance is a loop. */
async function failJobs(server, id, { instances = 1, items, incidents }) {
  const client = connect(server);
  const content = Buffer.from(modelOf(id, items === undefined ? '' : LOOP));
  await client.deployResource({ resources: [{ name: `${id}.bpmn`, content }] });
  const variables = { items: Array.from({ length: items ?? 0 }, (_, index) => index) };
  await repeat(instances, IN_FLIGHT, () => client.createProcessInstance({ bpmnProcessId: id, variables }));
  for (let left = incidents; left > 0;) {
    const { jobs } = await post(server, '/jobs/activation', {
      type: id,
      timeout: 600_000,
      maxJobsToActivate: left,
    });
    await repeat(jobs.length, IN_FLIGHT, (at) => client.failJob({ jobKey: jobs[at].jobKey, retries: 0 }));
    left -= jobs.length;
  }
  await client.close();
  await untilIncidents(server, id, incidents);
}

const endedChildrenMs = () => cpuMsOf(process.pid, { withEndedChildren: true }) - cpuMsOf(process.pid);

async function cpuOf(server, work) {
  const [serverMs, commandMs] = [server.cpuMs, endedChildrenMs()];
  await work();
  return { serverMs: server.cpuMs - serverMs, commandMs: endedChildrenMs() - commandMs };
}

/** Runs a command through a proxy, and returns the number of its connections. */
async function connectionsOf(args, server, main) {
  let connections = 0;
  const proxy = createServer((socket) => {
    connections++;
    const target = dial(Number(server.restAddress.split(':')[1]), '127.0.0.1');
    socket.on('error', () => target.destroy()).pipe(target);
    target.on('error', () => socket.destroy()).pipe(socket);
  }).listen(0, '127.0.0.1');
  await once(proxy, 'listening');
  const addresses = ['--address', server.address, '--rest-address', `127.0.0.1:${proxy.address().port}`];
  await runGrevy([...args, ...addresses], {}, main).finally(() => proxy.close());
  return connections;
}

async function retry(server, main) {
  for (const id of ['batch', 'command'])
    await failJobs(server, id, { instances: INCIDENTS, incidents: INCIDENTS });
  const batch = await cpuOf(server, async () => {
    await post(server, '/process-instances/incident-resolution', {
      filter: { processDefinitionId: 'batch' },
    });
    await untilIncidents(server, 'batch', 0);
  });
  let connections;
  const { serverMs, commandMs } = await cpuOf(server, async () => {
    connections = await connectionsOf(['retry', 'process:command', '--yes'], server, main);
    await untilIncidents(server, 'command', 0);
  });
  const factors = {
    ofServer: round(serverMs / batch.serverMs),
    ofBoth: round((serverMs + commandMs) / batch.serverMs),
  };
  return { connections, batchMs: batch.serverMs, serverMs, commandMs, factors };
}

async function incidents(server, main) {
  const listingMs = async (id, items) => {
    await failJobs(server, id, { items, incidents: LISTED });
    const list = () => connectionsOf(['incidents', `process:${id}`, '--limit', LISTED], server, main);
    await list();
    return (await cpuOf(server, () => repeat(LISTINGS, 1, list))).serverMs / LISTINGS;
  };
  const [shortMs, longMs] = [await listingMs('short', LISTED), await listingMs('long', ITEMS)];
  return { shortMs: round(shortMs), longMs: round(longMs), factor: round(longMs / shortMs) };
}

const results = {};
for (const [product, bundle] of comparedBundles()) {
  const main = `${bundle}/main.js`;
  const server = await startServer({ main, env: NO_BACK_PRESSURE });
  for (const [name, measure] of selected(Object.entries({ retry, incidents })))
    (results[name] ??= {})[product] = await measure(server, main);
  await server.stop();
}
print(results);
