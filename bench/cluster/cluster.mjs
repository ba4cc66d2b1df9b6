// Three brokers on this machine: what they cost beside one, and how long the partitions of a lost one take no writes.
// ROUNDS losses of each kind; INSTANCES for the cost; THREADS of partitions in each broker.
import { machine, print } from '../machine.mjs';
import { costOf } from './cost.mjs';
import { failover } from './failover.mjs';

if (process.platform === 'linux') {
  const cost = [await costOf(1), await costOf(3), await costOf(3, 1)];
  print({ benchmark: 'cluster', cost, ...(await failover()), machine: machine() });
} else {
  console.log(
    'The benchmark of clusters reads the processor time of processes from /proc, which only Linux has.',
  );
}
