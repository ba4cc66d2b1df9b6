// Runs unit tests on code that has a switch for each mutant of a sample. One Vitest serves all runs, each in a new process.
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { loadConfigFromFile, normalizePath } from 'vite';
import { createVitest } from 'vitest/node';
import { OLDEST_NODE, ROOT } from '../workspace.mjs';
import { withSwitches } from './mutants.mjs';

/** A test that fails later than this may have waited for something in vain, whatever its message says. */
const PROMPT_FAILURE_MS = 1_000;
/** A file is stopped when its tests take this much longer than five times their duration without a mutant. */
const HANG_MS = 20_000;
/** The same for loading the file, which takes long in a new process. */
const LOAD_HANG_MS = 180_000;

/** Tests run built modules, so these are replaced until the process ends. The pages have none, and are loaded from memory. */
function plant(mutants) {
  const sources = new Map();
  const originals = new Map();
  process.on('exit', () => originals.forEach((content, path) => writeFileSync(path, content)));
  for (const file of new Set(mutants.map((mutant) => mutant.file))) {
    const source = withSwitches(
      readFileSync(join(ROOT, file), 'utf8'),
      mutants.filter((mutant) => mutant.file === file),
    );
    sources.set(normalizePath(join(ROOT, file)), source);
    const built = join(ROOT, file.replace('/src/', '/dist/').replace(/\.ts$/, '.js'));
    if (!existsSync(built)) continue;
    originals.set(built, readFileSync(built));
    writeFileSync(built, transformSync(source, { loader: 'ts', target: `node${OLDEST_NODE}` }).code);
  }
  return { name: 'mutants', enforce: 'pre', load: (path) => sources.get(path) };
}

function hasFailedPromptly(module) {
  const isPrompt = (test) =>
    test.diagnostic().duration < PROMPT_FAILURE_MS &&
    !/timed? ?out|deadline/i.test(test.result().errors[0].message);
  return [...module.children.allTests('failed')].some(isPrompt);
}

export async function startRunner(mutants) {
  const folder = mkdtempSync(join(tmpdir(), 'grevy-mutants-'));
  process.on('exit', () => rmSync(folder, { recursive: true }));
  const { config } = await loadConfigFromFile({}, join(ROOT, 'vitest.config.ts'));
  const unit = config.test.projects.find(({ test }) => test.name === 'unit');
  const durations = new Map();
  let watch;
  let timer;
  const vitest = await createVitest(
    'test',
    {
      ...unit.test,
      setupFiles: ['scripts/mutation/mutant-switch.mjs', ...unit.test.setupFiles],
      config: false,
      root: ROOT,
      watch: false,
      cache: false,
      maxWorkers: 1,
      reporters: [
        {
          onTestModuleQueued: (module) => watch?.(module, LOAD_HANG_MS),
          onTestModuleStart: (module) => watch?.(module, HANG_MS),
          onTestModuleEnd: () => clearTimeout(timer),
        },
      ],
    },
    { plugins: [...unit.plugins, plant(mutants)] },
  );
  await vitest.standalone();
  const project = vitest.getRootProject();

  function runFiles(files, activeId) {
    // Vitest would also return the results of earlier runs.
    vitest.state.filesMap.clear();
    project.provide('mutation', { activeId, folder });
    return vitest.runTestSpecifications(
      files.map((file) => project.createSpecification(normalizePath(join(ROOT, file)))),
    );
  }

  return {
    /** Runs the files without a mutant. Files that fail even so are left out of all later runs. */
    async measure(files) {
      for (const module of (await runFiles(files)).testModules) {
        if (module.ok()) durations.set(module.relativeModuleId, module.diagnostic().duration);
        else console.warn(`${module.relativeModuleId} fails without a mutant, and is left out.`);
      }
      vitest.config.bail = project.config.bail = 1;
      const reached = new Set(readFileSync(join(folder, 'reached'), 'utf8').split('\n'));
      const quickestFirst = [...durations.keys()].sort((a, b) => durations.get(a) - durations.get(b));
      return ({ id }) =>
        quickestFirst.filter((file) => reached.has(`${id} ${normalizePath(join(ROOT, file))}`));
    },

    async run(files, activeId) {
      let [file] = files;
      let startedMs;
      let hasHung = false;
      // Vitest's own timeout cannot end an endless loop.
      const stop = () =>
        (hasHung = process.kill(Number(readFileSync(join(folder, 'pid'), 'utf8')), 'SIGKILL'));
      watch = ({ relativeModuleId }, timeoutMs) => {
        clearTimeout(timer);
        if (!hasHung) [file, startedMs] = [relativeModuleId, performance.now()];
        timer = setTimeout(stop, timeoutMs + 5 * durations.get(file));
      };
      const { testModules, unhandledErrors } = await runFiles(files, activeId);
      clearTimeout(timer);
      const durationMs = performance.now() - startedMs;
      const failed = testModules.find((module) => !module.ok());
      if (hasHung) return { file, outcome: 'hung', durationMs };
      if (failed === undefined && unhandledErrors.length === 0) return { outcome: 'passed', durationMs };
      return {
        file: failed?.relativeModuleId ?? file,
        outcome: failed && hasFailedPromptly(failed) ? 'failed' : 'may have timed out',
      };
    },

    close: () => vitest.close(),
  };
}
