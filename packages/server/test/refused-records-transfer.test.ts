import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { VirtualRuntime } from '@grevy/runtime';
import { initialConfiguration, KnownConfiguration, newPartition } from '@grevy/scaling';
import { expect, onTestFinished, test, vi } from 'vitest';
import { BrokerRefusedRecords } from '../src/exporters/broker-refused-records.js';
import { RefusedRecordsTransfer } from '../src/exporters/refused-records-transfer.js';

test('given refused records of a replica that leaves, then they move to a broker that stays, once that is reachable', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'grevy-transfer-'));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  let isReachable = false;
  const send = (brokerId: number, step) =>
    isReachable ? brokers[brokerId].carryOut(step) : Promise.reject(new Error('It is down.'));
  const brokers = [0, 1].map(
    (brokerId) =>
      new BrokerRefusedRecords({
        brokerId,
        partitions: () => [],
        partitionIds: () => [1],
        exporterIds: ['search'],
        directoryOf: () => join(directory, String(brokerId)),
        send,
      }),
  );
  const lines = '{"position":1}\n{"position":2}\n';
  await mkdir(join(directory, '0/refused-records'), { recursive: true });
  await writeFile(join(directory, '0/refused-records/search.jsonl'), lines);
  const first = initialConfiguration('test', { clusterSize: 2, partitionsCount: 1, replicationFactor: 1 });
  const configuration = new KnownConfiguration(first);
  const runtime = new VirtualRuntime();
  const logger = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const transfer = new RefusedRecordsTransfer({
    brokerId: 0,
    own: brokers[0],
    send,
    configuration,
    runtime,
    logger,
  });

  configuration.update({ ...first, version: 2, partitions: [newPartition(1, [1], 'ACTIVE')] });
  await vi.waitFor(() => expect(logger.warn).toHaveBeenCalledTimes(2), 20_000);
  expect(await brokers[0].list()).toMatchObject([{ records: 2 }]);
  isReachable = true;
  runtime.runNext();
  await transfer.close();

  expect(await brokers[0].list()).toEqual([]);
  const [adopted] = await brokers[1].list();
  expect(adopted).toMatchObject({ brokerId: 1, partitionId: 1, records: 2 });
  expect(await readFile(`${adopted.path}.retrying`, 'utf8')).toBe(lines);
});
