/** A thread of partitions whose logs are shared with other brokers. */
import { parentPort, workerData } from 'node:worker_threads';
import { serveReplicas, type ReplicaThreadData } from '@grevy/cluster';
import { fillReplicaHistory } from '../read-model/fill-gap.js';
import type { HistoryPlace } from './replica-program.js';

if (parentPort !== null) {
  const data = workerData as ReplicaThreadData<HistoryPlace>;
  void serveReplicas(parentPort, data, (logger) => fillReplicaHistory(data.own, logger));
}
