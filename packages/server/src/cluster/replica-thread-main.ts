/** The entry point of a worker thread that runs replicated partitions. */
import { parentPort, workerData } from 'node:worker_threads';
import { serveReplicas, type ReplicaThreadData } from '@grevy/cluster';
import { fillReplicaReadModel } from '../read-model/fill-gap.js';
import type { ReadModelLocation } from './replica-program.js';

if (parentPort !== null) {
  const data = workerData as ReplicaThreadData<ReadModelLocation>;
  serveReplicas(parentPort, data, (logger) => fillReplicaReadModel(data.own, logger));
}
