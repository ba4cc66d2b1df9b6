// Judges and summarizes the results that `result-reporter.mjs` writes.
import { hasLongTests } from './tiers.mjs';

const SLOWEST_FILES = 10;
/** A unit test that takes more CPU time than this belongs to the long tests. */
const MAX_QUICK_CPU_MS = 500;
/** A test needs this reserve, because machines that run CI differ by almost as much. */
const MIN_TIMEOUT_PER_DURATION = 3;
const MAX_ERROR_LENGTH = 1_000;

const testsWith = (wanted, files) =>
  files.flatMap(({ path, tests }) =>
    tests.filter(({ status }) => status === wanted).map((test) => ({ path, ...test })),
  );

/** Vitest reports the tests that a job has not selected as skipped, although another job runs them. */
export const selectedBy = ({ isLong }, files) =>
  files.map((file) => ({
    ...file,
    tests: file.tests.filter((test) => isLong === undefined || test.isLong === isLong),
  }));

/** Vitest reports results in batches, so the test that hangs may be a later one than the first without a result. */
function placeOfHang({ tests }) {
  if (tests.length === 0) return 'while it was imported';
  const unfinished = tests.find(({ isPending }) => isPending);
  return unfinished === undefined ? 'after its last test' : `in or after '${unfinished.name}'`;
}

/** The reasons why a job is red, besides its failed tests. */
export function problemsOf(job, { hasPassed, results }) {
  const problems = results.flatMap((file) => {
    if (file.hasTimedOut) return [`${file.path} timed out ${placeOfHang(file)}.`];
    if (file.tests.some(({ isLong }) => isLong) && !hasLongTests(file.path))
      return [`CI would not find the long tests of ${file.path}. Write tags: 'long' in that file.`];
    const isUnexplained = file.hasFailed && testsWith('failed', [file]).length === 0;
    return isUnexplained ? [`${file.path} failed outside of its tests.`] : [];
  });
  const subject = job.files.length === 1 ? job.files[0] : `the ${job.tier} tier`;
  if (!hasPassed && !results.some(({ hasFailed }) => hasFailed))
    problems.push(`Vitest failed in ${subject}.`);
  else if (results.length !== job.files.length) problems.push(`Vitest did not run all files of ${subject}.`);
  return problems;
}

/**
 * The skipped tests that no entry of the list allows. A file that has failed is reported already, and its hooks may be why
 * its tests did not run.
 * @param allowed each entry has a `file` and a part of the name of its `test`
 */
export function unexpectedSkips(files, allowed) {
  return testsWith(
    'skipped',
    files.filter(({ hasFailed }) => !hasFailed),
  )
    .filter(({ path, name }) => !allowed.some(({ file, test }) => file === path && name.includes(test)))
    .map(({ path, name }) => `${path} > ${name}`);
}

export function slowestFiles(files) {
  return files
    .toSorted((a, b) => b.seconds - a.seconds)
    .slice(0, SLOWEST_FILES)
    .map(({ path, seconds }) => `${seconds.toFixed(0).padStart(5)} s  ${path}`);
}

/** Names the unit tests that lack the tag `long`. Only `setup/cpu-time.ts` of the unit tier measures their CPU time. */
export function untaggedLongTests(files) {
  return testsWith('passed', files)
    .filter(({ isLong, cpuMs = 0 }) => !isLong && cpuMs > MAX_QUICK_CPU_MS)
    .map(
      ({ path, name, cpuMs }) =>
        `Needs the tag long: ${path} > ${name} (${Math.round(cpuMs)} ms of CPU time)`,
    );
}

/** Names the tests that have passed, but would time out on a slower machine. */
export function testsNearTimeout(files) {
  const seconds = (ms) => Math.round(ms / 1000);
  return testsWith('passed', files)
    .filter(({ durationMs, timeoutMs }) => timeoutMs > 0 && timeoutMs < durationMs * MIN_TIMEOUT_PER_DURATION)
    .map(
      ({ path, name, durationMs, timeoutMs }) =>
        `Near its timeout: ${path} > ${name} (${seconds(durationMs)} of ${seconds(timeoutMs)} s)`,
    );
}

/**
 * The system and end-to-end files whose time says how long they take in CI: they have passed with their default counts, and
 * no missing tool has made them skip a test.
 */
export const representativeFiles = (files, allowedSkips) =>
  files.filter(
    (file) =>
      ['system', 'e2e'].includes(file.tier) &&
      !file.hasFailed &&
      file.env === undefined &&
      unexpectedSkips([file], allowedSkips).length === 0,
  );

/** A CI service may keep only the end of the output, so the summary repeats the error. */
function describeFailure({ path, name, error = 'unknown error' }) {
  return `${path} > ${name}: ${error.replace(/\s+/g, ' ').slice(0, MAX_ERROR_LENGTH)}`;
}

function describeMissing(dataSets) {
  const sources = dataSets.map(({ repository }) => `github.com/${repository}`).join(', ');
  return `Some tests need the public test files of ${sources}; \`npm run test:data\` fetches them.`;
}

/** Names everything that did not pass. Each problem counts as a failed test, so the last line never looks better than the run was. */
export function verdict(files, problems, missingData = []) {
  const named = (status) => testsWith(status, files).map(({ path, name }) => `${path} > ${name}`);
  const failures = [...testsWith('failed', files).map(describeFailure), ...problems];
  const skipped = named('skipped').length;
  const lines = [
    ...files.flatMap((file) => {
      const count = testsWith('skipped', [file]).length;
      return count === 0 ? [] : [`Skipped: ${count} of ${file.tests.length} tests of ${file.path}`];
    }),
    ...(skipped > 0 && missingData.length > 0 ? [describeMissing(missingData)] : []),
    ...named('expected failure').map((name) => `Expected failure: ${name}`),
    ...failures.map((failure) => `Failed: ${failure}`),
    '',
    `${named('passed').length} passed, ${failures.length} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`,
  ];
  return { isGreen: failures.length === 0, lines };
}
