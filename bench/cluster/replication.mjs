// CPU time per instance of three brokers with three replicas, NATS and read models included, as a ratio to the latest release.
// Both clusters run the same work in turn: WARM_UP instances first, then ROUNDS times INSTANCES.
import { connect, deploy, percentiles, round, runInstances, runSteadily } from '../end-to-end/workload.mjs';
import { machine, print } from '../machine.mjs';
import { buildReleased, LATEST_RELEASE } from '../side-by-side/released.mjs';
import { BenchCluster, pause } from './processes.mjs';

const INSTANCES = Number(process.env.INSTANCES ?? 4_000);
const WARM_UP = Number(process.env.WARM_UP ?? 3 * INSTANCES);
const ROUNDS = Number(process.env.ROUNDS ?? 3);
const IN_FLIGHT = 100;
/** By then the read models of all replicas have written what a round has left. That work counts. */
const SETTLE_MS = 1_500;

const median = (values) => percentiles(values).p50;
const cpuMsOf = (processes) => processes.reduce((total, { cpuMs }) => total + cpuMs, 0);

class Contender {
  rounds = [];

  async start(version) {
    const env = { ZEEBE_BROKER_BACKPRESSURE_ENABLED: 'false' };
    this.cluster = await BenchCluster.start({ size: 3, partitionsCount: 3, env, version });
    this.client = await connect(this.cluster.brokers[0]);
    await deploy(this.client);
    await runInstances(this.client, WARM_UP, IN_FLIGHT);
    await pause(SETTLE_MS);
  }

  async runRound() {
    const before = this.cluster.usage();
    const { instancesPerSecond } = await runInstances(this.client, INSTANCES, IN_FLIGHT);
    await pause(SETTLE_MS);
    const after = this.cluster.usage();
    const [brokers, nats] = ['brokers', 'nats'].map(
      (kind) => (cpuMsOf(after[kind]) - cpuMsOf(before[kind])) / INSTANCES,
    );
    this.rounds.push({ instancesPerSecond, brokers, nats, total: brokers + nats });
  }

  async figures() {
    const of = (field) => median(this.rounds.map((each) => each[field]));
    return {
      instancesPerSecond: Math.round(of('instancesPerSecond')),
      cpuMsPerInstance: { brokers: of('brokers'), nats: of('nats'), total: of('total') },
      createToCompletedMsAt10PerSecond: percentiles(await runSteadily(this.client, 30, 100)),
    };
  }

  async stop() {
    await this.client?.close();
    await this.cluster?.destroy();
  }
}

async function compare() {
  const [released, current] = [new Contender(), new Contender()];
  try {
    await released.start(buildReleased(LATEST_RELEASE));
    await current.start();
    for (let number = 0; number < ROUNDS; number += 1) {
      await released.runRound();
      await current.runRound();
    }
    const ratios = current.rounds.map(({ total }, index) => round(total / released.rounds[index].total));
    print({
      benchmark: 'replication',
      cpuRatio: median(ratios),
      cpuRatiosOfRounds: ratios,
      [LATEST_RELEASE]: await released.figures(),
      current: await current.figures(),
      machine: machine(),
    });
  } finally {
    await Promise.all([released.stop(), current.stop()]);
  }
}

if (process.platform === 'linux') await compare();
else console.log('The benchmark of replication reads CPU times from /proc, which only Linux has.');
