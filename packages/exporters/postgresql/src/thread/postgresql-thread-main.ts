/** The program of the export's thread. Only this thread loads the driver. */
import { parentPort, workerData } from 'node:worker_threads';
import type { ExportSettings } from '../settings.js';
import { ExportThread } from './export-thread.js';
import type { ToThread } from './messages.js';

const thread = new ExportThread(workerData as ExportSettings, (message) => parentPort?.postMessage(message));
parentPort?.on('message', (message: ToThread) => thread.receive(message));
