// Exits with code 3 while a checkpoint is open, on the main thread or, as with partition threads, on another one.
import { once } from 'node:events';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import { CheckpointStore } from '@grevy/store';

const [directory, thread] = process.argv.slice(2);
if (isMainThread && thread === 'worker') {
  await once(new Worker(new URL(import.meta.url), { argv: [directory] }), 'message');
} else {
  const next = CheckpointStore.open(directory).begin();
  // This write is so large that it waits for the writer thread, which has then opened its transaction.
  await next.write('things', [{ key: 1, bytes: new Uint8Array(5_000_000) }]);
  parentPort?.postMessage('open');
}
if (isMainThread) process.exit(3);
