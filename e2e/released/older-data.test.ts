// Data directories of released commits open whole. `data/<commit>.tar.gz` was written by the server of that commit: one order
// waits for its job, another one for its message. In that of 7e7f472 the commands name who has signed in.
// `format-2.tar.gz` is the directory of c44ac16 after a second partition was added to it. `references.tar.gz` is that
// directory after an instance with a long value was polled and canceled at feature level 5, whose log has the value once.
import { execFile } from 'node:child_process';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { GrevyClient } from '@grevy/client';
import { expect, it, onTestFinished } from 'vitest';
import { startServer } from '../../packages/grevy/dist/index.js';
import { recordsIn } from '@grevy/test-support/server/record-file';

const ARCHIVES = fileURLToPath(new URL('data/', import.meta.url));
const quiet = () => undefined;
const LOGGER = { trace: quiet, debug: quiet, info: quiet, warn: quiet, error: quiet };

const CASES = (await readdir(ARCHIVES)).flatMap((archive) => [
  { archive, part: 'log and checkpoint' },
  { archive, part: 'log alone' },
]);

async function startOn(archive: string, part: string) {
  const directory = await mkdtemp(join(tmpdir(), 'grevy-older-'));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  await promisify(execFile)('tar', ['-xzf', join(ARCHIVES, archive), '-C', directory]);
  if (part === 'log alone') await rm(join(directory, 'partitions/1/state'), { recursive: true });

  const recordsFile = join(directory, 'records.jsonl');
  const server = await startServer({
    host: '127.0.0.1',
    port: 0,
    managementPort: 0,
    dataDirectory: directory,
    recordsFile,
    logger: LOGGER,
  });
  onTestFinished(() => server.stop());
  return { server, recordsFile };
}

it.each(CASES)('opens $archive, $part, and every order goes on to its end', async ({ archive, part }) => {
  const { server, recordsFile } = await startOn(archive, part);
  const client = new GrevyClient({ address: `127.0.0.1:${server.gatewayAddress.port}`, environment: {} });
  onTestFinished(async () => void (await client.close({ deadlineMs: 0 })));

  const seen: unknown[] = [];
  client.openWorker({
    type: 'charge',
    autoComplete: true,
    handler: (job) => {
      seen.push(JSON.parse(String(job.variables)));
      return Promise.resolve({});
    },
  });
  for (const correlationKey of ['at the job', 'at the message']) {
    await client.publishMessage({ name: 'paid', correlationKey, timeToLive: 60_000 });
  }

  await expect
    .poll(async () =>
      (await recordsIn(recordsFile))
        .filter(
          ({ intent, value }) => intent === 'ELEMENT_COMPLETED' && value['bpmnElementType'] === 'PROCESS',
        )
        .map(({ key }) => String(key))
        .toSorted(),
    )
    .toEqual(['2251799813685251', '2251799813685259']);
  expect(seen).toEqual([{ orderId: 'at the job', note: 'ü€😀' }]);
});

it('exports the value that a stored log has once with every record that refers to it', async () => {
  const { recordsFile } = await startOn('references.tar.gz', 'log alone');
  const address = 'a long value, also with ü and €. '.repeat(50);

  const recordsWithValue = async () =>
    (await recordsIn(recordsFile))
      .filter(({ value }) => JSON.stringify(value).includes(address))
      .map(({ valueType, intent }) => `${valueType} ${intent}`);

  await expect
    .poll(recordsWithValue)
    .toEqual([
      'PROCESS_INSTANCE_CREATION CREATE',
      'VARIABLE CREATED',
      'PROCESS_INSTANCE_CREATION CREATED',
      'JOB_BATCH ACTIVATED',
    ]);
});
