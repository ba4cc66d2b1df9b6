// The CPU time of a record in the engine, without log or network: start → service task → end, from creation to completion.
import { NO_KEY } from '@grevy/protocol';
import { cpuMsDuring } from '../harness/cpu-time.mjs';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { round } from '../harness/statistics.mjs';
import { MODEL } from '../harness/workload.mjs';
import { BenchPartition } from './bench-partition.mjs';

const INSTANCES = sizeOf('INSTANCES', 30_000);
const ACTIVATION = { type: 'work', worker: 'w', timeout: 60_000, maxJobsToActivate: 1 };

const partition = new BenchPartition();
partition.encodes = false;

function run(instances) {
  for (let count = 0; count < instances; count += 1) {
    partition.create('work', '{"a":1}');
    partition.send('JOB_BATCH', 'ACTIVATE', NO_KEY, ACTIVATION);
    partition.send('JOB', 'COMPLETE', partition.jobs.pop(), { variables: '{"r":1}' });
  }
}

partition.deploy('work.bpmn', MODEL);
run(INSTANCES / 6);
partition.records = 0;
const cpuMs = cpuMsDuring(() => run(INSTANCES));
if (partition.state.elementInstances.size > 0) throw new Error('Expected every instance to run to its end');
print({
  instances: INSTANCES,
  recordsPerInstance: partition.records / INSTANCES,
  cpuMicrosecondsPerRecord: round((cpuMs * 1_000) / partition.records),
});
