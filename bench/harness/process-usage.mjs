// What Linux says that a process has used, with all its threads.
import { readdirSync, readFileSync } from 'node:fs';

const MS_PER_TICK = 10;

const textOf = (pid, file) => readFileSync(`/proc/${pid}/${file}`, 'utf8');

export function cpuMsOf(pid, { withEndedChildren = false } = {}) {
  const ticks = textOf(pid, 'stat')
    .split(') ')[1]
    .split(' ')
    .slice(11, withEndedChildren ? 15 : 13);
  return ticks.reduce((total, each) => total + Number(each), 0) * MS_PER_TICK;
}

/** The memory that the system cannot take back. A process that is ending has none. */
export const anonymousMbOf = (pid) =>
  Math.round((Number(/RssAnon:\s*(\d+)/.exec(textOf(pid, 'status'))?.[1] ?? 0) * 1024) / 1e6);

export const rssMbOf = (pid) => Number(/VmRSS:\s*(\d+)/.exec(textOf(pid, 'status'))[1]) / 1_000;

/** To files and sockets. The counter for the disk alone depends on the size of the kernel's pages, and varies tenfold. */
export const writtenKbOf = (pid) => Number(/^wchar: (\d+)/m.exec(textOf(pid, 'io'))[1]) / 1_000;

/** How often its threads have gone to sleep. The threads that have ended do not count. */
export function contextSwitchesOf(pid) {
  const ofThread = (thread) => {
    try {
      return Number(/^voluntary_ctxt_switches:\s*(\d+)/m.exec(textOf(pid, `task/${thread}/status`))[1]);
    } catch {
      return 0;
    }
  };
  return readdirSync(`/proc/${pid}/task`).reduce((total, thread) => total + ofThread(thread), 0);
}

/** Such as the `nats-server` of a broker. The supervisor of slow syncs stands for the disk, and does not count. */
export const childrenOf = (pid) =>
  (textOf(pid, `task/${pid}/children`).match(/\d+/g) ?? [])
    .map(Number)
    .filter((child) => textOf(child, 'comm') !== 'slow-sync\n');
