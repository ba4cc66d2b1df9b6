// Two servers that do the same work in turn. Each turn is compared with its neighbour: a shared machine is never the same for
// long. Both run for some seconds first, since until then much of their processor time goes into compiling.
import { BenchServer } from './server.mjs';
import { connect, deploy, percentiles, round, runInstances } from './workload.mjs';

export const INSTANCES = Number(process.env.INSTANCES ?? 5_000);
export const TURNS = Number(process.env.ROUNDS ?? 15);
const WARM_UP_INSTANCES = 4 * INSTANCES;
const IN_FLIGHT = 100;

const median = (values) => percentiles(values).p50;

export class Contender {
  rates = [];
  cpuMs = [];

  /** @param finish resolves when what the server does besides the instances is done, too; it counts as time of the turn */
  static async start(settings, finish = async () => undefined) {
    const broker = { partitions: { processing: { flowControl: 'none' } } };
    const server = await BenchServer.start({ broker, ...settings });
    const client = await connect(server);
    await deploy(client);
    await runInstances(client, WARM_UP_INSTANCES, IN_FLIGHT);
    await finish(server);
    return new Contender(server, client, finish);
  }

  constructor(server, client, finish) {
    Object.assign(this, { server, client, finish });
  }

  async turn() {
    const before = await this.server.usage();
    const began = performance.now();
    await runInstances(this.client, INSTANCES, IN_FLIGHT);
    await this.finish(this.server);
    this.rates.push((1_000 * INSTANCES) / (performance.now() - began));
    this.cpuMs.push(((await this.server.usage()).cpuMs - before.cpuMs) / INSTANCES);
  }

  /** Instances that it has run. */
  get finished() {
    return WARM_UP_INSTANCES + this.rates.length * INSTANCES;
  }

  get figures() {
    return { instancesPerSecond: Math.round(median(this.rates)), serverCpuMsPerInstance: median(this.cpuMs) };
  }

  async stop() {
    await this.client.close();
    await this.server.stop();
  }
}

/** The throughput of `other` as a share of that of `plain`: the median of all pairs of turns, and each of them. */
export async function inTurn(plain, other) {
  for (let number = 0; number < TURNS; number += 1) {
    await plain.turn();
    await other.turn();
  }
  const shares = other.rates.map((rate, index) => rate / plain.rates[index]);
  return { throughputShare: median(shares), sharesOfPairs: shares.map((share) => round(share)) };
}
