// Prometheus evaluates the query of docs/guides/job-policies.md on the metrics that a broker reports.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Registry } from '@prometheus-io/client';
import { expect, it, onTestFinished } from 'vitest';
import { readText } from '@grevy/test-support/repository/repository';
import { registerJobMetrics } from '../src/metrics/job-metrics.js';

const [, QUERY] = /```promql\n([^]*?)```/.exec(readText('docs/guides/job-policies.md'));

const promtool = (...args: string[]) =>
  spawnSync(process.env['GREVY_PROMTOOL'] ?? 'promtool', args, { encoding: 'utf8' });

/** One job of the type is active. `waiting` includes the jobs in a backoff. */
const jobsOf = (type: string, waiting: number, backingOff = 0) => ({
  type,
  waiting,
  activated: 1,
  backingOff,
  oldestWaitingDate: new Date(0).toISOString(),
});

/** @param types undefined while a partition is down */
async function seriesOf(types: readonly object[] | undefined) {
  const registry = new Registry();
  const ask = async (name: string) => {
    if (types === undefined) throw new Error('Partition 2 is down');
    return name === 'job-types' ? types : [];
  };
  registerJobMetrics(registry, { readModel: { ask }, isReporting: () => true, clock: { now: () => 0 } });
  const samples = (await registry.metrics()).matchAll(/^(grevy_\S+) (\S+)$/gm);
  return [...samples].map(([, series, values]) => ({ series, values }));
}

it.skipIf(promtool('--version').status !== 0).each([
  [
    'counts waiting and active jobs without those in a backoff',
    [jobsOf('charge', 9, 2), jobsOf('ship', 50)],
    [8],
  ],
  ['counts active jobs while none waits', [jobsOf('charge', 0)], [1]],
  ['is 0 if only another type has jobs', [jobsOf('ship', 50)], [0]],
  ['is 0 without any job', [], [0]],
  ['has no result while a partition is down', undefined, []],
])('the query for an autoscaler %s', async (_, types, results) => {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-autoscaler-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, 'case.json');
  const query = {
    expr: QUERY,
    eval_time: '0m',
    exp_samples: results.map((value) => ({ labels: '{}', value })),
  };
  writeFileSync(
    file,
    JSON.stringify({ tests: [{ input_series: await seriesOf(types), promql_expr_test: [query] }] }),
  );

  const { status, stdout, stderr } = promtool('test', 'rules', file);

  expect(status, stdout + stderr).toBe(0);
});
