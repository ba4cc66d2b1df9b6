// What few and many jobs cost that wait behind a limit: other polls, a turn of the limit itself, an idle hour, and changing the policy.
// Afterwards, all of them are released from a worker, and retried after a failure.
import { Replay } from '@grevy/broker/core';
import { NO_KEY, VALUE_TYPES } from '@grevy/protocol';
import { cpuMsDuring } from '../harness/cpu-time.mjs';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { BenchPartition, START_TIME } from './bench-partition.mjs';

const SIZES = [100, sizeOf('WAITING', 100_000)];
const POLLS = sizeOf('CALLS', 2_000);
const HOUR_MS = 3_600_000;
const TYPES = { limited: 'work', neighbour: 'work', unrelated: 'other' };

const model = (id) => `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="bench"><process id="${id}" isExecutable="true">
  <startEvent id="start" /><sequenceFlow id="flow" sourceRef="start" targetRef="work" />
  <serviceTask id="work"><extensionElements><zeebe:taskDefinition type="${TYPES[id]}" /></extensionElements></serviceTask>
  </process></definitions>`;

function measure(waitingJobs) {
  const at = { nowMs: START_TIME, monotonicMs: 0 };
  const core = new Replay(new BenchPartition().engine).becomeLeader({ flowControl: 'none' }, at);
  let turns = 0;
  const run = () => {
    for (; core.dueInMs(at) === 0; turns += 1) core.turn(at, () => 0);
    return core.committed(core.lastPosition, 0).flatMap(({ responses }) => responses)[0]?.record.value;
  };
  const send = (valueType, intent, input, key = NO_KEY) => {
    const value = VALUE_TYPES[valueType].value.create(input);
    core.offer({ partitionId: 1, valueType, intent, key, value, authorizedTenants: ['<default>'] }, 0);
    return run();
  };
  const poll = (type) =>
    send('JOB_BATCH', 'ACTIVATE', { type, timeout: 2 * HOUR_MS, maxJobsToActivate: 1 }).jobKeys[0];
  /** Each job is failed, so that as many wait as before. The first of the runs compiles the code. */
  const perPoll = (type) => {
    const polls = () => {
      for (let count = 0; count < POLLS; count += 1) send('JOB', 'FAIL', { retries: 3 }, poll(type));
    };
    return Math.round(Math.min(...[1, 2, 3, 4].map(() => 1_000 * cpuMsDuring(polls))) / POLLS);
  };
  const costOf = (...command) => {
    turns = 0;
    let response;
    const cpuMs = cpuMsDuring(() => (response = send(...command)));
    return { cpuMs, turns, jobs: response.count };
  };
  const change = (intent) =>
    costOf('JOB_POLICY', intent, { jobType: 'work', bpmnProcessId: 'limited', maxActive: 1 });
  const activateAll = () =>
    Array.from(
      { length: Math.ceil(waitingJobs / 100) },
      () =>
        send('JOB_BATCH', 'ACTIVATE', { type: 'work', worker: 'w', timeout: HOUR_MS, maxJobsToActivate: 100 })
          .jobKeys,
    ).flat();

  for (const id of Object.keys(TYPES)) {
    send('DEPLOYMENT', 'CREATE', {
      resources: [{ resourceName: `${id}.bpmn`, resource: Buffer.from(model(id)) }],
    });
    for (let count = id === 'limited' ? waitingJobs : 1; count > 0; count -= 1)
      send('PROCESS_INSTANCE_CREATION', 'CREATE', { bpmnProcessId: id });
  }
  const set = change('SET');
  const limitedJob = perPoll('work');
  poll('work');
  const cpuMicrosecondsPerPoll = { limitedJob, otherProcess: perPoll('work'), otherType: perPoll('other') };
  const { lastPosition } = core;
  for (turns = 0; at.monotonicMs < HOUR_MS; at.monotonicMs += 1000, at.nowMs += 1000) run();
  const idleHour = { turns, records: core.lastPosition - lastPosition };
  const deletion = change('DELETE');
  activateAll();
  const release = costOf('JOB_RECOVERY', 'RELEASE', { worker: 'w' });
  for (const key of activateAll()) send('JOB', 'FAIL', { retries: 1, retryBackoff: HOUR_MS }, key);
  const retryNow = costOf('JOB_RECOVERY', 'RETRY', { jobType: 'work' });
  return { waitingJobs, cpuMicrosecondsPerPoll, idleHour, set, delete: deletion, release, retryNow };
}

print({ results: SIZES.map(measure) });
