/** Forwards an operator's request from the broker or gateway that received it to the brokers that it concerns (spec 15 §11). */
import type { BrokerRequests } from '@grevy/cluster';
import type { BrokerExporters, ManagedCluster } from '@grevy/management';
import { partitionOfKey } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { callBroker } from './call-broker.js';
import { askAllBrokers } from './cluster-state.js';

export function operatedCluster(requests: BrokerRequests): ManagedCluster {
  return {
    async operateAll(operation) {
      const { brokerIds } = requests;
      if (brokerIds === undefined) throw new Error('No broker is known yet.');
      const outcomes = await Promise.allSettled(
        brokerIds.map((nodeId) => callBroker(requests, nodeId, { kind: 'exporting', operation })),
      );
      const failures = outcomes.flatMap((outcome) =>
        outcome.status === 'rejected' ? [messageOf(outcome.reason)] : [],
      );
      if (failures.length === 0) return;
      throw new Error(
        `The request did not succeed on every broker, although the others may have applied it; repeat it when all of them are reachable. ${failures.join(' ')}`,
      );
    },
    async exporters() {
      const brokers = await askAllBrokers<BrokerExporters>(requests, SYSTEM_RUNTIME, { kind: 'exporters' });
      return { brokers, isComplete: brokers.length === requests.brokerIds?.length };
    },
    async ban(processInstanceKey) {
      const partitionId = partitionOfKey(processInstanceKey);
      const nodeId = requests.partitions?.[partitionId - 1]?.nodeIds[0];
      if (nodeId === undefined)
        throw new Error(`No broker with a replica of partition ${partitionId} is reachable.`);
      await callBroker(requests, nodeId, { kind: 'ban', processInstanceKey });
    },
  };
}
