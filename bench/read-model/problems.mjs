// The CPU time of the list of problems, without its cache, while many jobs wait for a worker, behind a pause, or in a backoff.
// Each instance also has a token that rightly waits at a join. With COMPARE=1, the latest release reads the same file.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { NO_KEY } from '@grevy/protocol';
import { openDatabase, Projection, READ_MODEL_FILE } from '@grevy/read-model';
import { BenchPartition, START_TIME } from '../engine/bench-partition.mjs';
import { print } from '../harness/result.mjs';
import { selected, sizeOf } from '../harness/settings.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { buildReleased, LATEST_RELEASE } from '../side-by-side/released.mjs';
import { medianListCpuMs } from './list-time.mjs';

const JOBS = sizeOf('WAITING', 100_000);
const PROCESSES = sizeOf('PROCESSES', 10);
const released = process.env.COMPARE && pathToFileURL(`${buildReleased(LATEST_RELEASE)}/`);
const WORKERS = [{ jobType: 'work', tenantIds: ['<default>'], isPolling: true }];

const model = (id) => `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="bench"><process id="${id}" isExecutable="true">
  <startEvent id="start" /><sequenceFlow id="flow" sourceRef="start" targetRef="fork" />
  <parallelGateway id="fork" /><parallelGateway id="join" /><sequenceFlow id="direct" sourceRef="fork" targetRef="join" />
  <sequenceFlow id="branch" sourceRef="fork" targetRef="work" /><sequenceFlow id="done" sourceRef="work" targetRef="join" />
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

async function medianCpuMs(kind, workers = [], atMs = nowMs + 60_000) {
  projection.write();
  const totals = kind === undefined ? [] : [{ kind, problems: PROCESSES, count: JOBS }];
  const list = { directory, nowMs: atMs, workers, totals };
  return {
    current: await medianListCpuMs(list),
    released: released && (await medianListCpuMs({ ...list, root: released })),
  };
}

for (let index = 0; index < PROCESSES; index += 1) partition.deploy('model.bpmn', model(`p${index}`));
for (let index = 0; index < JOBS; index += 1, nowMs += Math.ceil(600_000 / JOBS))
  partition.create(`p${index % PROCESSES}`);

const failure = { retries: 2, retryBackoff: 3_600_000, errorMessage: 'Request failed with status code 503' };
const CASES = {
  healthy: () => medianCpuMs(undefined, WORKERS, START_TIME),
  withoutWorker: () => medianCpuMs('unserved-jobs'),
  stalled: () => medianCpuMs('growing-backlogs', WORKERS),
  paused() {
    partition.send('JOB_POLICY', 'PAUSE', NO_KEY, { jobType: 'work' });
    return medianCpuMs('growing-backlogs');
  },
  backingOff() {
    for (const key of partition.jobs) partition.send('JOB', 'FAIL', key, failure);
    return medianCpuMs('failing-jobs');
  },
};

const cpuMsPerList = {};
for (const [name, measure] of selected(Object.entries(CASES))) cpuMsPerList[name] = await measure();
print({ jobs: JOBS, cpuMsPerList });
