/** The settings of V8's garbage collector for a server (ADR 4). */
import { getHeapStatistics, setFlagsFromString } from 'node:v8';

const FLAGS = [
  // Without this flag, V8 lets the heap grow to four times its live size on a machine with much memory.
  { setting: '--heap-growing-percent=70', unless: /heap-growing-percent/ },
  // Without this flag, a burst of waiting requests convinces V8 that request objects are long-lived. V8 then allocates all later
  // ones in the old generation. A finished request and its variables would stay in memory until the next full collection.
  { setting: '--no-allocation-site-pretenuring', unless: /allocation-site-pretenuring/ },
];

/**
 * Makes V8 collect the young generation before it is full. A high heap limit makes that generation up to four
 * times as large, and a running process cannot shrink it. With early collections, most of it is never used, and so takes no
 * physical memory.
 */
const EARLY_SCAVENGES = { setting: '--minor-gc-task-trigger=25', unless: /minor-gc-task|semi-space-size/ };
const LARGE_HEAP_BYTES = 2 ** 31;

/**
 * Tunes V8's garbage collector, without overriding flags given at start-up. This affects all threads, so only a process that runs
 * nothing but the server may call it. Call it after the threads have started: once a flag has changed, a new thread has to
 * recompile the modules of Node.js.
 */
export function tuneGarbageCollection({ execArgv, env } = process): void {
  const given = [...execArgv, env['NODE_OPTIONS']].join(' ').replaceAll('_', '-');
  const hasLargeYoungGeneration = getHeapStatistics().heap_size_limit >= LARGE_HEAP_BYTES;
  for (const { setting, unless } of hasLargeYoungGeneration ? [...FLAGS, EARLY_SCAVENGES] : FLAGS) {
    if (!unless.test(given)) setFlagsFromString(setting);
  }
}
