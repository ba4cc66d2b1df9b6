// Where the pause after the loss of a machine goes: into the election of NATS, and from there to the responses of the open calls.
// LOSSES times, a leader and its `nats-server` are frozen together, so that their connections stay open, as after a power cut.
import { setTimeout as pause } from 'node:timers/promises';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { median, round } from '../harness/statistics.mjs';
import { BenchCluster } from './processes.mjs';
import { Probes } from './probes.mjs';

const PARTITIONS = 3;
const LOSSES = sizeOf('LOSSES', 30);
const ELECTIONS = '$JS.EVENT.ADVISORY.STREAM.LEADER_ELECTED.*';

const summary = (values) => ({
  shortest: round(Math.min(...values), 0),
  median: round(median(values), 0),
  longest: round(Math.max(...values), 0),
});

const cluster = await BenchCluster.start({
  size: 3,
  partitionsCount: PARTITIONS,
  env: { ZEEBE_BROKER_GATEWAY_ENABLE: 'false' },
});
const probes = await Probes.start((await cluster.startGateway()).address, PARTITIONS);

/** Waits until a broker leads a partition together with its stream, which is the usual and the worst case. */
async function nextVictim() {
  for (; ; await pause(250)) {
    await cluster.whenWhole();
    const { nodeId, partitionIds } = await probes.busiestLeader();
    const { leaders } = await cluster.streams(nodeId);
    if (partitionIds.some((partitionId) => leaders.get(partitionId) === nodeId)) return nodeId;
  }
}

/** Returns the times of each partition whose stream has elected a new leader. */
async function lose(nodeId) {
  const survivor = await cluster.connectToNats((nodeId + 1) % 3);
  const electedMs = new Map();
  const callback = (_, { subject }) =>
    electedMs.getOrInsert(Number(/_log_(\d+)$/.exec(subject)?.[1]), performance.now());
  survivor.subscribe(ELECTIONS, { callback });
  await survivor.flush();
  for (const pid of cluster.brokers[nodeId].pids) process.kill(pid, 'SIGSTOP');
  const lostMs = performance.now();
  const times = [];
  for (const partitionId of probes.writes.keys()) {
    await probes.firstAfter(partitionId, lostMs + 100);
    const electionMs = electedMs.get(partitionId);
    if (electionMs === undefined) continue;
    const calls = await probes.openAt(partitionId, electionMs);
    times.push({
      election: electionMs - lostMs,
      afterElection: Math.max(...calls.map(({ endedMs }) => endedMs - electionMs)),
    });
  }
  await survivor.close();
  await cluster.kill(nodeId, { withServer: true });
  await cluster.startBroker(nodeId);
  return times;
}

const times = [];
for (let loss = 0; loss < LOSSES; loss += 1) times.push(...(await lose(await nextVictim())));
await probes.end();
await cluster.stop();
const calls = [...probes.writes.values()].flat();
print({
  losses: LOSSES,
  elections: times.length,
  electionMs: summary(times.map(({ election }) => election)),
  fromElectionToResponsesMs: summary(times.map(({ afterElection }) => afterElection)),
  slowestCallMs: round(
    calls.reduce((slowest, { beganMs, endedMs }) => Math.max(slowest, endedMs - beganMs), 0),
    0,
  ),
  failedCalls: probes.failedCalls,
});
