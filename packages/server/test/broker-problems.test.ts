// The problems that a broker finds in its own state.
import { VirtualRuntime } from '@grevy/runtime';
import { expect, test } from 'vitest';
import { BrokerProblems } from '../src/problems/broker-problems.js';

const HOUR_MS = 3_600_000;
const NOW_MS = Date.UTC(2030, 0, 1);

function brokerWith({ stalls = [], backups, expiresMs = Infinity, ...changes }) {
  const runtime = new VirtualRuntime({ startMs: NOW_MS });
  const exporter = { id: 'search', acknowledgedPosition: 9 };
  const exporting = { phase: 'EXPORTING', exporters: [exporter] };
  const status = { health: 'HEALTHY', confirmedPosition: 9, exporting, ...changes };
  const problems = new BrokerProblems({
    broker: { stalls, partitions: [{ partitionId: 1, status }] },
    nodeId: 0,
    backups: { status: backups },
    certificates: { list: async () => [{ port: 'rest', expiresMs }] },
    runtime,
  });
  const reasonsAfter = async (ms: number) => {
    runtime.advance(ms);
    return (await problems.list()).map(({ reason }) => reason).join();
  };
  return { status, exporter, reasonsAfter };
}

test.each([
  [{}, ''],
  [{ phase: 'PAUSED' }, 'NOT_PROCESSING'],
  [{ hold: 'IMPORT' }, 'NOT_PROCESSING'],
  [{ stalls: ['The thread of partition 1 does not respond'] }, 'NOT_PROCESSING'],
  [{ shedStarts: [{ forMs: 5_000 }] }, ''],
  [{ shedStarts: [{ forMs: 60_000 }] }, 'OVERLOADED'],
  [{ backups: { dueMs: NOW_MS - HOUR_MS } }, ''],
  [{ backups: { dueMs: NOW_MS - 3 * HOUR_MS } }, 'BACKUP_OVERDUE'],
  [{ backups: { dueMs: NOW_MS - 1, failures: 1 } }, 'BACKUP_OVERDUE'],
  [{ backups: { failures: 1 } }, ''],
  [{ expiresMs: NOW_MS + 200 * HOUR_MS }, ''],
  [{ expiresMs: NOW_MS + 100 * HOUR_MS }, 'CERTIFICATE_EXPIRING'],
])('%j gives "%s"', async (state, reasons) => {
  expect(await brokerWith(state).reasonsAfter(0)).toBe(reasons);
});

test('an exporter is stuck while it stays behind at one position, but not while it has nothing to do', async () => {
  const { status, exporter, reasonsAfter } = brokerWith({});
  expect(await reasonsAfter(HOUR_MS)).toBe('');
  status.confirmedPosition = 20;
  expect(await reasonsAfter(HOUR_MS / 10)).toBe('');
  expect(await reasonsAfter(HOUR_MS / 10)).toBe('EXPORTER_STUCK');
  exporter.acknowledgedPosition = 10;
  expect(await reasonsAfter(0)).toBe('');
});
