// However a poll or a job stream ends, each of its jobs is handled once, or is available at once with all its retries.
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { GrevyClient, inProcess } from '@grevy/client';
import { DEFAULT_SETTINGS } from '@grevy/gateway';
import { startServer } from '@grevy/server';
import { DriverProcess } from '@grevy/test-support/clients/driver-process';
import { javaDriver } from '@grevy/test-support/clients/toolchains';
import { deployWork } from '@grevy/test-support/clients/work-process';
import { delayedLineTo } from '@grevy/test-support/network/delayed-line';
import { startProgram } from '@grevy/test-support/processes/run-program';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';

const LEASE_MS = 3_600_000;
const PATIENTLY = { timeout: 20_000, interval: 20 };
const java = await javaDriver('8.5.25', true);

describe.each(['own', 'platform'])('a gateway with the %s HTTP/2', (http2) => {
  let server: Awaited<ReturnType<typeof startServer>>;
  let other: GrevyClient;
  let management: ManagementCalls;

  beforeAll(async () => {
    const quiet = (): void => undefined;
    server = await startServer({
      ...{ host: '127.0.0.1', port: 0, managementPort: 0, dataDirectory: undefined, recordsFile: undefined },
      gateway: { settings: { connections: { ...DEFAULT_SETTINGS.connections, http2 } } },
      logger: { trace: quiet, debug: quiet, info: quiet, warn: quiet, error: console.error },
    });
    other = new GrevyClient({ transport: inProcess(server) });
    management = new ManagementCalls(`127.0.0.1:${server.managementAddress.port}`);
  });
  afterAll(async () => {
    await other.close();
    await server.stop();
  });

  const streams = async () => JSON.stringify((await management.get('/actuator/jobstreams')).body);
  const confirmedPushes = () =>
    management.metric('zeebe_gateway_job_stream_push_total', { status: 'success' });

  const sent = async (method: string) =>
    (await management.metric('grpc_server_msg_sent_total', { grpc_method: method })) ?? 0;
  const unconfirmed = async () => (await sent('StreamActivatedJobs')) - (await confirmedPushes());

  /** Deploys a process with a job type of its own. */
  async function givenJobType() {
    const type = `work-${randomUUID()}`;
    await deployWork(other, type);
    const handled: string[] = [];
    const free: { readonly key: string; readonly retries: number }[] = [];
    let started = 0;
    const request = { type, worker: 'closing', timeout: LEASE_MS };
    return {
      type,
      request,
      handled,
      async start(count: number, bytes = 0) {
        for (let each = 0; each < count; each++, started++)
          await other.createProcessInstance({ bpmnProcessId: type, variables: { text: 'x'.repeat(bytes) } });
      },
      untilStreamed: () => expect.poll(streams, PATIENTLY).toContain(type),
      /** @param lost the number of jobs that a foreign client has received and dropped */
      async expectNoneLocked(lost = 0) {
        const locked = async () => {
          const poll = { ...request, worker: 'other', maxJobsToActivate: 1_000, requestTimeout: -1 };
          for await (const { jobs } of other.activateJobs(poll)) free.push(...jobs);
          return started - handled.length - free.length;
        };
        await expect.poll(locked, PATIENTLY).toBe(lost);
        expect(new Set([...handled, ...free.map(({ key }) => key)]).size).toBe(started - lost);
        expect(free.filter(({ retries }) => retries !== 3)).toEqual([]);
      },
    };
  }

  async function givenClient(transport: string, delayMs: number) {
    const line = await delayedLineTo(server.gatewayAddress.port, delayMs);
    const errors: unknown[] = [];
    const client = new GrevyClient({
      ...(transport === 'in-process'
        ? { transport: inProcess(server) }
        : { address: line.address, http2: transport }),
      onError: (error) => errors.push(error),
    });
    onTestFinished(async () => void (await client.close({ deadlineMs: 0 })));
    return { client, line, errors };
  }

  describe.each(http2 === 'own' ? ['own', 'platform', 'in-process'] : ['own'])(
    'and the %s client',
    (transport) => {
      /** A streaming worker whose handlers wait, so that most jobs are in the buffers of its stream. */
      async function givenBusyWorker(options = {}, bytes = 0) {
        const jobs = await givenJobType();
        const given = await givenClient(transport, 0);
        const released = new AbortController();
        const worker = given.client.openWorker({
          ...{ type: jobs.type, stream: true, timeoutMs: LEASE_MS, maxJobsActive: 4, autoComplete: true },
          onError: (error) => given.errors.push(error),
          async handler({ key }) {
            jobs.handled.push(key);
            if (!released.signal.aborted) await once(released.signal, 'abort');
          },
          ...options,
        });
        await jobs.untilStreamed();
        await jobs.start(60, bytes);
        await expect.poll(() => jobs.handled.length, PATIENTLY).toBe(4);
        return { ...jobs, ...given, worker, release: () => released.abort() };
      }

      it.each([0, 4_000])(
        'yields buffered jobs of %i bytes while the handlers of a closed worker run',
        async (bytes) => {
          const { client, errors, expectNoneLocked, release } = await givenBusyWorker({}, bytes);

          const closed = client.close();

          await expectNoneLocked();
          release();
          expect([await closed, errors]).toEqual([[], []]);
        },
      );

      it('yields them when the deadline of `close` has passed at once', async () => {
        const { client, expectNoneLocked } = await givenBusyWorker();

        expect(await client.close({ deadlineMs: 0 })).toHaveLength(4);

        await expectNoneLocked();
      });

      it("yields them when the worker's signal is aborted", async () => {
        const stopped = new AbortController();
        const { expectNoneLocked } = await givenBusyWorker({ signal: stopped.signal });

        stopped.abort();

        await expectNoneLocked();
      });

      it.each(['leaves the loop', 'aborts', 'closes the client'])(
        'yields the unread jobs of a caller that %s',
        async (way) => {
          const { request, handled, start, untilStreamed, expectNoneLocked } = await givenJobType();
          const { client, errors } = await givenClient(transport, 0);
          const stopped = new AbortController();
          const stream = client.streamActivatedJobs(request, { signal: stopped.signal });
          const first = stream.next();
          await untilStreamed();
          await start(20);
          handled.push((await first).value.key);

          if (way === 'leaves the loop') await stream.return();
          else if (way === 'aborts') stopped.abort();
          else await client.close();

          await expectNoneLocked();
          expect(errors).toEqual([]);
        },
      );

      it('passes on all jobs of a stream that reaches its deadline', async () => {
        const { request, handled, start, untilStreamed, expectNoneLocked } = await givenJobType();
        const { client } = await givenClient(transport, 100);
        const stream = client.streamActivatedJobs(request, { timeoutMs: 2_000 });
        const first = stream.next();
        await untilStreamed();
        await start(20);
        handled.push((await first).value.key);
        while ((await streams()).includes(request.type)) await start(1);

        const reading = (async () => {
          for await (const { key } of stream) handled.push(key);
        })();

        await expect(reading).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
        await expectNoneLocked();
      });

      if (transport === 'in-process') return;

      it('handles the buffered jobs of a connection that is lost', async () => {
        const before = { confirmed: await confirmedPushes(), unconfirmed: await unconfirmed() };
        const { type, line, handled, release, expectNoneLocked } = await givenBusyWorker();
        // The worker may have polled for up to four of the jobs.
        await expect.poll(confirmedPushes, PATIENTLY).toBeGreaterThanOrEqual(before.confirmed + 56);
        // The gateway yields a job whose receipt the lost connection has not confirmed, so that job could run twice.
        await expect.poll(unconfirmed, PATIENTLY).toBe(before.unconfirmed);

        line.cut();
        await expect.poll(streams, PATIENTLY).not.toContain(type);
        release();

        await expect.poll(() => handled.length, PATIENTLY).toBe(60);
        await expectNoneLocked();
      });

      it.each([
        ['poll', undefined],
        ['stream', undefined],
        ['poll', 0],
      ])('yields a job that is on its way to a %s, with the deadline %s', async (way, deadlineMs) => {
        const { type, handled, start, untilStreamed, expectNoneLocked } = await givenJobType();
        const { client, line } = await givenClient(transport, 250);
        const stream = way === 'stream';
        client.openWorker({
          type,
          stream,
          timeoutMs: LEASE_MS,
          handler: ({ key }) => void handled.push(key),
        });
        if (stream) await untilStreamed();
        await Promise.all([line.holds(type), start(1)]);

        await client.close({ deadlineMs });

        expect(handled).toEqual([]);
        await expectNoneLocked();
      });
    },
  );

  it.each([
    ['SIGTERM', []],
    ['its last job', ['--max-jobs-handle', '6']],
  ])('leaves no job locked when `grevy create worker` ends after %s', async (way, flags) => {
    const { type, handled, start, untilStreamed, expectNoneLocked } = await givenJobType();
    const args = [
      'create',
      'worker',
      type,
      '--handler',
      'sleep 0.4',
      '--stream-enabled',
      '--max-jobs-active',
      '8',
    ];
    const worker = startProgram('grevy', [...args, ...flags], {
      ZEEBE_ADDRESS: `grpc://127.0.0.1:${server.gatewayAddress.port}`,
    });
    onTestFinished(() => void worker.kill('SIGKILL'));
    const closed = once(worker, 'close');
    let log = '';
    worker.stderr.on('data', (text) => (log += text));
    await untilStreamed();
    await start(100);
    await expect.poll(() => log, PATIENTLY).toContain('Activated job');

    if (way === 'SIGTERM') worker.kill('SIGTERM');

    expect(await closed, log).toEqual([0, null]);
    handled.push(...Array.from(log.matchAll(/Handler completed job (\d+)/g), ([, key]) => key));
    await expectNoneLocked();
  });

  it('yields the waiting jobs of `grevy create worker` at a signal, and the running ones that the signal ends', async () => {
    const { type, start, expectNoneLocked } = await givenJobType();
    await start(6);
    const worker = startProgram(
      'grevy',
      ['create', 'worker', type, '--handler', 'sleep 600', '--concurrency', '2'],
      {
        ZEEBE_ADDRESS: `grpc://127.0.0.1:${server.gatewayAddress.port}`,
      },
    );
    const signalHandlers = (signal: string) => spawnSync('pkill', [`-${signal}`, '-P', String(worker.pid)]);
    onTestFinished(() => void (signalHandlers('KILL'), worker.kill('SIGKILL')));
    const closed = once(worker, 'close');
    let log = '';
    worker.stderr.on('data', (text) => (log += text));
    await expect.poll(() => log.match(/Activated job/g), PATIENTLY).toHaveLength(2);

    worker.kill('SIGINT');
    await expectNoneLocked(2);
    // A terminal sends Ctrl-C to the handlers too.
    signalHandlers('INT');

    expect(await closed, log).toEqual([0, null]);
    await expectNoneLocked();
  });

  it.skipIf(java === undefined)(
    'yields the jobs that it still holds when a Java application stops',
    async () => {
      const { type, start, untilStreamed, expectNoneLocked } = await givenJobType();
      const hanging = createServer(() => undefined);
      await once(hanging.listen(0, '127.0.0.1'), 'listening');
      onTestFinished(() => hanging.close().closeAllConnections());
      const application = await DriverProcess.start(java, `127.0.0.1:${server.gatewayAddress.port}`);
      onTestFinished(() => application.kill());
      const outcome = { call: `http://127.0.0.1:${hanging.address().port}` };
      await application.openWorker({
        type,
        name: 'java',
        outcome,
        stream: true,
        timeoutMs: LEASE_MS,
        maxJobsActive: 1,
      });
      await untilStreamed();
      // Each response to this worker's polls has one job.
      const received = async () => (await confirmedPushes()) + (await sent('ActivateJobs'));
      const before = { received: await received(), unconfirmed: await unconfirmed() };
      await start(60, 100_000);
      // The Java client sizes its receive window by timing, so it is not known how many jobs it takes in.
      const unconfirmedAfterMore = () => start(10, 100_000).then(unconfirmed);
      await expect.poll(unconfirmedAfterMore, PATIENTLY).toBeGreaterThan(before.unconfirmed);

      await application.close();

      await expectNoneLocked((await received()) - before.received);
    },
  );
});
