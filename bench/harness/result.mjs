// Prints the result of a benchmark, with the machine that it ran on.
import { cpus, loadavg, totalmem } from 'node:os';

function machine() {
  const [cpu] = cpus();
  return {
    cpu: cpu?.model ?? 'unknown',
    cores: cpus().length,
    memoryGiB: Math.round(totalmem() / 2 ** 30),
    node: process.version,
    platform: `${process.platform} ${process.arch}`,
    loadAverageAtEnd: Number(loadavg()[0]?.toFixed(2)),
  };
}

/** One benchmark prints one JSON object. */
export function print(result) {
  console.log(
    JSON.stringify({ benchmark: process.env.BENCH_NAME, ...result, machine: machine() }, undefined, 2),
  );
}
