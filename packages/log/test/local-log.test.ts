import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LocalLog } from '@grevy/test-support/log/local-log.mjs';
import { expect, test } from 'vitest';
import { VolatileLog } from '../src/volatile-log.js';
import { describeLocalLog, payload } from './conformance/local-log.js';

function localLog(segmentBytes?: number) {
  return () => {
    let directory = '';
    const open = () =>
      LocalLog.open({ directory, partitionId: 1, ...(segmentBytes === undefined ? {} : { segmentBytes }) });
    return {
      async create() {
        directory = await mkdtemp(join(tmpdir(), 'grevy-log-'));
        return open();
      },
      reopen: open,
      destroy: () => rm(directory, { recursive: true }),
    };
  };
}

describeLocalLog('LocalLog', localLog());
describeLocalLog('LocalLog with small segments', localLog(4096));

test('given a log in memory that is full, then it stops, unless it is trimmed in time', async () => {
  const log = new VolatileLog({ partitionId: 1, maxBytes: 10 });
  const { writer } = await log.lead(log.end);
  const append = (text: string) =>
    writer.append({ firstPosition: log.end.position + 1, recordCount: 1, payload: payload(text) });
  for (let round = 0; round < 5; round++) {
    await append('12345');
    await append('67890');
    await log.compactBefore(log.end.position + 1);
  }
  await append('12345');
  await expect(append('678901')).rejects.toMatchObject({ code: 'DISK_FULL' });
  await expect(append('6')).rejects.toMatchObject({ code: 'DISK_FULL' });
  expect([log.firstPosition, log.end.position]).toEqual([11, 11]);
});
