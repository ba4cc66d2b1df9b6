// What a client gets when the response to its request is lost, in the cases that the random faults of the law's simulation miss.
import { GrevyClient, inProcess } from '@grevy/client';
import { clusteredGateway } from '@grevy/cluster';
import { openGateway } from '@grevy/gateway';
import { decodeRecords, LOG_START } from '@grevy/log';
import { PREVIOUS_RELEASE } from '@grevy/protocol';
import { drive, VirtualRuntime } from '@grevy/runtime';
import { expect, test } from 'vitest';
import { oneTask } from '../src/simulated-broadcaster.js';
import { SimulatedBrokers } from '../src/simulated-brokers.js';
import { SimulatedNetwork } from '../src/simulated-channel.js';
import { SimulatedProcess } from '../src/simulated-process.js';

const NODE_IDS = [0, 1, 2];
const START = { bpmnProcessId: 'order' };
const AWAITED = { ...START, requestTimeout: 600_000 };
const ELECTION_TIMEOUT_MS = 2500;
const QUIET = { error: () => undefined, warn: () => undefined, info: () => undefined };

/** Runs a story in a cluster with one partition. Faults hit the gateway of `client`, and not that of `other`. */
async function inCluster(story, hearing = (channel) => channel) {
  const runtime = new VirtualRuntime({ seed: 1, startMs: 1_700_000_000_000 });
  const network = new SimulatedNetwork(runtime);
  const connect = (process) => hearing(network.connect(process));
  const errors = [];
  const brokers = new SimulatedBrokers({ brokers: 3, partitions: 1 }, runtime, { connect }, (error) =>
    errors.push(error),
  );
  const [[client, gateway], [other, outside]] = ['gateway', 'other'].map((member) => {
    const process = new SimulatedProcess(runtime);
    const { bus } = clusteredGateway({ member, channel: connect(process), runtime: process, logger: QUIET });
    const transport = inProcess(openGateway({ bus, runtime: process }), process);
    const settings = { retry: { maxAttempts: 1 }, requestTimeoutMs: 60_000, environment: {} };
    return [new GrevyClient({ transport, runtime: process, ...settings }), process];
  });
  const records = [];
  void (async () => {
    for await (const { payload } of brokers.observe(1).follow(LOG_START, new AbortController().signal))
      if (payload.length > 0) records.push(...decodeRecords(payload));
  })();
  const leaderId = () => NODE_IDS.find((nodeId) => brokers.isUp(nodeId) && brokers.leads(nodeId, 1));
  const sleep = (durationMs) => outside.sleep(durationMs);
  const scene = {
    ...{ client, other, brokers, sleep, leaderId },
    count: (kind, type = 'EVENT') =>
      records.filter((each) => each.recordType === type && `${each.valueType} ${each.intent}` === kind)
        .length,
    loseResponses: () => network.cut(brokers.processes[leaderId()], gateway),
    loseRequests: () => network.cut(gateway, brokers.processes[leaderId()]),
    heal: () => network.heal(),
    killLeader: () => brokers.processes[leaderId()].kill(),
    /** Compacts all that the log has by now, as an operator's snapshots would. */
    compact: async () => {
      await sleep(100);
      const [stream] = brokers.streams;
      for (const { last } = stream; stream.size.firstEntry <= last; await sleep(500)) {
        await other.broadcastSignal({ signalName: 'filler' });
        brokers.takeCheckpoints();
      }
    },
    takeJob: async (timeout = 60_000) => {
      for (;;) {
        for await (const { jobs } of other.activateJobs({ type: 'pay', maxJobsToActivate: 1, timeout }))
          return jobs[0];
      }
    },
  };
  const run = async () => {
    await sleep(8000);
    await other.deployResource({ resources: [{ name: 'order.bpmn', content: oneTask('order', 'pay') }] });
    await story(scene);
  };
  await drive(runtime, run(), 600_000);
  expect(errors).toEqual([]);
}

const outcomeOf = (call) => call.catch((error) => error);

test('a start whose response is lost with its leader gets the key of its one instance', () =>
  inCluster(async ({ client, loseResponses, killLeader, takeJob, count }) => {
    loseResponses();
    const started = client.createProcessInstance(START);
    const { processInstanceKey } = await takeJob();
    killLeader();

    expect(await started).toMatchObject({ processInstanceKey });
    expect(count('PROCESS_INSTANCE_CREATION CREATE', 'COMMAND')).toBe(1);
  }));

test.each([0, 20, 200])(
  'a call is answered within half a second of a failover, although no read of a replica is, after %i starts',
  (starts) =>
    inCluster(async ({ client, other, brokers, loseResponses, leaderId, sleep }) => {
      await Promise.all(Array.from({ length: starts }, () => other.createProcessInstance(START)));
      await sleep(5000);
      loseResponses();
      const started = client.createProcessInstance(START);
      await sleep(100);
      const [stream] = brokers.streams;
      stream.faults = { ...stream.faults, lostReads: 1 };
      brokers.processes[leaderId()].hang();

      const tooLate = sleep(ELECTION_TIMEOUT_MS + 500).then(() => 'too late');
      expect(await Promise.race([started, tooLate])).toMatchObject(START);
    }),
);

test.each([
  ['its requests', ['loseRequests']],
  ['its responses', ['loseResponses']],
  ['both', ['loseRequests', 'loseResponses']],
])('each streamed job runs once, although its gateway loses %s for 15 seconds', (_, losses) =>
  inCluster(async (scene) => {
    const { client, other, sleep, count } = scene;
    const runs = [];
    const worker = { type: 'pay', stream: true, timeoutMs: 3_600_000, onError: () => undefined };
    const handler = async ({ key }) => {
      runs.push(key);
      await sleep(20_000);
    };
    client.openWorker({ ...worker, autoComplete: true, handler });
    await sleep(1000);
    for (const loss of losses) scene[loss]();
    for (let started = 0; started < 20; started++) {
      await other.createProcessInstance(START);
      await sleep(750);
    }
    scene.heal();
    while (count('JOB COMPLETED') < 20) await sleep(1000);

    expect(runs).toHaveLength(20);
  }),
);

