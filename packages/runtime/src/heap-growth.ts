/** How far the heap may grow between two full collections (ADR 100). */
import { setFlagsFromString } from 'node:v8';

/** Left to itself on a machine with much memory, V8 waits for four times what is alive. */
const HEAP_GROWTH_PERCENT = 70;

/**
 * For a process that is a server and nothing else: it holds for all of its threads. Call it when they have started, since V8
 * compiles the modules of the platform anew once a flag has changed. A flag that Node.js was started with stays.
 */
export function limitHeapGrowth(): void {
  if (process.execArgv.some((flag) => /^--heap[-_]growing[-_]percent/.test(flag))) return;
  setFlagsFromString(`--heap-growing-percent=${HEAP_GROWTH_PERCENT}`);
}
