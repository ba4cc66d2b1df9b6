// Runs the benchmarks that the arguments name, or all of them, one after the other (docs/contributing/benchmarks.md).
import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { BENCHMARKS, commandOf } from './harness/benchmarks.mjs';

const { values, positionals } = parseArgs({
  options: { quick: { type: 'boolean' } },
  allowPositionals: true,
});
const all = Object.keys(BENCHMARKS);
const unknown = positionals.find((name) => !all.includes(name));
if (unknown !== undefined) {
  console.error(`There is no benchmark "${unknown}". The benchmarks are ${all.join(', ')}.`);
  process.exit(1);
}

for (const name of positionals.length > 0 ? positionals : all) {
  const { args, env } = commandOf(name, values.quick);
  if (spawnSync(process.execPath, args, { env, stdio: 'inherit' }).status === 0) continue;
  console.error(`The benchmark ${name} has failed.`);
  process.exitCode = 1;
}
