/** A thread of partitions whose logs are on this disk. */
import { parentPort, workerData } from 'node:worker_threads';
import { PartitionHost } from '../partition/partition-host.js';
import type { PartitionSettings } from '../partition/partition-settings.js';
import { ServingThread } from './serving-thread.js';

if (parentPort !== null) {
  const partitions = workerData as readonly PartitionSettings[];
  void new ServingThread(parentPort).open(partitions, (...options) => PartitionHost.open(...options));
}
