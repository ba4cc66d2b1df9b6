// One run of a test command: its steps, their results, and the summary whose last line says how many tests passed and failed.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { ROOT } from '../workspace.mjs';
import { slowestFiles, tallyLine, unexpectedSkips } from './test-report.mjs';
import { runVitest, WORKERS } from './vitest-process.mjs';

const IS_CI = !['', 'false', '0'].includes(process.env.CI ?? '');
const ALLOWED_SKIPS = JSON.parse(readFileSync(new URL('allowed-skips.json', import.meta.url), 'utf8'));
/** More failed files than this have a common cause, and are not repeated. */
const MAX_REPEATED_FILES = 5;

/** The job as one would type it. */
const nameOf = ({ files, env = {} }) =>
  [...Object.entries(env).map((pair) => pair.join('=')), ...files].join(' ');

export class TestRun {
  #files = [];
  /** Whatever fails besides a test counts as one failed test, so that the last line never looks better than the run was. */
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

  build() {
    return this.step('the build', () => this.script('The build failed.', ['scripts/build/build.mjs']));
  }

  /** Runs files of one tier in one process of Vitest. */
  async tier(tier, files, title = `the ${tier} tier`) {
    if (files.length > 0) await this.step(title, () => this.job({ tier, files }));
  }

  /** @returns whether the job has passed; undefined if its time ran out */
  async job(job, options) {
    const outcome = await runVitest(job, options);
    if (outcome === undefined) return undefined;
    const { hasPassed, results } = outcome;
    this.#files.push(...results.map((file) => ({ ...file, tier: job.tier, env: job.env })));
    const problems = results
      .filter(({ hasFailed, tests }) => hasFailed && !tests.some(({ status }) => status === 'failed'))
      .map(({ path }) => `${path} failed outside of its tests.`);
    const subject = job.files.length === 1 ? job.files[0] : `the ${job.tier} tier`;
    if (!hasPassed && !results.some(({ hasFailed }) => hasFailed))
      problems.push(`Vitest failed in ${subject}.`);
    else if (results.length !== job.files.length)
      problems.push(`Vitest did not run all files of ${subject}.`);
    if (IS_CI)
      problems.push(...unexpectedSkips(results, ALLOWED_SKIPS).map((name) => `CI allows no skip of ${name}`));
    this.#problems.push(...problems);
    return hasPassed && problems.length === 0;
  }

  /** Calls `work` for the items in their order, several at a time, with the options for a job that runs beside others. */
  async sideBySide(items, work) {
    const waiting = items.values();
    const worker = async (_, slot) => {
      for (const item of waiting) await work(item, { slot });
    };
    await Promise.all(Array.from({ length: WORKERS.e2e }, worker));
  }

  /** Tells a fault from a test that depends on other files or on a quiet machine. The run stays red in both cases. */
  async #repeatFailedFiles() {
    const failed = this.#files.filter(({ hasFailed }) => hasFailed);
    if (this.#files.length === 1 || failed.length > MAX_REPEATED_FILES) return;
    for (const { tier, path, env } of failed) {
      const job = { tier, files: [path], env };
      console.log(`\n== ${nameOf(job)} once more, alone`);
      const { hasPassed } = await runVitest(job);
      this.note(`Repeated: ${nameOf(job)} ${hasPassed ? 'passed' : 'failed'} alone.`);
    }
  }

  async finish() {
    await this.#repeatFailedFiles();
    console.log('\n== summary');
    console.log(['Slowest files:', ...slowestFiles(this.#files), '', ...this.#notes].join('\n'));
    for (const { path, tests } of this.#files) {
      for (const { status, name } of tests) if (status === 'failed') console.log(`Failed: ${path} > ${name}`);
    }
    for (const problem of this.#problems) console.log(`Failed: ${problem}`);
    const { line, failed } = tallyLine(this.#files, this.#problems.length);
    console.log(`\n${line}`);
    process.exitCode = failed === 0 ? 0 : 1;
  }
}
