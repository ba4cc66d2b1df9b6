// A reporter for Vitest that writes the results to a file, and ends the run when a test file hangs. Vitest's own timeouts run in
// the process of the test, so they miss a loop that never yields, and an import that never returns.
import { writeFileSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { printStacks } from './print-stacks.mjs';

const DEFAULT_FILE_TIMEOUT_MINUTES = 30;
const FILE_TIMEOUT_MS =
  60_000 * Number(process.env.GREVY_FILE_TIMEOUT_MINUTES || DEFAULT_FILE_TIMEOUT_MINUTES);

/**
 * The message of an assertion abbreviates a list to its length, so the differing lines follow it. A cause comes first, because the
 * summary cuts a long text, such as the counterexample of a property.
 */
function describe({ message, diff = '', cause }) {
  const differences = stripVTControlCharacters(diff).match(/^[-+] {2,}.*/gm) ?? [];
  const text = [message, ...differences].join(' ');
  return cause?.message === undefined ? text : `${describe(cause)} This caused: ${text}`;
}

function resultOf(test) {
  const { state, errors } = test.result();
  const name = test.fullName;
  if (state === 'passed' && test.meta().isExpectedFailure) return { name, status: 'expected failure' };
  if (state === 'failed') return { name, status: state, error: errors[0] && describe(errors[0]) };
  return state === 'pending' ? { name, status: 'skipped', isPending: true } : { name, status: state };
}

export default class ResultReporter {
  #running = new Map();
  #results = [];
  /** Printing the stacks ends the workers, which must not change the results. */
  #isAborted = false;

  onTestModuleQueued(file) {
    const timer = setTimeout(() => this.#abort(file.moduleId), FILE_TIMEOUT_MS).unref();
    this.#running.set(file.moduleId, { file, timer, startMs: performance.now() });
  }

  onTestModuleCollected(file) {
    this.#running.get(file.moduleId).file = file;
  }

  onTestModuleEnd(file) {
    this.#record(file, { hasFailed: file.state() === 'failed' });
  }

  onTestRunEnd() {
    if (!this.#isAborted) writeFileSync(process.env.GREVY_TEST_REPORT, JSON.stringify(this.#results));
  }

  #record(file, outcome) {
    const { timer, startMs } = this.#running.get(file.moduleId);
    clearTimeout(timer);
    this.#results.push({
      path: file.relativeModuleId,
      seconds: (performance.now() - startMs) / 1000,
      tests: Array.from(file.children.allTests(), (test) => ({
        ...resultOf(test),
        isLong: test.tags.includes('long'),
        cpuMs: test.meta().cpuMs,
        durationMs: test.diagnostic()?.duration,
        timeoutMs: test.options.timeout,
      })),
      ...outcome,
    });
  }

  async #abort(moduleId) {
    this.#record(this.#running.get(moduleId).file, { hasFailed: true, hasTimedOut: true });
    this.onTestRunEnd();
    this.#isAborted = true;
    await printStacks();
    process.exit(1);
  }
}
