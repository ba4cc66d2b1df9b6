// The CPU time of the list of problems, without its cache, while many jobs wait for a worker, behind a pause, or in a backoff.
import assert from 'node:assert';
import { join } from 'node:path';
import { FULL_ACCESS, NO_KEY } from '@grevy/protocol';
import { openDatabase, Projection, READ_MODEL_FILE, startReadModel } from '@grevy/read-model';
import { SYSTEM_RUNTIME as runtime } from '@grevy/runtime';
import { listProblems } from '../../packages/server/dist/problems/list-problems.js';
import { BenchPartition, START_TIME } from '../engine/bench-partition.mjs';
import { cpuTimer } from '../harness/cpu-time.mjs';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { HEALTHY_SERVER } from './healthy-server.mjs';

const JOBS = sizeOf('WAITING', 100_000);
const PROCESSES = sizeOf('PROCESSES', 10);
const RUNS = 7;

const model = (id) => `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="bench"><process id="${id}" isExecutable="true">
  <startEvent id="start" /><sequenceFlow id="flow" sourceRef="start" targetRef="work" />
  <serviceTask id="work"><extensionElements><zeebe:taskDefinition type="work" /></extensionElements></serviceTask>
  </process></definitions>`;

const directory = temporaryDirectory();
const projection = new Projection(openDatabase(join(directory, READ_MODEL_FILE)), 1);
const partition = new BenchPartition();
let nowMs = START_TIME;
partition.encodes = false;
partition.onRecord = (record) => {
  projection.apply({ ...record, timestamp: nowMs });
  if (record.position % 10_000 === 0) projection.write();
};

async function medianCpuMs(kind, workers = []) {
  projection.write();
  // Collecting the garbage of the engine must not count towards the list.
  globalThis.gc();
  const history = await startReadModel({ directory, runtime });
  const sources = {
    ...HEALTHY_SERVER,
    readModel: {
      ask: (name, { isPeriodic: _isPeriodic, ...query }, access) =>
        history.readModel.ask(name, query, access),
      search: (...request) => history.readModel.search(...request),
      reached: (...request) => history.readModel.reached(...request),
    },
    clock: { now: () => nowMs + 60_000 },
    survey: { workers: async () => workers },
  };
  const times = [];
  while (times.length < RUNS) {
    const cpuMs = cpuTimer();
    const { totals, unchecked } = await listProblems(sources, FULL_ACCESS);
    times.push(cpuMs());
    assert.deepEqual(unchecked, []);
    assert.deepEqual(
      totals.filter(({ count }) => count > 0),
      [{ kind, problems: PROCESSES, count: JOBS }],
    );
  }
  await history.close();
  return Math.round(times.sort((one, other) => one - other)[RUNS >> 1]);
}

for (let index = 0; index < PROCESSES; index += 1) partition.deploy('model.bpmn', model(`p${index}`));
for (let index = 0; index < JOBS; index += 1, nowMs += Math.ceil(600_000 / JOBS))
  partition.create(`p${index % PROCESSES}`);
const withoutWorker = await medianCpuMs('unserved-jobs');
const stalled = await medianCpuMs('growing-backlogs', [
  { jobType: 'work', tenantIds: ['<default>'], isPolling: true },
]);

partition.send('JOB_POLICY', 'PAUSE', NO_KEY, { jobType: 'work' });
const paused = await medianCpuMs('growing-backlogs');

const failure = { retries: 2, retryBackoff: 3_600_000, errorMessage: 'Request failed with status code 503' };
for (const key of partition.jobs) partition.send('JOB', 'FAIL', key, failure);
const backingOff = await medianCpuMs('failing-jobs');

print({ jobs: JOBS, cpuMsPerList: { withoutWorker, stalled, paused, backingOff } });
