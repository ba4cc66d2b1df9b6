// The table of all benchmarks. `quick` has the environment variables that make one small, `flags` are those of its Node.js, and
// `needs` names a tool. Only the release tier tests a benchmark with `isSlow`.
import { fileURLToPath } from 'node:url';

const SIDE_BY_SIDE = { SCALE: 0.02, ROUNDS: 1, STARTS: 1, IDLE_SECONDS: 0, BROKERS: 1, AWAIT_SCRUBS: false };

export const BENCHMARKS = {
  engine: { file: 'engine/engine-alone.mjs', quick: { INSTANCES: 100 } },
  dimensions: { file: 'engine/dimensions.mjs', quick: { SIZE: 10 }, isSlow: true },
  'long-lists': {
    file: 'engine/long-lists.mjs',
    flags: ['--single-threaded-gc'],
    quick: { ITEMS: 50, ROUNDS: 1 },
  },
  'job-policies': { file: 'engine/job-policies.mjs', quick: { WAITING: 200, CALLS: 10 } },
  feel: { file: 'feel/expressions.mjs', quick: { CALLS: 1_000 } },
  'feel-budget': {
    file: 'feel/budget.mjs',
    flags: ['--single-threaded', '--expose-gc', '--max-old-space-size=512'],
    quick: { BUDGET_MS: 1 },
  },
  'feel-lists': { file: 'feel/lists.mjs', quick: { ROWS: 20, ROUNDS: 1, PRODUCTS: 'grevy' } },
  dmn: { file: 'dmn/decision-table.mjs', quick: { CALLS: 20 } },
  'unit-tests': { file: 'testing/unit-tests.mjs', quick: { TESTS: 3 } },
  'save-to-deploy': { file: 'testing/save-to-deploy.mjs', quick: { SAVES: 1 } },
  projects: {
    file: 'testing/projects.mjs',
    quick: { TESTED_MODELS: 2, SAVED_MODELS: 2, CHECKED_MODELS: 2, TESTS: 1, SAVES: 1, PRODUCTS: 'grevy' },
    isSlow: true,
  },
  calls: { file: 'gateway/calls.mjs', quick: { CALLS: 100, ROUNDS: 1 } },
  gateway: { file: 'gateway/long-polls.mjs', quick: { POLLS: 50 } },
  members: {
    file: 'gateway/members.mjs',
    quick: { USERS: 20, CHANGES: 20, ROUNDS: 1, PRODUCTS: 'grevy' },
    isSlow: true,
  },
  questions: { file: 'read-model/questions.mjs', quick: { INSTANCES: 1_000, ROUNDS: 1 } },
  'next-step': {
    file: 'read-model/next-step.mjs',
    quick: { WAITS: 20, STEPS: 2, INSTANCES: 100 },
    isSlow: true,
  },
  cases: {
    file: 'read-model/cases.mjs',
    quick: { FEW: 2, MANY: 4, CASES: 2, STEPS: 1, BROKERS: 1 },
    isSlow: true,
  },
  watchers: {
    file: 'read-model/watchers.mjs',
    quick: { WATCHERS: 4, CHANGES: 2, PERIOD_MS: 100 },
    isSlow: true,
  },
  'history-export': { file: 'read-model/export.mjs', quick: { INSTANCES: 400 }, isSlow: true },
  retention: { file: 'read-model/retention.mjs', quick: { INSTANCES: 200 } },
  'disk-requests': {
    file: 'read-model/disk-requests.mjs',
    quick: { GIGABYTES: 0.01, ORDERS: 20, ONLY: 'manyBlocks' },
    isSlow: true,
  },
  sweep: { file: 'read-model/sweep.mjs', quick: { INSTANCES: 200 } },
  postgresql: {
    file: 'postgresql/export.mjs',
    quick: { SCALE: 0.02, ROUNDS: 1, MODELS: 'one-task' },
    needs: 'postgresql',
    isSlow: true,
  },
  'postgresql-views': {
    file: 'postgresql/views.mjs',
    quick: { INSTANCES: 500, ROUNDS: 1 },
    needs: 'postgresql',
    isSlow: true,
  },
  connectors: { file: 'connectors/rest-calls.mjs', quick: { CALLS: 20 }, isSlow: true },
  'large-state': { file: 'state/large-state.mjs', quick: { WAITING: 200, STARTS: 1 }, isSlow: true },
  'large-data': { file: 'state/large-data.mjs', quick: { DATA_MB: 10, ONLY: 'replacedDisk' }, isSlow: true },
  'continuous-backups': {
    file: 'state/continuous-backups.mjs',
    quick: { INSTANCES: 100, LOAD_SECONDS: 1, IDLE_SECONDS: 1, ROUNDS: 1 },
    needs: 'minio',
    isSlow: true,
  },
  'large-variables': { file: 'state/large-variables.mjs', quick: { INSTANCES: 10 } },
  growth: {
    file: 'growth/growth.mjs',
    quick: { INSTANCES: 100, ROUNDS: 1, STARTS: 1, PARTITIONS: 2, GATEWAYS: 2 },
    isSlow: true,
  },
  import: { file: 'import/move.mjs', quick: { WAITING: 50 }, isSlow: true },
  neighbour: { file: 'neighbour/neighbour.mjs', quick: { ONLY: 'items|dots', ITEMS: 100 }, isSlow: true },
  bulk: {
    file: 'bulk/bulk.mjs',
    quick: { ONLY: 'server', INSTANCES: 10_000, PHASE_SECONDS: 0.5, RETENTION_SECONDS: 1 },
    isSlow: true,
  },
  'bulk-commands': {
    file: 'bulk/commands.mjs',
    quick: { INCIDENTS: 10, LISTED: 5, ITEMS: 10, PRODUCTS: 'grevy' },
    isSlow: true,
  },
  repairs: { file: 'bulk/repairs.mjs', quick: { ITEMS: 2 }, isSlow: true },
  overload: {
    file: 'side-by-side/overload.mjs',
    quick: {
      BROKERS: 1,
      SYNC_MS: 0,
      WORKERS: 'polling',
      FACTORS: 3,
      BILLS: 2,
      HANDLERS: 2,
      PHASE_SECONDS: 1,
    },
    isSlow: true,
  },
  erasure: {
    file: 'erasure/cost.mjs',
    quick: { INSTANCES: 50, ROUNDS: 1, IDLE_SECONDS: 1 },
    isSlow: true,
  },
  'idle-cluster': {
    file: 'housekeeping/idle-cluster.mjs',
    quick: { PRODUCTS: 'grevy', LOG_MB: 1, SETTLE_SECONDS: 1, IDLE_SECONDS: 1, AWAIT_SCRUBS: false },
    needs: 'micromamba',
    isSlow: true,
  },
  'housekeeping-under-load': {
    file: 'housekeeping/under-load.mjs',
    quick: { PRODUCTS: 'grevy', LOG_MB: 1, DOCUMENTS: 10, IN_FLIGHT: 4 },
    needs: 'micromamba',
    isSlow: true,
  },
  expiry: {
    file: 'housekeeping/expiry.mjs',
    quick: { PRODUCTS: 'grevy', ORDERS: 300, BEFORE_SECONDS: 1 },
    needs: 'micromamba',
    isSlow: true,
  },
  'ordinary-rate': {
    file: 'cluster/ordinary-rate.mjs',
    quick: { PRODUCTS: 'grevy', RATES: '3+monitor', SECONDS_PER_RATE: 1, WARM_UP_INSTANCES: 2 },
    needs: 'micromamba',
    isSlow: true,
  },
  'rules-reload': {
    file: 'cluster/rules-reload.mjs',
    quick: { RELOADS: 1, WINDOW_SECONDS: 1, RATE: 5 },
    needs: 'nats-server',
    isSlow: true,
  },
  stream: { file: 'cluster/stream.mjs', quick: { APPENDS: 20 }, needs: 'nats-server', isSlow: true },
  failover: { file: 'cluster/failover.mjs', quick: { ROUNDS: 1 }, needs: 'nats-server', isSlow: true },
  'lost-machine': {
    file: 'cluster/lost-machine.mjs',
    quick: { LOSSES: 1 },
    needs: 'nats-server',
    isSlow: true,
  },
  'partition-threads': {
    file: 'cluster/partition-threads.mjs',
    quick: { INSTANCES: 20 },
    needs: 'nats-server',
    isSlow: true,
  },
  'side-by-side': {
    file: 'side-by-side/side-by-side.mjs',
    quick: { ...SIDE_BY_SIDE, PRODUCTS: 'grevy', MODELS: 'realistic' },
    needs: 'micromamba',
    isSlow: true,
  },
  'cluster-pace': {
    file: 'side-by-side/cluster-pace.mjs',
    quick: {
      SCALE: 0.02,
      PACED_SECONDS: 2,
      PRODUCTS: 'grevy',
      CLUSTER_TRANSPORTS: 'grpc-polls',
      NEW_CLUSTER_PARTITIONS: 3,
      IDLE_SECONDS: 0,
    },
    needs: 'micromamba',
    isSlow: true,
  },
  company: {
    file: 'company/company.mjs',
    quick: { CASES: 20, GROWTH: 1, ROUNDS: 1, IDLE_SECONDS: 1, AWAIT_SCRUBS: false },
    isSlow: true,
  },
  'long-history': {
    file: 'company/long-history.mjs',
    quick: { GIGABYTES: 0.02, YEARS: 0.02 },
    isSlow: true,
  },
  'last-release': {
    file: 'side-by-side/last-release.mjs',
    quick: SIDE_BY_SIDE,
    needs: 'micromamba',
    isSlow: true,
  },
};

/** The arguments and the environment of a benchmark's Node.js. The caller's variables take precedence over the quick sizes. */
export function commandOf(name, isQuick) {
  const { file, flags = [], quick } = BENCHMARKS[name];
  return {
    args: [...flags, fileURLToPath(new URL(`../${file}`, import.meta.url))],
    env: { ...(isQuick && quick), ...process.env, BENCH_NAME: name },
  };
}
