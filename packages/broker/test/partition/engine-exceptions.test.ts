// An exception of the engine rejects its command, and clients are told to look into the broker's log: there it is.
import { NO_KEY, VALUE_TYPES, EMPTY_DOCUMENT, DEFAULT_TENANT_ID, type CommandOutcome } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { expect, it, onTestFinished } from 'vitest';
import { openLocalPartition } from '../../src/local-replica/local-replica.js';
import { MODEL } from '@grevy/test-support/broker/partition-fixture';
import { loggerTo } from '@grevy/test-support/broker/running-broker';

it('given an exception while a job is created, then the log names the command and the exception', async () => {
  const lines: string[] = [];
  const host = await openLocalPartition(
    {
      partitionId: 1,
      partitionCount: 1,
      brokerVersion: '8.3.13',
      directories: undefined,
      exporters: [],
      isClockAdjustable: false,
    },
    {
      logger: loggerTo(lines),
      jobStreams: {
        streamFor: () => {
          throw new TypeError('no such stream');
        },
      },
      jobsAvailable: () => undefined,
      pushJob: () => undefined,
      sendCommand: () => undefined,
      statusChanged: () => undefined,
    },
    SYSTEM_RUNTIME,
  );
  onTestFinished(() => host.close());
  const common = { partitionId: 1, key: NO_KEY, authorizedTenants: [DEFAULT_TENANT_ID] };
  const deployment = VALUE_TYPES.DEPLOYMENT.value.create({
    resources: [{ resourceName: 'order.bpmn', resource: new TextEncoder().encode(MODEL) }],
  });
  const creation = VALUE_TYPES.PROCESS_INSTANCE_CREATION.value.create({
    bpmnProcessId: 'order',
    variables: EMPTY_DOCUMENT,
  });

  host.submit({ ...common, valueType: 'DEPLOYMENT', intent: 'CREATE', value: deployment }, () => undefined);
  const outcome = await new Promise<CommandOutcome>((resolve) => {
    host.submit(
      { ...common, valueType: 'PROCESS_INSTANCE_CREATION', intent: 'CREATE', value: creation },
      resolve,
    );
  });

  expect(outcome).toMatchObject({ kind: 'rejected', rejectionType: 'PROCESSING_ERROR' });
  expect(lines.filter((line) => line.startsWith('error'))).toEqual([
    'error The engine has rejected PROCESS_INSTANCE_CREATION CREATE at position 2: TypeError: no such stream',
  ]);
});
