/** Entry of a reader thread. An exception ends the thread, and fails the one task that it was running. */
import { parentPort } from 'node:worker_threads';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { runTask, type ReaderTask } from './reader-tasks.js';

const port = parentPort;
if (port === null) throw new Error('This module is the entry of a worker thread.');

port.on('message', (task: ReaderTask) => {
  port.postMessage(runTask(task, () => SYSTEM_RUNTIME.random()));
});
