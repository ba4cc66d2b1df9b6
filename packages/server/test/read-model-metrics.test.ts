import { Registry } from '@prometheus-io/client';
import { expect, test } from 'vitest';
import { registerReadModelMetrics } from '../src/metrics/read-model-metrics.js';

const START_MS = 1_800_000_000_000;

/** Returns a scrape at that second after the start, with the positions of the log and of the read model. */
function lagMetric() {
  const registry = new Registry();
  const status = { confirmedPosition: 0 };
  let nowMs = START_MS;
  let progress;
  const broker = { metrics: { registry }, partitions: [{ partitionId: 1, status }] };
  registerReadModelMetrics(broker, { progress: async () => [progress] }, () => nowMs);
  return async (second, confirmedPosition, position, recordTimeMs) => {
    nowMs = START_MS + second * 1_000;
    status.confirmedPosition = confirmedPosition;
    progress = { partitionId: 1, position, recordTimeMs };
    return (await registry.getSingleMetric('grevy_read_model_lag_seconds').get()).values[0].value;
  };
}

test('a read model without any record is behind since the first scrape, not since 1970', async () => {
  const lagAt = lagMetric();
  expect([await lagAt(0, 5, 0, 0), await lagAt(15, 5, 0, 0)]).toEqual([0, 15]);
});

test('the time in which a partition was idle is not lag', async () => {
  const lagAt = lagMetric();
  expect([await lagAt(3_600, 5, 5, START_MS), await lagAt(3_615, 9, 5, START_MS)]).toEqual([0, 15]);
});

test('a read model that works off a backlog is as far behind as its newest record', async () => {
  const lagAt = lagMetric();
  expect([await lagAt(600, 90, 5, START_MS), await lagAt(615, 90, 50, START_MS + 500_000)]).toEqual([
    600, 115,
  ]);
});