test('a lost rejection is the same as any other', () =>
  inCluster(async ({ client, other, loseResponses, killLeader, sleep, count }) => {
    const request = { bpmnProcessId: 'unknown' };
    const { code, message } = await outcomeOf(other.createProcessInstance(request));
    loseResponses();
    const rejected = outcomeOf(client.createProcessInstance(request));
    await sleep(100);
    killLeader();

    expect(await rejected).toMatchObject({ code, message });
    expect(count('PROCESS_INSTANCE_CREATION CREATE', 'COMMAND')).toBe(2);
  }));

test('the outcome stays unknown, and nothing is repeated, if the log has been compacted meanwhile', () =>
  inCluster(async ({ client, loseResponses, compact, heal, count }) => {
    loseResponses();
    const started = outcomeOf(client.createProcessInstance(START));
    await compact();
    heal();

    expect(await started).toMatchObject({ code: 'ABORTED', message: expect.stringContaining('cannot tell') });
    expect(count('PROCESS_INSTANCE_CREATION CREATED')).toBe(1);
  }));

test('a call ends as ABORTED, which no client repeats, if its partition gets no leader in time', () =>
  inCluster(async ({ client, brokers, loseResponses, takeJob }) => {
    loseResponses();
    const started = outcomeOf(client.createProcessInstance(START));
    await takeJob();
    for (const process of brokers.processes) process.kill();

    expect(await started).toMatchObject({ code: 'ABORTED' });
  }));

test('starts and messages wait while the gateway hears no broker at all', () =>
  inCluster(async ({ client, brokers, sleep }) => {
    await client.createProcessInstance(START);
    for (const process of brokers.processes) process.kill();
    await sleep(5000);
    const calls = [
      client.createProcessInstance(START),
      client.publishMessage({ name: 'm', correlationKey: '' }),
    ];
    for (const nodeId of NODE_IDS) brokers.start(nodeId);

    expect(await Promise.all(calls)).toMatchObject([START, { key: expect.any(String) }]);
  }));

test('a start goes on waiting for its result after all brokers have restarted from a compacted log', () =>
  inCluster(async ({ client, other, brokers, takeJob, compact }) => {
    const result = client.createProcessInstanceWithResult({ ...AWAITED, fetchVariables: ['paid'] });
    const { key: jobKey } = await takeJob();
    await compact();
    for (const nodeId of NODE_IDS) {
      brokers.processes[nodeId].kill();
      brokers.start(nodeId);
    }
    await other.completeJob({ jobKey, variables: { paid: true, other: 1 } });

    expect((await result).variables).toBe('{"paid":true}');
  }));

test.each([
  ['was canceled', (client, { processInstanceKey }) => client.cancelProcessInstance({ processInstanceKey })],
  [
    'has a result that is too large for the log',
    (client, { key }) => client.completeJob({ jobKey: key, variables: { scan: 'x'.repeat(600_000) } }),
  ],
])('a start that has lost its wait names its instance if that %s', (_, end) =>
  inCluster(async ({ client, other, takeJob, loseResponses, killLeader, count }) => {
    const result = outcomeOf(client.createProcessInstanceWithResult(AWAITED));
    const job = await takeJob();
    loseResponses();
    await end(other, job);
    killLeader();

    expect((await result).message).toContain(`has started process instance '${job.processInstanceKey}'`);
    expect(count('PROCESS_INSTANCE_CREATION CREATED')).toBe(1);
  }),
);

test('a job whose timeout passes while its completion waits for a leader is not given out again', () =>
  inCluster(async ({ client, brokers, leaderId, takeJob, sleep, loseResponses, heal, count }) => {
    await client.createProcessInstance(START);
    const { key: jobKey } = await takeJob(1000);
    brokers.processes[leaderId()].hang();
    const formerId = leaderId();
    const completed = client.completeJob({ jobKey });
    while (NODE_IDS.every((nodeId) => nodeId === formerId || !brokers.leads(nodeId, 1))) await sleep(1);
    // The gateway learns of the new leader two seconds late.
    brokers.processes[formerId].kill();
    loseResponses();
    await sleep(2000);
    heal();
    await completed;

    expect(count('JOB TIMED_OUT')).toBe(0);
  }));

/** Makes a gateway hear the feature level of the previous release in every heartbeat, as it does during a rolling upgrade. */
function hearingPreviousRelease(channel) {
  const older = (name, value) => (/featureLevel$/i.test(name) ? PREVIOUS_RELEASE.featureLevel : value);
  const lowered = (bytes) => Buffer.from(JSON.stringify(JSON.parse(Buffer.from(bytes).toString(), older)));
  return {
    ...channel,
    subscribe: (subject, listener) =>
      channel.subscribe(subject, (message) =>
        listener(subject === 'beat' ? { ...message, bytes: lowered(message.bytes) } : message),
      ),
  };
}

test('a lost request gets its response during a rolling upgrade too', () =>
  inCluster(async ({ client, loseResponses, killLeader, takeJob, count }) => {
    loseResponses();
    const started = outcomeOf(client.createProcessInstance(START));
    await takeJob();
    killLeader();

    expect(await started).toMatchObject({ bpmnProcessId: 'order' });
    expect(count('PROCESS_INSTANCE_CREATION CREATED')).toBe(1);
  }, hearingPreviousRelease));
