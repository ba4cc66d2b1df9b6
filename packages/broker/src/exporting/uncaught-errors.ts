/**
 * Makes an exporter's uncaught error stop that exporter instead of its thread. All other uncaught errors are handled as usual.
 */
import { AsyncLocalStorage } from 'node:async_hooks';

type Stop = (error: unknown) => void;

const stopOfRunningCode = new AsyncLocalStorage<Stop | undefined>();

/** Runs an exporter's code. Uncaught errors of that code, or of any asynchronous work that it starts, are passed to `stop`. */
export function confined<Result>(stop: Stop, work: () => Result): Result {
  if (!process.listeners('uncaughtException').includes(onUncaught))
    process.on('uncaughtException', onUncaught);
  return stopOfRunningCode.run(stop, work);
}

/** Runs broker code that an exporter has called, so that uncaught errors of that code are not blamed on the exporter. */
export function unconfined(work: () => void): void {
  stopOfRunningCode.run(undefined, work);
}

function onUncaught(error: unknown): void {
  const stop = stopOfRunningCode.getStore();
  if (stop !== undefined) {
    stop(error);
    return;
  }
  // This error does not come from an exporter. Node.js would normally end the thread for it, but does not while this listener
  // exists. So the error is rethrown, unless the application has its own listener.
  if (process.listenerCount('uncaughtException') === 1) throw error;
}
