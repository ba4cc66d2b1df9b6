/**
 * Injects faults that last until the cluster has adapted to them (ADR 35). Besides the readiness oracle, it checks that after 30
 * s the leaders are stable, and that every unaffected broker and gateway is ready and serves every command.
 */
import type { Runtime } from '@grevy/protocol';
import { READY_WINDOW_MS, ReadinessOracle, type EntryPoint } from './readiness-oracle.js';
import type { SimulatedBrokers } from './simulated-brokers.js';
import type { SimulatedNetwork } from './simulated-channel.js';
import type { SimulatedClients } from './simulated-clients.js';
import { SimulatedProcess } from './simulated-process.js';

const FAULT_MS = 50_000;
const CHECK_PERIOD_MS = 2000;
const SLOW_SYNC_MS = 2000;

export interface FaultyCluster {
  readonly brokers: SimulatedBrokers;
  readonly clients: readonly SimulatedClients[];
  readonly network: SimulatedNetwork;
  readonly runtime: Runtime;
}

interface Targets extends FaultyCluster {
  readonly nodeId: number;
  /** The process of the broker `nodeId`. `other` is the process of another broker. */
  readonly broker: SimulatedProcess;
  readonly other: SimulatedProcess;
  readonly gateway: SimulatedProcess;
  readonly all: readonly SimulatedProcess[];
}

/** The faults by name. Each function injects its fault, and returns the processes that cannot be expected to serve during it. */
const FAULTS = {
  'cut link': ({ network, broker, other }) => {
    network.cut(broker, other);
    network.cut(other, broker);
    return [];
  },
  'one-way link': ({ network, broker, other }) => {
    network.cut(broker, other);
    return [];
  },
  'gateway unheard by a broker': ({ network, broker, gateway }) => {
    network.cut(gateway, broker);
    return [];
  },
  'broker unheard by a gateway': ({ network, broker, gateway }) => {
    network.cut(broker, gateway);
    return [];
  },
  'muted gateway': ({ network, brokers, gateway }) => {
    for (const broker of brokers.processes) network.cut(gateway, broker);
    return [gateway];
  },
  'isolated broker': ({ network, brokers, broker, all }) => {
    for (const other of all.filter((each) => each !== broker)) {
      network.cut(broker, other);
      network.cut(other, broker);
    }
    for (const stream of brokers.streams) stream.unreachableFrom.add(broker);
    return [broker];
  },
  'broker that cannot commit': ({ brokers, broker }) => {
    for (const stream of brokers.streams) stream.unreachableFrom.add(broker);
    return [];
  },
  'no majority': ({ brokers, all }) => {
    for (const stream of brokers.streams) for (const each of all) stream.unreachableFrom.add(each);
    return all;
  },
  'one slow disk': ({ brokers, nodeId }) => {
    brokers.syncMs.set(nodeId, SLOW_SYNC_MS);
    return [];
  },
  'all disks slow': ({ brokers, runtime }) => {
    for (const nodeId of brokers.processes.keys())
      brokers.syncMs.set(nodeId, SLOW_SYNC_MS * (0.5 + runtime.random() / 2));
    return [];
  },
} satisfies Readonly<Record<string, (targets: Targets) => readonly SimulatedProcess[]>>;

export type LastingFault = keyof typeof FAULTS;
export const LASTING_FAULTS = Object.keys(FAULTS) as readonly LastingFault[];

/**
 * Injects a fault into a healthy cluster, checks how the cluster copes, and then removes the fault.
 * @throws {Error} if a check fails
 */
export async function endureFault(
  cluster: FaultyCluster,
  fault: LastingFault,
  nodeId: number,
): Promise<void> {
  const { brokers, network, runtime } = cluster;
  const observer = new SimulatedProcess(runtime);
  const partitionIds = brokers.streams.map((_, index) => index + 1);
  const epochs = () =>
    String(brokers.processes.map((_, id) => brokers.broker(id)?.partitions.map(({ epoch }) => epoch)));
  const excused = FAULTS[fault](targetsOf(cluster, nodeId));
  const areAllSlow = brokers.syncMs.size === brokers.processes.length;
  const longestMs = areAllSlow ? Infinity : SLOW_SYNC_MS;
  const checks = [...entryPointsOf(cluster)].flatMap(([process, entryPoint]) => {
    const oracle = new ReadinessOracle(entryPoint, partitionIds, runtime);
    return Array.from({ length: FAULT_MS / CHECK_PERIOD_MS }, async (_, round) => {
      await observer.sleep(round * CHECK_PERIOD_MS);
      const isServing = (await oracle.check()) < longestMs && entryPoint.isReady();
      if (!isServing && round * CHECK_PERIOD_MS >= READY_WINDOW_MS && !excused.includes(process))
        throw new Error(`${entryPoint.name} does not serve steadily after 30 s of the fault '${fault}'.`);
    });
  });
  const settled = observer.sleep(areAllSlow ? 0 : READY_WINDOW_MS).then(epochs);
  await Promise.all(checks);
  if ((await settled) !== epochs()) throw new Error(`Leaders keep changing during the fault '${fault}'.`);
  network.heal();
  brokers.syncMs.clear();
  for (const stream of brokers.streams) stream.unreachableFrom.clear();
}

function targetsOf(cluster: FaultyCluster, nodeId: number): Targets {
  const { processes } = cluster.brokers;
  const gateways = cluster.clients.map(({ process }) => process);
  const others = processes.filter((_, id) => id !== nodeId);
  const [broker, other, gateway] = [
    processes[nodeId],
    others[Math.floor(cluster.runtime.random() * others.length)],
    gateways[0],
  ];
  if (!broker || !other || !gateway) throw new Error('A lasting fault needs two brokers and a gateway.');
  return { ...cluster, nodeId, broker, other, gateway, all: [...processes, ...gateways] };
}

function* entryPointsOf({
  brokers,
  clients,
}: FaultyCluster): Generator<readonly [SimulatedProcess, EntryPoint]> {
  for (const [nodeId, process] of brokers.processes.entries()) {
    const broker = brokers.broker(nodeId);
    if (broker === undefined) throw new Error(`Broker ${nodeId} does not run.`);
    yield [process, { name: `Broker ${nodeId}`, bus: broker.bus, isReady: () => broker.isReady }];
  }
  for (const [index, { process, gateway }] of clients.entries()) {
    yield [
      process,
      { name: `Gateway ${index + 1}`, bus: gateway.bus, isReady: () => gateway.progress.isReady },
    ];
  }
}
