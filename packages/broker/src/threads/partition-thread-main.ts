/** A thread of partitions whose logs are on this disk. */
import { parentPort } from 'node:worker_threads';
import { openLocalPartition } from '../local-replica/local-replica.js';
import { ServingThread } from './serving-thread.js';

if (parentPort !== null) new ServingThread(parentPort).serve(openLocalPartition);
