// Camunda's clients, unmodified and without retries, work through a standalone gateway while leaders and their machines are lost (ADR 120).
import { once } from 'node:events';
import { createServer } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import type { Client, Message, Rpc } from '@grevy/test-support/clients/client';
import { DriverProcess } from '@grevy/test-support/clients/driver-process';
import { fetchClient } from '@grevy/test-support/clients/fetch-client';
import { goDriver, javaDriver, pythonDriver } from '@grevy/test-support/clients/toolchains';
import {
  CLUSTER_ENVIRONMENT,
  freePorts,
  NATS_SERVER,
  RunningCluster,
} from '@grevy/test-support/cluster/running-cluster';
import { leaderOf, topologyOf } from '@grevy/test-support/cluster/seen-topology';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { type RunningServer, startServer } from '@grevy/test-support/server/running-server';

const KILLS = Number(process.env['GREVY_KILLS'] ?? 3);
const LOSSES = ['machine', 'broker and nats-server', 'broker'];
const PARTITIONS = 2;
/** No job times out within the test, so the instance of a job that waits for its timeout never completes. */
const LEASE_MS = 3_600_000;
const RESULT_TIMEOUT_MS = 60_000;
/** The pause of a sender between two of its calls. */
const PAUSE_MS = 250;
const PATIENTLY = { timeout: 60_000, interval: 250 };

const [java, go, python] = await Promise.all([javaDriver('8.5.25', true), goDriver(), pythonDriver()]);
/** The Go client 8.3 and the REST API have no job streams. */
const STREAMING = ['java', 'python'];

/** The process of a client begins with a start or a message, and has one job for each of the client's two workers. */
const processOf = (name: string) => `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="urn:grevy:test">
  <message id="message" name="${name}" />
  <process id="${name}" isExecutable="true">
    <startEvent id="started" />
    <startEvent id="received"><messageEventDefinition messageRef="message" /></startEvent>
    <serviceTask id="first"><extensionElements><zeebe:taskDefinition type="${name}-first" /></extensionElements></serviceTask>
    <serviceTask id="second"><extensionElements><zeebe:taskDefinition type="${name}-second" /></extensionElements></serviceTask>
    <sequenceFlow id="f1" sourceRef="started" targetRef="first" />
    <sequenceFlow id="f2" sourceRef="received" targetRef="first" />
    <sequenceFlow id="f3" sourceRef="first" targetRef="second" />
  </process>
</definitions>`;

/** Each of these requests starts one instance. None has an ID or a key by which the server could recognize a repetition. */
function requestsOf(name: string, number: number): Partial<Record<Rpc, Message>> {
  const request = { bpmnProcessId: name, version: -1, variables: { number } };
  return {
    CreateProcessInstance: request,
    CreateProcessInstanceWithResult: { request, requestTimeout: RESULT_TIMEOUT_MS },
    PublishMessage: { name, correlationKey: `${number}`, timeToLive: 0, variables: { number } },
  };
}

