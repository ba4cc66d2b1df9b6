/**
 * `/actuator/banning/{processInstanceKey}`: bans a harmful process instance, so that the engine stops processing it (spec 15
 * §11).
 */
import { keyFromText, NO_KEY, partitionOfKey, type Key } from '@grevy/protocol';
import type { ManagedBroker } from '../managed-broker.js';
import type { ManagedCluster } from '../managed-cluster.js';
import { NO_CONTENT, NOT_FOUND, NOT_STARTED, type Endpoint, problem } from '../endpoint.js';

export function banning(
  broker: () => ManagedBroker | undefined,
  cluster: () => ManagedCluster | undefined,
): Endpoint {
  return {
    id: 'banning',
    path: '/actuator/banning',
    methods: ['POST'],
    async answer({ below: [text, ...rest] }) {
      const running = broker();
      if (running === undefined) return NOT_STARTED;
      if (text === undefined || rest.length > 0) return NOT_FOUND;
      const key = keyFromText(text);
      if (key === undefined || key === NO_KEY) {
        return problem(400, `Expected the key of a process instance, but got '${text}'.`);
      }
      const topology = running.bus.topology();
      if (topology === undefined) return NOT_STARTED;
      if (partitionOfKey(key) < 1 || partitionOfKey(key) > topology.partitionsCount) {
        return problem(400, `The key ${text} does not belong to any partition.`);
      }
      await (cluster()?.ban(key) ?? banHere(running, key));
      return NO_CONTENT;
    },
  };
}

/**
 * Bans a process instance on this broker.
 * @throws Error when this broker does not lead the partition of the instance
 */
export async function banHere({ partitions }: ManagedBroker, processInstanceKey: Key): Promise<void> {
  const partitionId = partitionOfKey(processInstanceKey);
  const partition = partitions.find((each) => each.partitionId === partitionId);
  if (partition === undefined || partition.status.isFollower === true) {
    throw new Error(`Partition ${partitionId} has no reachable leader at present.`);
  }
  await partition.operate({ kind: 'ban-instance', processInstanceKey });
}
