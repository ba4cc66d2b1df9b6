/** `grevy coverage npx vitest run`: runs tests that use @grevy/testing, and shows their coverage of the models. */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  COVERAGE_VARIABLE,
  coverageOf,
  lcovOf,
  partText,
  percentOf,
  readCoverage,
  shareOf,
  type CoveredFile,
  type PartKind,
} from '@grevy/testing/coverage';
import { CommandFailure, UsageFailure } from '../../terminal/failure.js';
import { lineWidth } from '../../terminal/output.js';
import { formatLines, formatName } from '../../terminal/format-text.js';
import { reportPage } from '../../terminal/report-page.js';
import { runAttached } from '../../terminal/run-attached.js';
import { tableText } from '../../terminal/table.js';

interface CoverageOptions {
  readonly min: string;
  readonly output: string;
}

/**
 * Runs the test command, and reports its coverage of the models.
 * @throws CommandFailure if the tests fail, use no engine, or cover less than the required share
 */
export async function coverage(command: readonly string[], options: CoverageOptions): Promise<void> {
  const min = percentFrom(options.min);
  const directory = await mkdtemp(join(tmpdir(), 'grevy-coverage-'));
  let exitCode: number;
  let files: readonly CoveredFile[];
  try {
    exitCode = await runAttached(command, { [COVERAGE_VARIABLE]: directory });
    files = coverageOf(await readCoverage(directory));
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
  if (files.length > 0) await report(files, options.output);
  if (exitCode !== 0) throw new CommandFailure('The tests have failed.');
  if (files.length === 0) {
    throw new CommandFailure(
      'The tests did not use a test engine, or did not close it. `await using engine = …` closes it automatically.',
    );
  }
  const all = percentOf(shareOf(files.flatMap(({ parts }) => parts)));
  if (all < min) throw new CommandFailure(`The tests cover ${all} % of the models; --min requires ${min} %.`);
}

function percentFrom(text: string): number {
  const percent = Number(text);
  if (/^\d{1,3}$/.test(text) && percent <= 100) return percent;
  throw new UsageFailure(`--min needs a whole number from 0 to 100, but was "${text}"`);
}

async function report(files: readonly CoveredFile[], directory: string): Promise<void> {
  const share = (kind: PartKind) => (file: CoveredFile) => {
    const { passed, all } = shareOf(file.parts, kind);
    return all === 0 ? '' : `${passed} of ${all}`;
  };
  const missed = (file: CoveredFile): string =>
    file.parts
      .filter(({ passes }) => passes === 0)
      .map((part) => formatName(partText(part)))
      .join(', ');
  const table = tableText(
    [
      { title: 'FILE', cell: ({ name }) => name },
      { title: 'COVERED', cell: ({ parts }) => `${percentOf(shareOf(parts))} %` },
      { title: 'ELEMENTS', cell: share('element') },
      { title: 'FLOWS', cell: share('flow') },
      { title: 'CONDITIONS', cell: share('condition') },
      { title: 'RULES', cell: share('rule') },
      { title: 'NOT COVERED', cell: missed, canBeCut: true },
    ],
    files,
    lineWidth(),
  );
  await mkdir(directory, { recursive: true });
  const page = join(directory, 'index.html');
  await writeFile(page, await reportPage('coverage', files));
  await writeFile(join(directory, 'lcov.info'), lcovOf(files));
  process.stdout.write(formatLines(`${table}\n\nDiagrams: ${page}\n`));
}
