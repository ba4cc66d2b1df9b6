/**
 * An error that an exporter does not catch stops that exporter, and not the thread that it runs on. Any other goes its usual way.
 *
 * On Node.js 20 and 22 this slows every promise of the thread from the first use on.
 */
import { AsyncLocalStorage } from 'node:async_hooks';

type Stop = (error: unknown) => void;

const stopOfRunningCode = new AsyncLocalStorage<Stop | undefined>();

/** Runs code of an exporter: `stop` gets what it, or anything that it starts, does not catch. */
export function confined<Result>(stop: Stop, work: () => Result): Result {
  if (!process.listeners('uncaughtException').includes(onUncaught))
    process.on('uncaughtException', onUncaught);
  return stopOfRunningCode.run(stop, work);
}

/** Runs code of the broker that an exporter has called: its errors are not the exporter's. */
export function unconfined(work: () => void): void {
  stopOfRunningCode.run(undefined, work);
}

function onUncaught(error: unknown): void {
  const stop = stopOfRunningCode.getStore();
  if (stop !== undefined) {
    stop(error);
    return;
  }
  // With a listener the platform does not end the thread any more. An application that has one of its own decides itself.
  if (process.listenerCount('uncaughtException') === 1) throw error;
}
