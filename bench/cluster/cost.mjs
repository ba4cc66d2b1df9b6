// What three brokers cost on one machine, with three copies of everything, beside one broker.
import { connect, deploy, percentiles, round, runInstances, runSteadily } from '../end-to-end/workload.mjs';
import { BenchCluster, pause } from './processes.mjs';

const PARTITIONS = 3;
const INSTANCES = Number(process.env.INSTANCES ?? 10_000);
const IN_FLIGHT = 100;
const IDLE_MS = 10_000;

const sum = (values, field) => values.reduce((total, value) => total + value[field], 0);

export async function costOf(size, partitionsCount = PARTITIONS) {
  const cluster = await BenchCluster.start({
    size,
    partitionsCount,
    env: { ZEEBE_BROKER_BACKPRESSURE_ENABLED: 'false' },
  });
  await pause(5_000);
  const idleBefore = cluster.usage();
  await pause(IDLE_MS);
  const idle = cluster.usage();
  const first = await connect(cluster.brokers[0]);
  const { brokers } = await first.topology();
  await first.close();
  const leads = ({ partitions }) => partitions.some(({ role }) => role === 'LEADER');
  const followers = brokers.filter((broker) => !leads(broker)).map(({ nodeId }) => nodeId);
  // A broker that only follows has no calls either, so that all its time is that of following.
  const client = await connect(cluster.brokers[brokers.find(leads).nodeId]);
  await deploy(client);
  await runInstances(client, INSTANCES, IN_FLIGHT);
  const before = cluster.usage();
  const { instancesPerSecond } = await runInstances(client, INSTANCES, IN_FLIGHT);
  const after = cluster.usage();
  const latencies = await runSteadily(client, 100, 100);
  await client.close();
  await cluster.destroy();
  const cpuMs = (kind) => sum(after[kind], 'cpuMs') - sum(before[kind], 'cpuMs');
  const idlePercent = (kind) => ((sum(idle[kind], 'cpuMs') - sum(idleBefore[kind], 'cpuMs')) / IDLE_MS) * 100;
  return {
    brokers: size,
    partitions: partitionsCount,
    instancesPerSecond: Math.round(instancesPerSecond),
    cpuMsPerInstance: {
      brokers: round(cpuMs('brokers') / INSTANCES, 3),
      nats: round(cpuMs('nats') / INSTANCES, 3),
      eachBrokerThatOnlyFollows: followers.map((nodeId) =>
        round((after.brokers[nodeId].cpuMs - before.brokers[nodeId].cpuMs) / INSTANCES, 3),
      ),
    },
    createToCompletedMsAt10PerSecond: percentiles(latencies),
    idle: {
      cpuPercentOfACore: { brokers: round(idlePercent('brokers')), nats: round(idlePercent('nats')) },
      largestNodeMb: Math.round(
        Math.max(...idle.brokers.map(({ rssMb }, nodeId) => rssMb + idle.nats[nodeId].rssMb)),
      ),
    },
  };
}
