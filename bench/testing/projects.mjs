// What the size of a project costs, in this version and in the last release: the CPU time of a unit test and of a save in
// `grevy dev`, against those with one model, and whether `check` and `types` succeed. Each model has ELEMENTS flow nodes.
// `saveClaims` uses copies of a realistic application instead, with calls, forms, decisions and a contract.
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { cpuTimer } from '../harness/cpu-time.mjs';
import { cpuMsOf } from '../harness/process-usage.mjs';
import { print } from '../harness/result.mjs';
import { selected, sizeOf } from '../harness/settings.mjs';
import { round } from '../harness/statistics.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { comparedBundles } from '../side-by-side/released.mjs';
import { PROCESSES_PER_APPLICATION, saveClaimsFile, writeClaimsProject } from './claims-project.mjs';
import { modelOf, withDev } from './dev-project.mjs';

const ELEMENTS = sizeOf('ELEMENTS', 40);
const TESTED_MODELS = sizeOf('TESTED_MODELS', 30);
const SAVED_MODELS = sizeOf('SAVED_MODELS', 60);
const CHECKED_MODELS = sizeOf('CHECKED_MODELS', 300);
const TESTS = sizeOf('TESTS', 100);
const SAVES = sizeOf('SAVES', 5);

const tasks = Array.from({ length: ELEMENTS - 2 }, (_, index) => `task${index}`);
const save = (folder, id, version) => writeFileSync(join(folder, `${id}.bpmn`), modelOf(id, tasks, version));

const ORDERS = {
  savedId: 'order0',
  write: (folder, models) => {
    for (let index = 0; index < models; index++) save(folder, `order${index}`, 1);
  },
  save: (folder, version) => save(folder, 'order0', version),
};
const CLAIMS = {
  savedId: 'claim0',
  write: (folder, models) => writeClaimsProject(folder, Math.ceil(models / PROCESSES_PER_APPLICATION)),
  save: (folder, version) => saveClaimsFile(folder, 0, 'claim.bpmn', version),
};

function projectOf(models, kind = ORDERS) {
  const folder = temporaryDirectory();
  writeFileSync(join(folder, 'tsconfig.json'), '{}');
  kind.write(folder, models);
  return folder;
}

async function testMs(bundle, folder) {
  const { TestEngine } = await import(`${bundle}/testing/index.js`);
  let cpuMs;
  // The first half warms up.
  for (let count = 0; count < 2 * TESTS; count++) {
    if (count === TESTS) cpuMs = cpuTimer();
    const engine = await TestEngine.start();
    await engine.deploy(folder);
    for (const type of tasks) engine.jobs(type).complete();
    const order = await engine.start('order0', { total: 1 });
    if (order.state !== 'completed') throw new Error(`The instance is ${order.state}`);
    await engine.close();
  }
  return cpuMs() / TESTS;
}

function saveMs(bundle, folder, kind) {
  return withDev(bundle, folder, async ({ pid, printed }) => {
    let beforeMs;
    for (let count = 0; count < 2 * SAVES; count++) {
      if (count === SAVES) beforeMs = cpuMsOf(pid);
      kind.save(folder, count + 2);
      await printed(`Deployed process ${kind.savedId}, version ${count + 2}.`);
      await printed('grevy-types.d.ts');
      await delay(100);
    }
    return (cpuMsOf(pid) - beforeMs) / SAVES;
  });
}

async function againstOne(measure, bundle, models, kind = ORDERS) {
  const manyMs = await measure(bundle, projectOf(models, kind), kind);
  const oneMs = await measure(bundle, projectOf(1, kind), kind);
  return { models, oneMs: round(oneMs), manyMs: round(manyMs), factor: round(manyMs / oneMs) };
}

function outcomeOf(bundle, command) {
  const options = { cwd: projectOf(CHECKED_MODELS), encoding: 'utf8', maxBuffer: Infinity };
  const beforeMs = cpuMsOf(process.pid, { withEndedChildren: true });
  const { status, stdout } = spawnSync(process.execPath, [`${bundle}/main.js`, command, '.'], options);
  const cpuMs = cpuMsOf(process.pid, { withEndedChildren: true }) - beforeMs;
  return {
    models: CHECKED_MODELS,
    succeeds: status === 0,
    cpuMs,
    lastLine: stdout.trim().split('\n').at(-1),
  };
}

const CASES = {
  unitTest: (bundle) => againstOne(testMs, bundle, TESTED_MODELS),
  save: (bundle) => againstOne(saveMs, bundle, SAVED_MODELS),
  saveClaims: (bundle) => againstOne(saveMs, bundle, SAVED_MODELS, CLAIMS),
  check: (bundle) => outcomeOf(bundle, 'check'),
  types: (bundle) => outcomeOf(bundle, 'types'),
};

const results = {};
for (const [name, measure] of selected(Object.entries(CASES)))
  for (const [product, bundle] of comparedBundles()) (results[name] ??= {})[product] = await measure(bundle);
print(results);
