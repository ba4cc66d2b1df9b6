/** A thread of partitions whose logs are shared with other brokers. */
import { parentPort, workerData } from 'node:worker_threads';
import { serveReplicas, type ReplicaThreadData } from '@grevy/cluster';
import { fillReplicaReadModel } from '../read-model/fill-gap.js';
import type { ReadModelLocation } from './replica-program.js';

if (parentPort !== null) {
  const data = workerData as ReplicaThreadData<ReadModelLocation>;
  serveReplicas(parentPort, data, (logger) => fillReplicaReadModel(data.own, logger));
}
