/** Process instances go on when the leader of their partition is lost. */
import type { Partition, PartitionListener } from '@grevy/broker';
import { loadEngineState } from '@grevy/cluster';
import { DEFAULT_LIMITS, NO_JOB_STREAMS } from '@grevy/engine';
import type { PartitionLog } from '@grevy/log';
import {
  DEFAULT_TENANT_ID,
  EMPTY_DOCUMENT,
  NO_KEY,
  VALUE_TYPES,
  type CommandOutcome,
  type CommandRequest,
  type Key,
  type ValueType,
} from '@grevy/protocol';
import { expect, test } from 'vitest';
import { MODEL } from '@grevy/test-support/broker/partition-fixture';
import type { SimulatedProcess } from '../src/simulated-process.js';
import { Replicas, type Replica } from './replicas.js';

const FAILOVERS = 10;

interface Holder {
  readonly process: SimulatedProcess;
  readonly log: PartitionLog;
  /** While it leads. */
  partition?: Partition | undefined;
}

function listener(failed: (error: unknown) => void): PartitionListener {
  const ignore = () => undefined;
  return {
    recovered: ignore,
    committed: ignore,
    checkpointTaken: ignore,
    logTrimmed: ignore,
    jobsAvailable: ignore,
    pushJob: ignore,
    sendCommand: ignore,
    checkpointFailed: failed,
    engineFailed: ({ error }) => failed(error),
    failed,
  };
}

function newReplicas(): Replicas<Holder> {
  return new Replicas<Holder>(
    (process, log) => ({ process, log }),
    (holder) =>
      loadEngineState({
        environment: {
          partitionId: 1,
          partitionCount: 1,
          brokerVersion: '8.3.13',
          limits: DEFAULT_LIMITS,
          jobStreams: NO_JOB_STREAMS,
          zone: 'UTC',
          random: () => holder.process.random(),
        },
        log: holder.log,
        leader: { nodeId: 0, member: 'simulated', version: '8.3.13' },
        checkpoints: undefined,
        runtime: holder.process,
        lowestExportedPosition: () => Infinity,
        listener,
        onPartition: (partition) => (holder.partition = partition),
      }),
  );
}

function send<V extends ValueType>(
  replicas: Replicas<Holder>,
  { state }: Replica<Holder>,
  request: Pick<CommandRequest<V>, 'valueType' | 'intent' | 'value'> & { readonly key?: Key },
): Promise<CommandOutcome> {
  const common = { partitionId: 1, key: NO_KEY, authorizedTenants: [DEFAULT_TENANT_ID] };
  return replicas.drive(
    new Promise((resolve) => {
      state.partition?.submit<V>({ ...common, ...request }, resolve);
    }),
  );
}

test('given instances that wait for a job, when leaders are lost, then each of them ends once under the last one', async () => {
  const replicas = newReplicas();
  const resources = [{ resourceName: 'a.bpmn', resource: Buffer.from(MODEL) }];
  const deployed = await send(replicas, await replicas.leader(), {
    valueType: 'DEPLOYMENT',
    intent: 'CREATE',
    value: VALUE_TYPES.DEPLOYMENT.value.create({ resources }),
  });
  expect(deployed.kind).toBe('accepted');

  for (let turn = 0; turn < FAILOVERS; turn++) {
    const leader = await replicas.leader();
    const value = { bpmnProcessId: 'order', variables: EMPTY_DOCUMENT };
    const created = await send(replicas, leader, {
      valueType: 'PROCESS_INSTANCE_CREATION',
      intent: 'CREATE',
      value: VALUE_TYPES.PROCESS_INSTANCE_CREATION.value.create(value),
    });
    expect(created.kind).toBe('accepted');
    replicas.restart(leader);
  }

  const last = await replicas.leader();
  const jobs = [...(last.state.partition?.engine.state.jobs.entries() ?? [])].map(([key]) => key as Key);
  expect(jobs).toHaveLength(FAILOVERS);
  for (const key of jobs) {
    const value = VALUE_TYPES.JOB.value.create({ variables: EMPTY_DOCUMENT });
    const completed = await send(replicas, last, { valueType: 'JOB', intent: 'COMPLETE', key, value });
    expect(completed.kind).toBe('accepted');
  }
  expect(last.state.partition?.engine.state.elementInstances.size).toBe(0);
  expect(replicas.failures).toEqual([]);
});
