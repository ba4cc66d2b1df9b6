// A server that has started as a restored copy (ADR 76).
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ConfigurationFile } from '@grevy/broker';
import { SILENT } from '@grevy/gateway';
import { initialConfiguration } from '@grevy/scaling';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { expect, it, onTestFinished, vi } from 'vitest';
import { EngineBackend } from '../src/assembly/engine-backend.js';
import { optionsOfCopy } from '../src/copy/options-of-copy.js';
import { startServer } from '../src/index.js';
import { CopyProblem } from '../src/problems/copy-problem.js';

const DAY_MS = 86_400_000;
const SHAPE = { clusterSize: 1, partitionsCount: 1, replicationFactor: 1 };

it.each([
  [true, false],
  [false, true],
])('with isCopy %s, the export to PostgreSQL is opened: %s', async (isCopy, isOpened) => {
  const dataDirectory = directoryWith();
  const first = initialConfiguration('c', SHAPE);
  const file = await ConfigurationFile.open(dataDirectory, first);
  await file.write({ ...first, version: 2, restore: { id: 'a', isCopy } });
  const logger = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const postgresql = { url: 'postgresql://grevy@127.0.0.1:1/production' };
  const backend = new EngineBackend({ dataDirectory, readModel: {}, postgresql, logger });
  onTestFinished(() => backend.close());

  // The export is opened before the read model, and connects only after it.
  await expect(backend.start({}, () => Promise.reject(new Error('far enough')))).rejects.toThrow(
    'far enough',
  );

  expect(backend.postgresql !== undefined).toBe(isOpened);
});

it.each([
  ['a copy', { isCopy: true, restoredAt: 0 }, DAY_MS, 'grevy copy release'],
  ['a released copy that was not restarted', { isCopy: false, restoredAt: 0 }, DAY_MS, 'It is released'],
  ['a copy of 1.5.0, from its start', { isCopy: true }, DAY_MS + 1000, 'grevy copy release'],
])('lists %s after a day', (_, restore, dueMs, remedy) => {
  let nowMs = 1000;
  const problem = new CopyProblem({ current: { restore } }, { now: () => nowMs });
  nowMs = dueMs - 1;
  expect(problem.list()).toEqual([]);
  nowMs = dueMs;
  expect(problem.list()).toMatchObject([
    { reason: 'RESTORED_COPY', message: expect.stringContaining(remedy) },
  ]);
});

it('starts a copy without the parts that write to the systems of production', () => {
  const own = { dataDirectory: 'data', readModel: {}, port: 26500 };
  const ofProduction = {
    postgresql: { url: 'postgresql://grevy@127.0.0.1:1/production' },
    exporters: [{ id: 'audit' }],
    recordsFile: 'records.jsonl',
    notifications: {},
    backups: { directory: 'backups' },
  };

  expect(optionsOfCopy({ ...own, ...ofProduction })).toEqual(own);
});

it('acts as production only from the start after its release', { tags: 'long' }, async () => {
  const [dataDirectory, outside] = [directoryWith(), directoryWith()];
  const first = initialConfiguration('c', SHAPE);
  const options = {
    ...{ host: '127.0.0.1', port: 0, managementPort: 0, logger: SILENT, dataDirectory, readModel: {} },
    rest: { host: '127.0.0.1', port: 0, hostNames: [] },
    broker: { maxThreads: 0 },
    backups: { directory: join(outside, 'backups') },
    recordsFile: join(outside, 'records.jsonl'),
  };
  async function observeAndRelease() {
    const { managementAddress, restAddress, stop } = await startServer(options);
    try {
      const release = await fetch(`http://127.0.0.1:${restAddress.port}/v2/grevy/copy/release`, {
        method: 'POST',
      });
      const get = (path: string) => fetch(`http://127.0.0.1:${managementAddress.port}/actuator/${path}`);
      const metrics = await (await get('prometheus')).text();
      return {
        releaseStatus: release.status,
        backupsStatus: (await get('backups')).status,
        copyMetric: /^grevy_restored_copy\S* (\d)$/m.exec(metrics)[1],
        hasBackupMetrics: /^grevy_backup/m.test(metrics),
        hasRecordsFile: existsSync(options.recordsFile),
      };
    } finally {
      await stop();
    }
  }
  const file = await ConfigurationFile.open(dataDirectory, first);
  await file.write({ ...first, version: 2, restore: { id: 'a', isCopy: true } });

  expect([await observeAndRelease(), await observeAndRelease()]).toEqual([
    {
      releaseStatus: 204,
      backupsStatus: 400,
      copyMetric: '1',
      hasBackupMetrics: false,
      hasRecordsFile: false,
    },
    { releaseStatus: 409, backupsStatus: 200, copyMetric: '0', hasBackupMetrics: true, hasRecordsFile: true },
  ]);
});
