// What a poll costs behind few and behind many waiting jobs: without priorities, with them, and behind leased jobs that it must skip.
// A factor near 1 says that the number of waiting jobs does not matter.
import { NO_KEY } from '@grevy/protocol';
import { machine, print } from '../machine.mjs';
import { BenchPartition } from './bench-partition.mjs';

const SIZES = [100, Number(process.env.WAITING ?? 100_000)];
const POLLS = Number(process.env.CALLS ?? 2_000);
const JOBS_PER_POLL = 10;
const REPETITIONS = 3;

const model = (extension) => `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="bench"><process id="p" isExecutable="true">
  <startEvent id="start" /><sequenceFlow id="flow" sourceRef="start" targetRef="work" />
  <serviceTask id="work"><extensionElements><zeebe:taskDefinition type="work" />${extension}</extensionElements></serviceTask>
  </process></definitions>`;

function create(partition, count) {
  for (let index = 0; index < count; index += 1)
    partition.create('p', `{"urgency":${(index * 7919) % 1000}}`);
}

/** Takes jobs, and gives them back, so that as many wait as before. */
function pollAndFail(partition, maxJobsToActivate, withLease) {
  let batch;
  partition.onRecord = (record) => (batch = record.value);
  partition.send('JOB_BATCH', 'ACTIVATE', NO_KEY, {
    type: 'work',
    timeout: 60_000,
    maxJobsToActivate,
    withLease,
  });
  partition.onRecord = undefined;
  if (batch.jobs.length !== maxJobsToActivate) throw new Error(`Expected ${maxJobsToActivate} jobs`);
  batch.jobKeys.forEach((key, index) =>
    partition.send('JOB', 'FAIL', key, { retries: 3, leaseToken: batch.jobs[index].leaseToken }),
  );
}

const CASES = {
  'without priorities'(partition, count) {
    partition.deploy('p.bpmn', model(''));
    create(partition, count);
  },
  'with priorities'(partition, count) {
    partition.deploy('p.bpmn', model('<zeebe:jobPriorityDefinition priority="=urgency" />'));
    create(partition, count);
  },
  'behind leased jobs'(partition, count) {
    partition.deploy('p.bpmn', model(''));
    create(partition, count);
    const leased = [];
    partition.onRecord = ({ value }) => leased.push(...value.jobKeys);
    while (leased.length < count)
      partition.send('JOB_BATCH', 'ACTIVATE', NO_KEY, {
        type: 'work',
        timeout: 60_000,
        maxJobsToActivate: 100,
        withLease: true,
      });
    partition.onRecord = undefined;
    for (const key of leased) partition.send('JOB', 'FAIL', key, { retries: 3, ignoresLease: true });
    create(partition, JOBS_PER_POLL);
  },
};

/** The least of several runs, because the first compiles the code and others meet the garbage collector. */
function microsecondsPerPoll(fill, count) {
  const partition = new BenchPartition();
  fill(partition, count);
  const runs = Array.from({ length: REPETITIONS }, () => {
    const before = process.cpuUsage();
    for (let poll = 0; poll < POLLS; poll += 1) pollAndFail(partition, JOBS_PER_POLL, false);
    const { user, system } = process.cpuUsage(before);
    return (user + system) / POLLS;
  });
  return Math.round(Math.min(...runs));
}

const results = Object.entries(CASES).map(([name, fill]) => {
  const [few, many] = SIZES.map((count) => microsecondsPerPoll(fill, count));
  return { name, cpuMicroseconds: [few, many], factor: Number((many / few).toFixed(2)) };
});

print({
  benchmark: 'job-priorities',
  machine: machine(),
  waitingJobs: SIZES,
  jobsPerPoll: JOBS_PER_POLL,
  results,
});
