/** A thread of partitions whose logs are on this disk. */
import { parentPort } from 'node:worker_threads';
import { PartitionHost } from '../partition/partition-host.js';
import { ServingThread } from './serving-thread.js';

if (parentPort !== null) new ServingThread(parentPort).serve(PartitionHost.open);
