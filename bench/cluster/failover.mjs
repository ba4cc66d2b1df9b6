// How long a partition takes no writes after the loss of its leader: ROUNDS times the process, and as often the whole machine.
import { setTimeout as pause } from 'node:timers/promises';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { percentiles, round } from '../harness/statistics.mjs';
import { BenchCluster } from './processes.mjs';
import { Probes } from './probes.mjs';

const PARTITIONS = 3;
const ROUNDS = sizeOf('ROUNDS', 8);
const STEADY_MS = 1_500;

function summary(values) {
  return { count: values.length, ...percentiles(values), longest: round(Math.max(...values)) };
}

async function failover() {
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
  async function lose({ nodeId, partitionIds }, withServer, times) {
    const { leaders } = await cluster.streams(nodeId);
    const lostMs = performance.now();
    await cluster.kill(nodeId, { withServer });
    for (const partitionId of partitionIds) {
      const isThere = leaders.get(partitionId) === nodeId;
      const kind = !withServer ? 'process' : isThere ? 'machineWithLeaderOfStream' : 'machine';
      (times[kind] ??= []).push(await probes.firstAfter(partitionId, lostMs));
    }
    await cluster.startBroker(nodeId);
    await steady();
  }

  const times = {};
  await steady();
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const withServer of [false, true]) await lose(await probes.busiestLeader(), withServer, times);
  }
  await probes.end();
  await cluster.stop();
  return Object.fromEntries(Object.entries(times).map(([kind, values]) => [kind, summary(values)]));
}

print({ firstWriteAfterLossMs: await failover() });
