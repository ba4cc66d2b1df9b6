// How long a partition takes no writes when its broker is lost, and when all brokers are restarted one after the other.
import { percentiles, round } from '../end-to-end/workload.mjs';
import { BenchCluster, pause } from './processes.mjs';
import { Probes } from './probes.mjs';

const PARTITIONS = 3;
const ROUNDS = Number(process.env.ROUNDS ?? 8);
const STEADY_MS = 1_500;

function summary(values) {
  return { count: values.length, ...percentiles(values), longest: round(Math.max(...values)) };
}

function summaries(byKind) {
  return Object.fromEntries(
    Object.entries(byKind).map(([kind, values]) => [kind, values.length === 0 ? 'none' : summary(values)]),
  );
}

export async function failover() {
  const cluster = await BenchCluster.start({
    size: 3,
    partitionsCount: PARTITIONS,
    env: { ZEEBE_BROKER_GATEWAY_ENABLE: 'false' },
  });
  const gateway = await cluster.startGateway();
  const probes = await Probes.start(gateway.address, PARTITIONS);
  const steady = async () => {
    await cluster.whenWhole();
    await pause(STEADY_MS);
  };

  /** From the loss of a broker to the first write that another one has confirmed, for each partition that it led. */
  async function lose(nodeId, withServer, times) {
    const led = await ledBy(probes.client, nodeId);
    const { leaders } = await cluster.streams(nodeId);
    const lostMs = performance.now();
    await cluster.kill(nodeId, { withServer });
    for (const partitionId of led) {
      const isThere = leaders.get(partitionId) === nodeId;
      const kind = !withServer ? 'process' : isThere ? 'machineWithLeaderOfStream' : 'machine';
      times[kind].push(await probes.firstAfter(partitionId, lostMs));
    }
    await cluster.startBroker(nodeId);
    await steady();
  }

  const times = { process: [], machine: [], machineWithLeaderOfStream: [] };
  await steady();
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const withServer of [false, true]) await lose(await leaderOfMost(probes.client), withServer, times);
  }

  const pauses = { ofPartitionsThatItLed: [], ofOthers: [] };
  const errorsBefore = probes.errors.length;
  for (let round = 0; round < Math.ceil(ROUNDS / 4); round += 1) {
    for (const nodeId of cluster.ports.keys()) {
      const led = await ledBy(probes.client, nodeId);
      const stoppedMs = performance.now();
      await cluster.brokers[nodeId].stop();
      await cluster.startBroker(nodeId);
      await steady();
      for (const partitionId of probes.writes.keys()) {
        const kind = led.includes(partitionId) ? 'ofPartitionsThatItLed' : 'ofOthers';
        pauses[kind].push(probes.longestPauseSince(partitionId, stoppedMs));
      }
    }
  }
  const errors = probes.errors.length - errorsBefore;
  await probes.end();
  await cluster.destroy();
  return {
    firstWriteAfterLossMs: summaries(times),
    rollingRestart: { longestPauseMs: summaries(pauses), errors },
  };
}

async function ledBy(client, nodeId) {
  const { brokers } = await client.topology();
  return brokers
    .find((broker) => broker.nodeId === nodeId)
    .partitions.flatMap(({ role, partitionId }) => (role === 'LEADER' ? [partitionId] : []));
}

async function leaderOfMost(client) {
  const { brokers } = await client.topology();
  const led = ({ partitions }) => partitions.filter(({ role }) => role === 'LEADER').length;
  return [...brokers].sort((one, other) => led(other) - led(one))[0].nodeId;
}
