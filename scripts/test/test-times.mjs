// The seconds that each system and end-to-end file takes. A run only notes its measurements, and `npm run test:times` records
// them later: if a run changed the recorded times itself, files would move between the shards that have and have not run yet.
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ROOT } from '../workspace.mjs';
import { testFiles } from './tiers.mjs';

const RECORDED = join(ROOT, 'scripts/test/test-times.json');
const MEASURED = join(ROOT, '.cache/measured-test-times.jsonl');

/** A file without a recorded time counts as an average one. */
const DEFAULT_SECONDS = 35;

export const secondsIn = (times) => (path) => times[path] ?? DEFAULT_SECONDS;

export const recordedTimes = () => JSON.parse(readFileSync(RECORDED, 'utf8'));

/** @param files results, each with its `path` and its `seconds` */
export function noteMeasurements(files) {
  mkdirSync(dirname(MEASURED), { recursive: true });
  appendFileSync(MEASURED, files.map(({ path, seconds }) => `${JSON.stringify([path, seconds])}\n`).join(''));
}

/**
 * The last measurement of a file replaces its recorded time, and files that no longer exist are dropped.
 * @param measurements pairs of a path and its seconds
 */
export function updatedTimes(recorded, measurements, paths) {
  const times = { ...recorded, ...Object.fromEntries(measurements) };
  const known = paths.filter((path) => path in times).sort();
  return Object.fromEntries(known.map((path) => [path, Math.ceil(times[path])]));
}

/** @returns the number of files that were measured since the last call, and the number that still have no time */
export function recordMeasurements() {
  const lines = existsSync(MEASURED) ? readFileSync(MEASURED, 'utf8').split('\n').slice(0, -1) : [];
  const measurements = new Map(lines.map((line) => JSON.parse(line)));
  const paths = [...testFiles('system'), ...testFiles('e2e')];
  const times = updatedTimes(recordedTimes(), measurements, paths);
  writeFileSync(RECORDED, `${JSON.stringify(times, undefined, 2)}\n`);
  rmSync(MEASURED, { force: true });
  return {
    measured: paths.filter((path) => measurements.has(path)).length,
    unknown: paths.filter((path) => !(path in times)).length,
  };
}
