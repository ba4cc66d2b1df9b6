/** The settings of V8's garbage collector for a server (ADR 4). */
import { getHeapStatistics, setFlagsFromString } from 'node:v8';

const FLAGS = [
  // On a machine with much memory, V8 would let the heap grow to four times its live size.
  { setting: '--heap-growing-percent=70', unless: /heap-growing-percent/ },
  // After a burst in which requests have waited, V8 would allocate their objects in the old generation for good. Each dead one
  // then keeps its request and its variables alive until the next full collection.
  { setting: '--no-allocation-site-pretenuring', unless: /allocation-site-pretenuring/ },
];

/**
 * From Node.js 24 on, the young generation of a large heap is up to four times as large. A running process cannot reduce that
 * size, but the pages that an earlier collection leaves untouched take no memory.
 */
const EARLY_SCAVENGES = { setting: '--minor-gc-task-trigger=25', unless: /minor-gc-task|semi-space-size/ };
const LARGE_HEAP_BYTES = 2 ** 31;

/**
 * For a process that is a server and nothing else: it holds for all of its threads. Call it when they have started, since V8
 * compiles the modules of the platform anew once a flag has changed. A flag that Node.js was started with stays.
 */
export function tuneGarbageCollection({ execArgv, env, versions } = process): void {
  const given = [...execArgv, env['NODE_OPTIONS']].join(' ').replaceAll('_', '-');
  const hasLargeYoungGeneration =
    Number.parseInt(versions.node) >= 24 && getHeapStatistics().heap_size_limit >= LARGE_HEAP_BYTES;
  for (const { setting, unless } of hasLargeYoungGeneration ? [...FLAGS, EARLY_SCAVENGES] : FLAGS) {
    if (!unless.test(given)) setFlagsFromString(setting);
  }
}
