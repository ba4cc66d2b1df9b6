// Processor time of a process, of its main thread and of its children, as Linux counts it.
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

/** A process rests when it uses less than a tenth of a processor for so long, in ms. The read model writes after 500. */
const REST_MS = 550;

/** In ms, since they began. Threads that have ended are not in it. */
export function processorTime(pid) {
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ').filter(Boolean);
  const threads = readdirSync(`/proc/${pid}/task`);
  return {
    mainThread: threadTime(pid, pid),
    process: sum(threads.map((thread) => threadTime(pid, thread))),
    children: sum(children.map((child) => processorTime(child).process)),
  };
}

/** What was used between two looks, for each of `count` things. */
export function usedBetween(before, after, count) {
  return Object.fromEntries(Object.keys(before).map((name) => [name, (after[name] - before[name]) / count]));
}

/** Resolves when a process has done what it was behind with. */
export async function untilAtRest(pid) {
  for (;;) {
    const before = processorTime(pid).process;
    await sleep(REST_MS);
    if (processorTime(pid).process - before < REST_MS / 10) return;
  }
}

function threadTime(pid, thread) {
  try {
    return Number(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8').split(' ')[0]) / 1e6;
  } catch {
    return 0; // it has just ended
  }
}

function sum(values) {
  return values.reduce((total, value) => total + value, 0);
}
