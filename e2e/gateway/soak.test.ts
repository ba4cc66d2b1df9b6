/**
 * Hours of use, in a few seconds or for as long as GREVY_SOAK_MINUTES says (`npm run soak`): small and large calls, workers,
 * clients that read slowly or not at all, and connections that open and end in every way. No call fails, and the server's
 * memory and connections do not grow.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect as connectHttp2, type ClientHttp2Stream } from 'node:http2';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { GrevyClient } from '@grevy/client';
import { afterEach, expect, it } from 'vitest';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { type RunningServer, startWithoutHistory } from '@grevy/test-support/server/running-server';

const SECONDS = 60 * Number(process.env['GREVY_SOAK_MINUTES'] ?? 0.1);
const LANES = 20;
/** Between the calls of a lane. Longer ones leave room for other work on the machine. */
const PAUSE_MS = Number(process.env['GREVY_SOAK_PAUSE_MS'] ?? 20);
/** For one instance: the machine may have much else to do. */
const PATIENCE_MS = 100_000;
/**
 * Of what is reachable, after the first tenth of the time: in a run of seconds that is a server that has just begun to work.
 * What Node keeps beyond that differs from run to run.
 */
const GROWTH_BYTES = (SECONDS < 600 ? 128 : 32) * 1024 * 1024;
const LARGE = 'x'.repeat(1_500_000);
const ROUGH_CLIENTS = join(import.meta.dirname, './rough-clients.mjs');

const run = promisify(execFile);

const REPORTS_USAGE = { NODE_OPTIONS: `--import=${new URL('report-usage.mjs', import.meta.url)}` };

interface ServerUsage {
  /** After a garbage collection. */
  readonly heapBytes: number;
  readonly rssBytes: number;
  readonly sockets: number;
}

async function usageOf({ process, output }: RunningServer): Promise<ServerUsage> {
  const printed = output().length;
  const report = () => /^usage (.*)\n/m.exec(output().slice(printed))?.[1];
  process.kill('SIGUSR2');
  await expect.poll(report).toBeDefined();
  return JSON.parse(report());
}

let server: RunningServer | undefined;
const directory = mkdtempSync(join(tmpdir(), 'grevy-soak-'));
afterEach(async () => {
  await server?.stop();
  rmSync(directory, { recursive: true, force: true });
});

it(
  `a server serves all kinds of clients for ${SECONDS} s`,
  async () => {
    const started = (server = await startWithoutHistory({ dataDirectory: directory }, REPORTS_USAGE));
    const end = performance.now() + SECONDS * 1_000;
    const isOver = (): boolean => performance.now() >= end;
    const client = new GrevyClient({ address: started.address, environment: {} });
    const resources = ['small', 'large'].map((id) => ({
      name: `${id}.bpmn`,
      content: Buffer.from(chargeProcess(id)),
    }));
    await client.deployResource({ resources });
    const workers = ['small', 'large'].flatMap((type) =>
      [true, false].map((stream) =>
        client.openWorker({ type, stream, autoComplete: true, handler: () => Promise.resolve() }),
      ),
    );
    const counts = { small: 0, large: 0, slow: 0, rough: 0 };

    const resultOf = async (bpmnProcessId: string, variables: object): Promise<string> => {
      const request = { bpmnProcessId, variables, requestTimeout: PATIENCE_MS };
      return (await client.createProcessInstanceWithResult(request)).variables;
    };
    const small = async (): Promise<void> => {
      for (; !isOver(); counts.small += 1) {
        await resultOf('small', { n: counts.small });
        await delay(PAUSE_MS);
      }
    };
    const large = async (): Promise<void> => {
      for (; !isOver(); counts.large += 1) {
        const variables = { large: LARGE };
        const result = await resultOf('large', variables);
        expect(result === JSON.stringify(variables), 'all of it comes back').toBe(true);
        await delay(10 * PAUSE_MS);
      }
    };
    const slow = async (): Promise<void> => {
      for (; !isOver(); counts.slow += 1) await readSlowly(started.address);
    };
    const rough = async (): Promise<void> => {
      while (!isOver()) {
        const { stdout } = await run(process.execPath, [ROUGH_CLIENTS, String(started.port), '1', '30']);
        counts.rough += Number(stdout);
        await delay(50 * PAUSE_MS);
      }
    };
    const watched = watch(started, end, counts);
    await Promise.all([...Array.from({ length: LANES }, small), large(), slow(), rough()]);

    const { settled, last } = await watched;
    expect(Math.min(...Object.values(counts))).toBeGreaterThan(0);
    expect(last.heapBytes - settled.heapBytes).toBeLessThan(GROWTH_BYTES);
    await Promise.all(workers.map((worker) => worker.close()));
    await client.close();
    await expect.poll(async () => (await usageOf(started)).sockets).toBe(0);
  },
  (SECONDS + 120) * 1_000,
);

/** What the server uses, a tenth into the time and at its end; each minute is told. */
async function watch(
  of: RunningServer,
  end: number,
  counts: object,
): Promise<{ readonly settled: ServerUsage; readonly last: ServerUsage }> {
  await delay((end - performance.now()) / 10);
  const settled = await usageOf(of);
  let last = settled;
  while (performance.now() < end) {
    await delay(Math.min(60_000, end - performance.now()));
    last = await usageOf(of);
    const megabytes = (bytes: number): number => Math.round(bytes / 1_000_000);
    const { heapBytes, rssBytes, sockets } = last;
    console.log(
      new Date().toISOString(),
      JSON.stringify({ ...counts, heapMb: megabytes(heapBytes), rssMb: megabytes(rssBytes), sockets }),
    );
  }
  return { settled, last };
}

/** Asks for the topology often, with next to no window, and reads a part of the answers after a while. */
async function readSlowly(address: string): Promise<void> {
  const session = connectHttp2(`http://${address}`, { settings: { initialWindowSize: 10 } });
  session.on('error', () => undefined);
  const streams = Array.from({ length: 50 }, (): ClientHttp2Stream => {
    const stream = session.request({
      ':method': 'POST',
      ':path': '/gateway_protocol.Gateway/Topology',
      'content-type': 'application/grpc',
      te: 'trailers',
    });
    stream.on('error', () => undefined).pause();
    stream.end(Buffer.alloc(5));
    return stream;
  });
  await delay(500);
  await Promise.all(
    streams.slice(0, 25).map((stream) => new Promise((resolve) => stream.on('close', resolve).resume())),
  );
  session.destroy();
}
