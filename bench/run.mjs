// Runs the benchmarks one after the other; each prints one JSON object. Arguments name some of them:
// `npm run bench -- engine throughput`. BENCH_QUICK=1 makes all of them small.
import { spawnSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const here = dirname(fileURLToPath(import.meta.url));
const BENCHMARKS = {
  engine: 'engine/engine-alone.mjs',
  elements: 'engine/elements.mjs',
  'multi-instance': 'engine/multi-instance.mjs',
  dimensions: 'engine/dimensions.mjs',
  'job-policies': 'engine/job-policies.mjs',
  'job-priorities': 'engine/job-priorities.mjs',
  'server-dimensions': 'end-to-end/server-dimensions.mjs',
  codec: 'protocol/record-codec.mjs',
  tables: 'state/tables.mjs',
  'large-state': 'state/large-state.mjs',
  log: 'log/append.mjs',
  feel: 'feel/expressions.mjs',
  dmn: 'dmn/decision-table.mjs',
  exporting: 'exporting/export.mjs',
  'processing-while-exporting': 'exporting/processing.mjs',
  postgresql: 'exporting/postgresql.mjs',
  gateway: 'gateway/gateway.mjs',
  calls: 'client/calls.mjs',
  connectors: 'connectors/rest-calls.mjs',
  questions: 'read-model/questions.mjs',
  'read-model': 'read-model/cost.mjs',
  inbox: 'read-model/inbox.mjs',
  'history-export': 'read-model/export.mjs',
  'postgresql-views': 'postgresql/views.mjs',
  retention: 'read-model/retention.mjs',
  sweep: 'read-model/sweep.mjs',
  erasure: 'erasure/cost.mjs',
  'unit-tests': 'testing/unit-tests.mjs',
  'side-by-side': 'side-by-side/side-by-side.mjs',
  'last-release': 'side-by-side/last-release.mjs',
  'other-engines': 'side-by-side/other-engines.mjs',
  'many-tasks': 'side-by-side/many-tasks.mjs',
  growth: 'growth/growth.mjs',
  stream: 'growth/stream.mjs',
  throughput: 'end-to-end/throughput.mjs',
  'in-process': 'end-to-end/in-process.mjs',
  latency: 'end-to-end/latency.mjs',
  waiting: 'end-to-end/many-waiting.mjs',
  recovery: 'end-to-end/recovery.mjs',
  import: 'import/move.mjs',
  neighbour: 'neighbour/neighbour.mjs',
  fairness: 'end-to-end/fairness.mjs',
  monitor: 'monitor/monitor.mjs',
  cluster: 'cluster/cluster.mjs',
  'open-monitors': 'monitor/open-monitors.mjs',
  'monitor-pages': 'monitor/pages.mjs',
};
const QUICK = {
  INSTANCES: '2000',
  CALLS: '2000',
  WAITING: '5000',
  MEGABYTES: '32',
  ITEMS: '2000',
  TIMERS: '5000',
  MESSAGES: '5000',
  ROUNDS: '1',
  WORK_SECONDS: '1',
  SCALE: '0.1',
};

const selected = process.argv.slice(2);
let failed = 0;
for (const [name, file] of Object.entries(BENCHMARKS)) {
  if (selected.length > 0 && !selected.includes(name)) continue;
  const env = { ...process.env, ...(process.env.BENCH_QUICK === '1' ? QUICK : {}) };
  const { status } = spawnSync(process.execPath, [join(here, file)], { stdio: 'inherit', env });
  if (status !== 0) failed += 1;
}
process.exit(failed === 0 ? 0 : 1);
