// Runs test files beside each other, but only as many as the machine can carry. A file that waits for timeouts and elections leaves
// room for others. Once the processors are busy, a further file gains no time, and makes the servers of all files miss deadlines.
import { cpus } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';

const SAMPLE_MS = 3_000;
const MIN_IDLE_SHARE = 0.25;

function processorTimes() {
  const times = cpus().map((processor) => processor.times);
  const sum = (numbers) => numbers.reduce((total, each) => total + each, 0);
  return { idle: sum(times.map(({ idle }) => idle)), total: sum(times.flatMap(Object.values)) };
}

async function haveProcessorsRoom() {
  const before = processorTimes();
  await delay(SAMPLE_MS);
  const after = processorTimes();
  return after.idle - before.idle >= MIN_IDLE_SHARE * (after.total - before.total);
}

/**
 * Calls `work` for the items in their order. Each call gets a `slot` below `limit` that no other running call has.
 * @param hasRoom watches the machine for a while, and says whether it could do more
 */
export async function sideBySide(items, work, limit, hasRoom = haveProcessorsRoom) {
  const running = new Map();
  for (const item of items) {
    if (running.size === limit) await Promise.race(running.values());
    while (running.size > 0 && !(await Promise.race([hasRoom(), Promise.all(running.values())])));
    const slot = [...Array(limit).keys()].find((each) => !running.has(each));
    running.set(
      slot,
      work(item, { slot }).finally(() => running.delete(slot)),
    );
  }
  await Promise.all(running.values());
}
