/**
 * Lets the process exit in the middle of checkpoints. An exit stops all threads, and in lmdb 3.5 a thread that is stopped within a
 * transaction deadlocks. Only the main thread learns of the exit, and it does not own the writer threads of partition threads. It
 * therefore reaches them through a broadcast and shared memory.
 */
import { BroadcastChannel, getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { MAX_CLOSE_MS } from './limits.js';

const NAME = 'grevy-checkpoint-writers';
const [OPEN_ENVIRONMENTS, IS_EXITING] = [0, 1];

/** The thread that loads this module first creates the memory, and the threads that it starts inherit it. */
const inherited = getEnvironmentData(NAME);
const shared = inherited instanceof Int32Array ? inherited : watchExit();

function watchExit(): Int32Array {
  const memory = new Int32Array(new SharedArrayBuffer(2 * Int32Array.BYTES_PER_ELEMENT));
  setEnvironmentData(NAME, memory);
  process.on('exit', () => {
    Atomics.store(memory, IS_EXITING, 1);
    for (let open; (open = Atomics.load(memory, OPEN_ENVIRONMENTS)) > 0;) {
      new BroadcastChannel(NAME).unref().postMessage('exit');
      if (Atomics.wait(memory, OPEN_ENVIRONMENTS, open, MAX_CLOSE_MS) === 'timed-out') return;
    }
  });
  return memory;
}

/** Calls the listener on a writer thread when the process is about to exit. */
export function onProcessExit(listener: () => void): void {
  new BroadcastChannel(NAME).unref().onmessage = listener;
}

/** Runs a checkpoint, which an exit of the process waits for. Once the exit has begun, no further checkpoint runs. */
export async function delayingExit<Result>(write: () => Promise<Result>): Promise<Result | undefined> {
  Atomics.add(shared, OPEN_ENVIRONMENTS, 1);
  try {
    return Atomics.load(shared, IS_EXITING) === 0 ? await write() : undefined;
  } finally {
    Atomics.sub(shared, OPEN_ENVIRONMENTS, 1);
    Atomics.notify(shared, OPEN_ENVIRONMENTS);
  }
}
