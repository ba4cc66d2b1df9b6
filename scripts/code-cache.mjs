// Fills the code cache of the server's bundle (ADR 176): starts the server on loopback, runs one instance over each API and
// stops it. `code-cache-writer.mjs` then stores what each thread has compiled.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { GREVY_DIST } from './libraries.mjs';

const TIMEOUT_MS = 60_000;
const WRITER = new URL('./code-cache-writer.mjs', import.meta.url).href;
const FREE_PORTS = ['--host', '127.0.0.1', '--port', '0', '--rest-port', '0', '--management-port', '0'];

const MODEL = `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
    id="definitions" targetNamespace="urn:grevy">
  <process id="first" isExecutable="true">
    <startEvent id="start"/>
    <sequenceFlow id="toTask" sourceRef="start" targetRef="task"/>
    <serviceTask id="task"><extensionElements><zeebe:taskDefinition type="work"/></extensionElements></serviceTask>
    <sequenceFlow id="toEnd" sourceRef="task" targetRef="end"/>
    <endEvent id="end"/>
  </process>
</definitions>`;
const VARIABLES = { customer: 'Ada', amount: 12.5 };

/** A machine on which no server can run still gets its build: the server only starts more slowly. */
export async function fillCodeCache() {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-code-cache-'));
  mkdirSync(join(GREVY_DIST, 'code-cache'), { recursive: true });
  const args = ['--import', WRITER, join(GREVY_DIST, 'main.js'), 'start', '--data', 'data', ...FREE_PORTS];
  // Neither the settings nor the Node.js flags of whoever builds apply.
  const server = spawn(process.execPath, args, {
    cwd: directory,
    env: {},
    stdio: ['ignore', 'pipe', 'inherit'],
    timeout: TIMEOUT_MS,
    killSignal: 'SIGKILL',
  });
  const ended = once(server, 'close');
  try {
    const { grpc, rest } = await addressesOf(server);
    await runOverGrpc(grpc);
    await runOverRest(rest);
  } catch (error) {
    console.warn(`The code cache is incomplete, so the server will start more slowly: ${error.message}`);
  } finally {
    server.kill('SIGTERM');
    await ended;
    rmSync(directory, { recursive: true, force: true });
  }
}

async function addressesOf(server) {
  let output = '';
  for await (const line of createInterface(server.stdout)) {
    output += `${line}\n`;
    if (!line.includes('Broker is ready!')) continue;
    server.stdout.resume();
    return { grpc: /gRPC\): ([\d.:]+)/.exec(output)[1], rest: /v2 \(HTTP\): ([\d.:]+)/.exec(output)[1] };
  }
  throw new Error('The server has not started.');
}

async function runOverGrpc(address) {
  const { GrevyClient } = createRequire(import.meta.url)(join(GREVY_DIST, 'cjs/client/index.js'));
  const client = new GrevyClient({ address });
  try {
    await client.deployResource({ resources: [{ name: 'first.bpmn', content: Buffer.from(MODEL) }] });
    const variables = JSON.stringify(VARIABLES);
    const handler = (job) => client.completeJob({ jobKey: job.key, variables });
    client.openWorker({ type: 'work', stream: true, handler });
    await client.createProcessInstanceWithResult({ bpmnProcessId: 'first', version: -1, variables });
  } finally {
    await client.close();
  }
}

async function runOverRest(address) {
  const post = async (path, body) => {
    const json = { body: JSON.stringify(body), headers: { 'content-type': 'application/json' } };
    const request = { method: 'POST', ...(body instanceof FormData ? { body } : json) };
    const response = await fetch(`http://${address}/v2${path}`, request);
    if (!response.ok) throw new Error(`${path} has failed: ${await response.text()}`);
    return response;
  };
  const form = new FormData();
  form.append('resources', new Blob([MODEL.replace('"work"', '"polled"')]), 'first.bpmn');
  await post('/deployments', form);
  await post('/process-instances', { processDefinitionId: 'first', variables: VARIABLES });
  const activation = await post('/jobs/activation', {
    type: 'polled',
    timeout: TIMEOUT_MS,
    maxJobsToActivate: 1,
  });
  const { jobs } = await activation.json();
  await post(`/jobs/${jobs[0].jobKey}/completion`, { variables: VARIABLES });
}
