// One run of a test command: its steps, their results, and the summary whose last line says how many tests passed and failed.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { MISSING_DATA } from '@grevy/test-support/repository/public-data.mjs';
import { ROOT } from '../workspace.mjs';
import { needsBundle } from './affected-tests.mjs';
import { ALLOWED_SKIPS } from './allowed-skips.mjs';
import { sideBySide } from './side-by-side.mjs';
import {
  problemsOf,
  representativeFiles,
  selectedBy,
  slowestFiles,
  testsNearTimeout,
  unexpectedSkips,
  untaggedLongTests,
  verdict,
} from './test-report.mjs';
import { noteMeasurements } from './test-times.mjs';
import { runVitest, WORKERS } from './vitest-process.mjs';

const IS_CI = !['', 'false', '0'].includes(process.env.CI ?? '');
/** More failed files than this have a common cause, and are not repeated. */
const MAX_REPEATED_FILES = 5;
/** These keep up a fixed load, with which their clusters fall behind for good if other files take processors from them. */
const NEED_WHOLE_MACHINE = ['e2e/scaling/journey.test.ts', 'e2e/failover/chaos.test.ts'];

/** The job as one would type it. */
const nameOf = ({ files, env = {} }) =>
  [...Object.entries(env).map((pair) => pair.join('=')), ...files].join(' ');

export class TestRun {
  #files = [];
  #problems = [];
  #notes = [];

  async step(title, work) {
    console.log(`\n== ${title}`);
    const startMs = performance.now();
    const result = await work();
    this.note(`Time of ${title}: ${Math.round((performance.now() - startMs) / 1000)} s`);
    return result;
  }

  note(line) {
    this.#notes.push(line);
  }

  fail(problem) {
    this.#problems.push(problem);
  }

  /** Runs a script with Node. @returns whether it has succeeded */
  async script(problem, args) {
    const [status] = await once(spawn(process.execPath, args, { cwd: ROOT, stdio: 'inherit' }), 'close');
    if (status !== 0) this.fail(problem);
    return status === 0;
  }

  /** @param flags those of `scripts/build/build.mjs` */
  build(...flags) {
    return this.step('the build', () =>
      this.script('The build failed.', ['scripts/build/build.mjs', ...flags]),
    );
  }

  /** Builds what the files need, and runs them. @param selection pairs of a tier and its files */
  async buildAndTest(selection) {
    const isWhole = selection.some(([tier, files]) => files.some((file) => needsBundle(tier, file)));
    if (!(await (isWhole ? this.build() : this.build('--modules')))) return;
    for (const [tier, files] of selection) await this.tier(tier, files);
  }

  /** Runs files of one tier in one process of Vitest. */
  async tier(tier, files, { title = `the ${tier} tier`, isLong } = {}) {
    if (files.length > 0) await this.step(title, () => this.job({ tier, files, isLong }));
  }

  /** Runs each file in its own process of Vitest, so that the servers which a file leaves behind end with that file. */
  endToEnd(files) {
    return this.step('the e2e tier', () =>
      this.sideBySide(files, (path, options) => this.job({ tier: 'e2e', files: [path] }, options)),
    );
  }

  /** @returns whether the job has passed */
  async job(job, options) {
    const outcome = await runVitest(job, options);
    const results = selectedBy(job, outcome.results);
    this.#files.push(
      ...results.map((file) => ({ ...file, tier: job.tier, env: job.env, isLong: job.isLong })),
    );
    const problems = problemsOf(job, outcome);
    if (IS_CI)
      problems.push(...unexpectedSkips(results, ALLOWED_SKIPS).map((name) => `CI allows no skip of ${name}`));
    this.#problems.push(...problems);
    return outcome.hasPassed && problems.length === 0;
  }

  /** Calls `work` for the files, several at a time, with the options for a job that runs beside others. */
  async sideBySide(files, work) {
    const shared = files.filter((path) => !NEED_WHOLE_MACHINE.includes(path));
    await sideBySide(shared, work, WORKERS.e2e);
    for (const path of files) if (!shared.includes(path)) await work(path);
  }

  /** Tells a fault from a test that depends on other files or on a quiet machine. The run stays red in both cases. */
  async #repeatFailedFiles() {
    const failed = this.#files.filter(({ hasFailed, hasTimedOut }) => hasFailed && !hasTimedOut);
    if (this.#files.length === 1 || failed.length > MAX_REPEATED_FILES) return;
    for (const { tier, path, env, isLong } of failed) {
      const job = { tier, files: [path], env, isLong };
      console.log(`\n== ${nameOf(job)} once more, alone`);
      const { hasPassed } = await runVitest(job);
      this.note(`Repeated: ${nameOf(job)} ${hasPassed ? 'passed' : 'failed'} alone.`);
    }
  }

  async finish() {
    await this.#repeatFailedFiles();
    noteMeasurements(representativeFiles(this.#files, ALLOWED_SKIPS));
    console.log('\n== summary');
    const { isGreen, lines } = verdict(this.#files, this.#problems, MISSING_DATA);
    const notes = [...untaggedLongTests(this.#files), ...testsNearTimeout(this.#files), ...this.#notes];
    console.log(['Slowest files:', ...slowestFiles(this.#files), '', ...notes, ...lines].join('\n'));
    process.exitCode = isGreen ? 0 : 1;
  }
}
