// A signal from another partition triggers elements before any event names it, and a projection may restart in between.
import { NO_KEY } from '@grevy/protocol';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { expect, it } from 'vitest';
import { Projection } from '../src/projection/projection.js';
import { openDatabase } from '../src/storage/open-database.js';

const MODEL = `process order
  start: startEvent
  wait: intermediateCatchEvent signal=alarm
  f1: start -> wait`;

it('notes the signal of each instance although the projection has restarted behind its command', () => {
  const cluster = new TestCluster(2);
  const send = (partitionId, ...command) => {
    cluster.partition(partitionId).send(...command);
    cluster.deliver();
  };
  const resources = [{ resourceName: 'order.bpmn', resource: Buffer.from(modelToXml(MODEL)) }];
  send(1, 'DEPLOYMENT', 'CREATE', NO_KEY, { resources });
  for (const _ of [1, 2]) send(2, 'PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, { bpmnProcessId: 'order' });
  send(1, 'SIGNAL', 'BROADCAST', NO_KEY, { signalName: 'alarm' });

  const database = openDatabase(':memory:');
  let projection = new Projection(database, 2);
  for (const record of cluster.partition(2).records) {
    projection.apply(record);
    if (record.valueType !== 'SIGNAL' || record.recordType !== 'COMMAND') continue;
    projection.write();
    projection = new Projection(database, 2);
  }
  projection.write();

  expect(database.prepare('SELECT name FROM instanceNotes').all()).toEqual([
    { name: 'alarm' },
    { name: 'alarm' },
  ]);
  database.close();
});
