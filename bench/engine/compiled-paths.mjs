// The engine with compiled paths and with the life cycle alone, in alternating rounds. Both encode their records as for the log.
import { machine, print } from '../machine.mjs';
import { BenchPartition } from './bench-partition.mjs';
import { chain, modelOf, task, times } from './dimension-models.mjs';

const INSTANCES = Number(process.env.INSTANCES ?? 1_000);
const ROUNDS = Number(process.env.ROUNDS ?? 31);
const NO_PATHS = new Map();

const steps = times(10, (index) => `step${index}`);
const gatewayOrEvent = (id, index) =>
  `<${index % 2 === 0 ? 'exclusiveGateway' : 'intermediateThrowEvent'} id="${id}" />`;
const MODELS = {
  'one task': task('work') + chain('start', 'work', 'end'),
  'ten gateways and none events': steps.map(gatewayOrEvent).join('') + chain('start', ...steps, 'end'),
};

function partitionWith(content) {
  const partition = new BenchPartition();
  partition.deploy('p.bpmn', modelOf(`${content}<endEvent id="end" />`));
  return partition;
}

function cpuOfRound(partition) {
  const before = process.cpuUsage();
  for (let i = 0; i < INSTANCES; i += 1) partition.create('p');
  for (const key of partition.jobs.splice(0)) partition.send('JOB', 'COMPLETE', key, {});
  const { user, system } = process.cpuUsage(before);
  return user + system;
}

function compare([model, content]) {
  const [compiled, interpreted] = [partitionWith(content), partitionWith(content)];
  interpreted.state.processModels.pathsOf = () => NO_PATHS;
  const ratios = times(ROUNDS, () => cpuOfRound(compiled) / cpuOfRound(interpreted)).sort((a, b) => a - b);
  return {
    model,
    recordsPerInstance: Math.round(compiled.records / INSTANCES / ROUNDS),
    cpuToLifeCycle: Number(ratios[Math.floor(ROUNDS / 2)].toFixed(2)),
  };
}

print({ benchmark: 'compiled paths', machine: machine(), results: Object.entries(MODELS).map(compare) });
