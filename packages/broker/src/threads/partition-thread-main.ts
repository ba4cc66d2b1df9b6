/** The entry point of a thread for partitions whose logs are on the local disk. */
import { parentPort } from 'node:worker_threads';
import { openLocalPartition } from '../local-replica/local-replica.js';
import { ServingThread } from './serving-thread.js';

if (parentPort !== null) new ServingThread(parentPort).serve(openLocalPartition);
