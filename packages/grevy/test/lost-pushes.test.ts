// Jobs that were pushed to a worker and never reached it: others have them at once, however long the lease is.
import { GrevyClient, type ActivatedJob } from '@grevy/client';
import { startServer, type Server } from '@grevy/server';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { SilentLine } from '@grevy/test-support/network/silent-line';
import { deployWork, startWork } from '@grevy/test-support/clients/work-process';

const HOUR_MS = 3_600_000;
const quiet = (): void => undefined;
const logger = { trace: quiet, debug: quiet, info: quiet, warn: quiet, error: quiet };

let server: Server;
let client: GrevyClient;
let line: SilentLine;
let distant: GrevyClient;

beforeEach(async () => {
  const memory = { dataDirectory: undefined, recordsFile: undefined };
  server = await startServer({ host: '127.0.0.1', port: 0, managementPort: 0, ...memory, logger });
  const address = `127.0.0.1:${server.gatewayAddress.port}`;
  client = new GrevyClient({ environment: {}, address });
  line = await SilentLine.to(address);
  distant = new GrevyClient({ environment: {}, address: line.address, onError: quiet });
  await deployWork(client, 'work');
});
afterEach(async () => {
  line.close();
  await distant.close();
  await client.close();
  await server.stop();
});

it('a worker that polls gets the job that was on its way when a connection broke', async () => {
  const stream = distant.streamActivatedJobs({ type: 'work', worker: 'distant', timeout: HOUR_MS });
  const first = stream.next();
  let received: ActivatedJob | undefined;
  void first.then(({ value }) => (received = value ?? undefined));
  // A stream brings the jobs that come after it was registered.
  while (received === undefined) await startWork(client, 'work', 1);

  line.goSilent();
  const [onItsWay] = await startWork(client, 'work', 1);
  const request = { type: 'work', worker: 'near', timeout: HOUR_MS, maxJobsToActivate: 100 };
  const nearJobs = async (): Promise<string[]> => {
    const keys: string[] = [];
    for await (const { jobs } of client.activateJobs({ ...request, requestTimeout: -1 })) {
      keys.push(...jobs.map(({ processInstanceKey }) => processInstanceKey));
    }
    return keys;
  };
  expect(await nearJobs()).not.toContain(onItsWay);

  const lost = stream.next().catch(quiet);
  line.close();
  const found: string[] = [];
  while (!found.includes(onItsWay ?? '')) found.push(...(await nearJobs()));
  await lost;

  expect(found).not.toContain(received.processInstanceKey);
});
