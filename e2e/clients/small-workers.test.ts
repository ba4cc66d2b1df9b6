// Job policies do not harm the work of small streaming workers (ADR 28). Each handler calls a target that counts its runs.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { GrevyClient } from '@grevy/client';
import { DriverProcess, type Program } from '@grevy/test-support/clients/driver-process';
import { javaDriver, pythonDriver } from '@grevy/test-support/clients/toolchains';
import { deployWork } from '@grevy/test-support/clients/work-process';
import { send } from '@grevy/test-support/rest/rest-calls';
import { startServer } from '@grevy/test-support/server/running-server';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';

const server = await startServer(['--ephemeral'], { ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3' });
const client = new GrevyClient({ address: server.address });
afterAll(async () => {
  await client.close();
  await server.stop();
});

type Limits = { maxJobsActive: number; timeoutMs: number };
/** Resolves to a function that crashes the worker. */
type OpenWorker = (type: string, url: string, limits: Limits) => Promise<() => void>;

const ofDriver = (program: Program | undefined): OpenWorker | undefined =>
  program &&
  (async (type, call, limits) => {
    const driver = await DriverProcess.start(program, server.address);
    // The worker may crash before it has confirmed its start.
    driver
      .openWorker({ type, name: 'ada', outcome: { call }, stream: true, ...limits })
      .catch(() => undefined);
    return () => driver.kill();
  });

const CLIENTS: Record<string, OpenWorker | undefined> = {
  "Grevy's client": async (type, url, limits) => {
    const handler = async ({ key }) => void (await fetch(`${url}/?job=${key}`));
    const worker = client.openWorker({
      type,
      stream: true,
      autoComplete: true,
      handler,
      onError: () => undefined,
      ...limits,
    });
    return () => void worker.close({ deadlineMs: 0 });
  },
  'a client that only streams': async (type, url, { maxJobsActive, timeoutMs }) => {
    const crash = new AbortController();
    const read = async () => {
      const running = new Set();
      for await (const { key } of client.streamActivatedJobs(
        { type, timeout: timeoutMs },
        { signal: crash.signal },
      )) {
        const run = fetch(`${url}/?job=${key}`, { signal: crash.signal })
          .then(() => client.completeJob({ jobKey: key }))
          .catch(() => undefined)
          .finally(() => running.delete(run));
        if (running.add(run).size === maxJobsActive) await Promise.race(running);
      }
    };
    read().catch(() => undefined);
    return () => crash.abort();
  },
  'the Java client': ofDriver(await javaDriver('8.5.25', true)),
  pyzeebe: ofDriver(await pythonDriver()),
};

const forever = () => new Promise(() => undefined);
const eventually = (read: () => unknown) => expect.poll(read, { timeout: 150_000, interval: 500 });
let scenes = 0;

async function sceneOf(openWorker: OpenWorker, policy: object, handle: (key: string) => Promise<unknown>) {
  const type = `charge${(scenes += 1)}`;
  const runs: string[] = [];
  const crashes: (() => void)[] = [];
  const crash = () => crashes.splice(0).forEach((each) => each());
  const target = createServer((request, response) => {
    const [, key] = request.url.split('=');
    runs.push(key);
    void handle(key).then(() => response.writeHead(200, { connection: 'close' }).end());
  });
  await once(target.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    crash();
    target.close().closeAllConnections();
  });
  const setPolicy = async (changes = {}) => {
    const body = { jobType: type, ...policy, ...changes };
    expect((await send(server, 'PUT', '/grevy/job-policies', { body })).status).toBe(200);
  };
  const search = async (kind: string, filter = {}) =>
    (
      await send(server, 'POST', `/${kind}/search`, {
        body: { filter: { processDefinitionId: type, ...filter } },
      })
    ).body;
  await deployWork(client, type);
  await setPolicy();
  return {
    runs,
    crash,
    setPolicy,
    open: async (limits: Limits) =>
      crashes.push(await openWorker(type, `http://127.0.0.1:${target.address().port}`, limits)),
    start: (length: number, variables = {}) =>
      Promise.all(
        Array.from({ length }, () => client.createProcessInstance({ bpmnProcessId: type, variables })),
      ),
    completed: async () => (await search('process-instances', { state: 'COMPLETED' })).page.totalItems,
    blamedJobs: async () => (await search('incidents')).items.map(({ jobKey }) => jobKey),
  };
}

for (const [name, openWorker] of Object.entries(CLIENTS)) {
  describe.skipIf(openWorker === undefined)(name, { timeout: 300_000 }, () => {
    it('runs each job of a resumed backlog once', async () => {
      const scene = await sceneOf(openWorker, { maxTimeouts: 2 }, () => sleep(400));
      await scene.open({ maxJobsActive: 4, timeoutMs: 8000 });
      await scene.start(1);
      await eventually(scene.completed).toBe(1);
      await scene.setPolicy({ paused: true });
      await scene.start(120);
      await scene.setPolicy({ paused: false });
      await eventually(scene.completed).toBe(121);
      expect(scene.runs).toHaveLength(121);
    });

    it('leaves the slots of maxActive to the worker that is not stuck', async () => {
      const scene = await sceneOf(openWorker, { maxActive: 3 }, (key) =>
        key === scene.runs[0] ? forever() : sleep(20),
      );
      await scene.open({ maxJobsActive: 1, timeoutMs: 600_000 });
      await scene.open({ maxJobsActive: 1, timeoutMs: 600_000 });
      await scene.start(30);
      await eventually(scene.completed).toBe(29);
    });

    it('gets the whole rate with large jobs', async () => {
      const scene = await sceneOf(openWorker, { rate: { activations: 60, periodMs: 3_600_000 } }, () =>
        sleep(100),
      );
      await scene.open({ maxJobsActive: 2, timeoutMs: 600_000 });
      await scene.start(80, { text: 'x'.repeat(10_000) });
      await eventually(scene.completed).toBe(60);
      expect(scene.runs).toHaveLength(60);
    });

    it('gets an incident only for the job that crashes it', async () => {
      const limits = { maxJobsActive: 32, timeoutMs: 6000 };
      const scene = await sceneOf(openWorker, { maxTimeouts: 2 }, async (key) => {
        if (key !== scene.runs[2]) return sleep(50);
        scene.crash();
        await scene.open(limits);
        return forever();
      });
      await scene.start(20);
      await scene.open(limits);
      await eventually(scene.completed).toBe(19);
      await eventually(scene.blamedJobs).toEqual([scene.runs[2]]);
    });
  });
}