/** Starts the service that every job handler calls, and which counts the runs of each job. */
async function startTarget() {
  const runs = new Map<string, number>();
  const server = createServer(({ url = '' }, response) => {
    runs.set(url, (runs.get(url) ?? 0) + 1);
    response.writeHead(204, { connection: 'close' }).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { runs, url: `http://127.0.0.1:${server.address().port}` };
}

/** The workers of Camunda's clients hide their failed calls, but the gateway counts them. */
async function failedGrpcCalls({ managementAddress }: RunningServer): Promise<readonly string[]> {
  const { text: metrics } = await new ManagementCalls(managementAddress).get('/actuator/prometheus');
  const counters = metrics.split('\n').filter((line) => line.startsWith('grpc_server_handled_total{'));
  expect(counters.join()).toContain('CompleteJob');
  return counters.filter((line) => !line.includes('"OK"') && !line.endsWith(' 0'));
}

test.skipIf([NATS_SERVER, java, go, python].includes(undefined))(
  'no call fails, no instance starts twice, and no job runs twice or late',
  { timeout: 240_000 + KILLS * 120_000 },
  async () => {
    const cluster = await RunningCluster.start({
      size: 3,
      partitionsCount: PARTITIONS,
      env: { ZEEBE_BROKER_GATEWAY_ENABLE: 'false' },
    });
    onTestFinished(() => cluster.destroy());
    const [port] = await freePorts(1);
    const gateway = await startServer(
      ['--contact-points', cluster.contactPoints],
      { ...CLUSTER_ENVIRONMENT, ZEEBE_GATEWAY_CLUSTER_PORT: String(port) },
      'gateway',
    );
    onTestFinished(async () => void (await gateway.stop('SIGKILL')));
    const observer = new GatewayCalls(gateway.address);
    onTestFinished(() => observer.close());
    const target = await startTarget();

    const failures: string[] = [];
    const failed = (what: string) => (error: Error & { code?: string }) =>
      void failures.push(`${what}: ${error.code} ${error.message}`);
    // The Go client and pyzeebe repeat no call. Neither does the Java client without its retry policy.
    const clients: Record<string, Client> = {
      java: await DriverProcess.start(java, gateway.address, {
        ZEEBE_CLIENT_USE_DEFAULT_RETRY_POLICY: 'false',
      }),
      go: await DriverProcess.start(go, gateway.address),
      python: await DriverProcess.start(python, gateway.address),
      rest: fetchClient(gateway.restAddress, failed('rest worker')),
    };
    const names = Object.keys(clients);
    for (const [name, client] of Object.entries(clients)) {
      onTestFinished(() => client.close());
      expect((await deployed(gateway, processOf(name), `${name}.bpmn`)).status).toBe(200);
      for (const task of ['first', 'second']) {
        const stream = task === 'second' && STREAMING.includes(name);
        const settings = { type: `${name}-${task}`, name, stream, timeoutMs: LEASE_MS };
        const worker = await client.openWorker({ ...settings, outcome: { call: target.url } });
        onTestFinished(() => worker.close());
      }
    }
    // A message starts nothing on a partition that the deployment has not reached, so wait until each has started an instance.
    const sent = Object.fromEntries(names.map((name) => [name, 0]));
    for (const name of names) {
      const partitions = new Set<bigint>();
      while (partitions.size < PARTITIONS) {
        const { body } = await send(gateway, 'POST', '/process-instances', {
          body: { processDefinitionId: name },
        });
        if (body.processInstanceKey === undefined) continue;
        sent[name] += 1;
        partitions.add(BigInt(body.processInstanceKey) >> 51n);
      }
    }

    const stopped = new AbortController();
    onTestFinished(() => stopped.abort());
    const senders = names.flatMap((name) =>
      (Object.keys(requestsOf(name, 0)) as Rpc[]).map((rpc) => ({ name, rpc, calls: 0 })),
    );
    const sending = senders.map(async (sender) => {
      const { name, rpc } = sender;
      while (!stopped.signal.aborted) {
        await clients[name].call(rpc, requestsOf(name, ++sent[name])[rpc]).catch(failed(`${name} ${rpc}`));
        sender.calls += 1;
        await delay(PAUSE_MS);
      }
    });
    const untilAllGoOn = async () => {
      const before = senders.map(({ calls }) => calls);
      const stuck = () => senders.filter(({ calls }, index) => calls < before[index] + 3);
      await expect.poll(stuck, { ...PATIENTLY, timeout: 2 * RESULT_TIMEOUT_MS }).toEqual([]);
    };

    await untilAllGoOn();
    for (let kill = 0; kill < KILLS; kill++) {
      const leader = leaderOf(await topologyOf(observer), 1 + (kill % PARTITIONS));
      const loss = LOSSES[kill % LOSSES.length];
      if (loss === 'machine') await cluster.freezeMachine(leader);
      else await cluster.kill(leader, { withServer: loss === 'broker and nats-server' });
      await untilAllGoOn();
      expect(failures, `after loss ${kill + 1}, of a ${loss}`).toEqual([]);
      if (loss === 'machine') await cluster.kill(leader, { withServer: true });
      if (kill < KILLS - 1) await cluster.startBroker(leader);
    }
    stopped.abort();
    await Promise.all(sending);

    expect(failures).toEqual([]);
    expect(await failedGrpcCalls(gateway)).toEqual([]);
    const count = async (filter: object): Promise<number> =>
      (await send(gateway, 'POST', '/process-instances/search', { body: { filter } })).body.page?.totalItems;
    const instances = async (filter: object) =>
      Object.fromEntries(
        await Promise.all(
          names.map(async (name) => [name, await count({ processDefinitionId: name, ...filter })]),
        ),
      );
    await expect.poll(() => instances({ state: 'COMPLETED' }), PATIENTLY).toEqual(sent);
    expect(await instances({})).toEqual(sent);
    expect([...target.runs].filter(([, runs]) => runs > 1)).toEqual([]);
    expect(target.runs.size).toBe(2 * Object.values(sent).reduce((sum, each) => sum + each));
  },
);
