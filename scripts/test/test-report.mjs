// What the JSON report of Vitest says about a run: the tally, the slowest files, and the skips that CI does not allow.
import { existsSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';

const SLOWEST_FILES = 10;

/** The test files of a report; none if Vitest ended before it wrote one. */
export function readReport(report, root) {
  if (!existsSync(report)) return [];
  return JSON.parse(readFileSync(report, 'utf8')).testResults.map((file) => ({
    path: relative(root, file.name).replaceAll('\\', '/'),
    hasFailed: file.status === 'failed',
    seconds: (file.endTime - file.startTime) / 1000,
    tests: file.assertionResults.map(({ fullName, status }) => ({
      name: fullName,
      status: status === 'passed' || status === 'failed' ? status : 'skipped',
    })),
  }));
}

/**
 * The skipped tests that no entry of the list allows. A file that has failed is reported already, and its hooks may be why
 * its tests did not run.
 * @param allowed each entry has a `file`, a part of the name of its `test`, and a `reason`
 */
export function unexpectedSkips(files, allowed) {
  return files
    .filter(({ hasFailed }) => !hasFailed)
    .flatMap(({ path, tests }) =>
      tests
        .filter(({ status }) => status === 'skipped')
        .filter(({ name }) => !allowed.some(({ file, test }) => file === path && name.includes(test)))
        .map(({ name }) => `${path} > ${name}`),
    );
}

export function slowestFiles(files) {
  return files
    .toSorted((a, b) => b.seconds - a.seconds)
    .slice(0, SLOWEST_FILES)
    .map(({ path, seconds }) => `${seconds.toFixed(0).padStart(5)} s  ${path}`);
}

export function tallyLine(files, otherFailures) {
  const tests = files.flatMap((file) => file.tests);
  const count = (wanted) => tests.filter(({ status }) => status === wanted).length;
  const failed = count('failed') + otherFailures;
  const skipped = count('skipped') > 0 ? `, ${count('skipped')} skipped` : '';
  return { failed, line: `${count('passed')} passed, ${failed} failed${skipped}` };
}
