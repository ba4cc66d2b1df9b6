// Running instances on some partitions, and the commands with which a gateway and the broker drive batch operations.
import { NO_KEY, partitionOfKey } from '@grevy/protocol';
import { expect } from 'vitest';
import { batchOperationSteps } from '../../engine/src/index.js';
import { modelToXml } from '../models/model-language.js';
import { TestCluster } from './test-cluster.js';

export const LIFECYCLE = 'BATCH_OPERATION_LIFECYCLE_MANAGEMENT';
const ORDER = `process order
  start: startEvent
  pay: serviceTask type=pay
  ship: serviceTask type=ship
  f1: start -> pay
  f2: pay -> ship`;

export function batchOperationScene(partitionCount, instancesPerPartition, limits = {}) {
  const cluster = new TestCluster(partitionCount, limits);
  const coordinator = cluster.partition(1);
  const send = (...command) => {
    const response = coordinator.send(...command);
    cluster.deliver();
    return response;
  };
  const resources = [{ resourceName: 'order.bpmn', resource: Buffer.from(modelToXml(ORDER)) }];
  send('DEPLOYMENT', 'CREATE', NO_KEY, { resources });
  const instances = cluster.partitions.flatMap((partition) =>
    Array.from(
      { length: instancesPerPartition },
      () => partition.create('order').record.value.processInstanceKey,
    ),
  );
  const events = (valueType) =>
    cluster.journal.filter((record) => record.recordType === 'EVENT' && record.valueType === valueType);
  const step = (limit = 25) => {
    for (const partition of cluster.partitions)
      partition.receive(batchOperationSteps(partition.state, limit));
    cluster.deliver();
  };
  const create = (batchOperationType, plan = {}, tenants = undefined) =>
    send('BATCH_OPERATION_CREATION', 'CREATE', NO_KEY, { batchOperationType, ...plan }, tenants).record.key;
  const addChunk = (batchOperationKey, chunkNumber, keys, messageType = 'NONE') => {
    const items = keys.map((itemKey) => ({
      itemKey,
      decisionNumber: 0,
      messageType,
      processInstanceKey: itemKey,
      tenantId: '<default>',
    }));
    return send('BATCH_OPERATION_CHUNK', 'CREATE', batchOperationKey, {
      batchOperationKey,
      chunkNumber,
      items,
    });
  };
  const control = (intent, key, tenants = undefined) =>
    send(LIFECYCLE, intent, key, { batchOperationKey: key }, tenants);
  return {
    cluster,
    coordinator,
    instances,
    events,
    step,
    create,
    addChunk,
    control,
    start(batchOperationType, keys, plan = {}) {
      const key = create(batchOperationType, plan);
      addChunk(key, 1, keys);
      control('START', key);
      return key;
    },
    finish() {
      for (let steps = 0; steps < 10; steps += 1) step();
      expect(cluster.partitions.map(({ state }) => state.batchOperations.table.size)).toEqual(
        cluster.partitions.map(() => 0),
      );
    },
    outcomes: () => events('BATCH_OPERATION_EXECUTION').map(({ intent }) => intent),
    reasons: () => events('BATCH_OPERATION_EXECUTION').map(({ value }) => value.errorMessage),
    running: () =>
      instances.filter((key) => cluster.partition(partitionOfKey(key)).state.elementInstances.has(key)),
  };
}
