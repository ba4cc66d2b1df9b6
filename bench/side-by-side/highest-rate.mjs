// The highest steady rate at which 99 of 100 instances end in time.
import { percentiles } from '../harness/statistics.mjs';

const MAX_P99_MS = 250;
const SECONDS = Number(process.env.SUSTAINED_SECONDS ?? 300);
/** After a failed attempt, the next has this share of its rate. */
const STEP = 0.8;

/** Descends from `firstRate`, because an attempt that is too fast fails within seconds. */
export async function highestRate({ server, load }, firstRate) {
  for (let rate = Math.floor(firstRate); rate > 0; rate = Math.floor(rate * STEP)) {
    const count = rate * SECONDS;
    const before = server.usage;
    const latencies = [];
    let late = 0;
    const isLost = () => late >= count / 100;
    await load.atRate(count, rate, isLost, (ms) => {
      latencies.push(ms);
      if (ms >= MAX_P99_MS) late += 1;
    });
    const { rssMb } = server;
    await server.whenSettled();
    const { p50, p99 } = percentiles(latencies);
    console.error(`${rate} per second: ${latencies.length} instances, p50 ${p50} ms, p99 ${p99} ms`);
    if (!isLost())
      return { ...server.usageSince(before, count), instancesPerSecond: rate, p50Ms: p50, p99Ms: p99, rssMb };
  }
  throw new Error(`No rate keeps p99 under ${MAX_P99_MS} ms`);
}
