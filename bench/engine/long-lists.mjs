// A loop over `order.lines` whose expressions read other parts of `order`, against the same loop without them, in the engine
// alone. ITEMS sets the lines of all orders together, and ROUNDS the runs of which the median counts.
import { NO_KEY } from '@grevy/protocol';
import { cpuMsDuring } from '../harness/cpu-time.mjs';
import { print } from '../harness/result.mjs';
import { selected, sizeOf } from '../harness/settings.mjs';
import { median, round } from '../harness/statistics.mjs';
import { BenchPartition } from './bench-partition.mjs';
import { extension, flow, modelOf, times } from './dimension-models.mjs';

const ITEMS = sizeOf('ITEMS', 5_000);
const ROUNDS = sizeOf('ROUNDS', 5);
const POLL = { type: 'work', worker: 'w', timeout: 60_000, maxJobsToActivate: 1, variables: ['line'] };

const mappingOf = (direction, source) =>
  `<zeebe:ioMapping><zeebe:${direction} source="=${source}" target="mapped" /></zeebe:ioMapping>`;

const CASES = {
  field: { mapping: mappingOf('input', 'order.currency') },
  // The lowest cost that any mapping has, because it writes a variable for each item.
  constant: { mapping: mappingOf('input', '1') },
  'index, ten sequential loops': {
    mapping: mappingOf('input', 'order.lines[loopCounter].sku'),
    isSequential: true,
    orders: 10,
  },
  'index in an output': { mapping: mappingOf('output', 'order.lines[loopCounter].sku') },
  condition: { condition: '<completionCondition>=loopCounter > count(order.lines)</completionCondition>' },
};

function cpuMsOf({ mapping = '', condition = '', isSequential = false, orders = 1 }) {
  const partition = new BenchPartition();
  const task = `<serviceTask id="work">${extension(`<zeebe:taskDefinition type="work" />${mapping}`)}
    <multiInstanceLoopCharacteristics isSequential="${isSequential}">
      ${extension('<zeebe:loopCharacteristics inputCollection="=order.lines" inputElement="line" />')}${condition}
    </multiInstanceLoopCharacteristics></serviceTask>`;
  partition.deploy('p.bpmn', modelOf(task + flow('start', 'work')));
  const lines = times(ITEMS / orders, (index) => ({
    sku: `A-${index}`,
    name: 'Ring binder, blue',
    count: 2,
    price: 4.95,
  }));
  const documents = times(orders, (id) => JSON.stringify({ order: { lines, currency: 'EUR', id } }));
  const cpuMs = cpuMsDuring(() => {
    for (const variables of documents) partition.create('p', variables);
    for (const key of partition.jobs) {
      partition.send('JOB_BATCH', 'ACTIVATE', NO_KEY, POLL);
      partition.send('JOB', 'COMPLETE', key, {});
    }
  });
  if (partition.state.elementInstances.size > 0 || partition.jobs.length !== lines.length * orders)
    throw new Error('Expected every item to run to its end');
  return cpuMs;
}

const results = selected(Object.entries(CASES)).map(([name, loop]) => {
  // The first round compiles the code.
  const [, ...rounds] = times(ROUNDS + 1, () => [
    cpuMsOf(loop),
    cpuMsOf({ ...loop, mapping: '', condition: '' }),
  ]);
  const [cpuMs, plainCpuMs] = [0, 1].map((side) => median(rounds.map((each) => each[side])));
  return {
    name,
    cpuMs: Math.round(cpuMs),
    plainCpuMs: Math.round(plainCpuMs),
    factor: round(cpuMs / plainCpuMs),
  };
});

print({ items: ITEMS, results });
