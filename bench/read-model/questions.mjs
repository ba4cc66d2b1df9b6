// How long answers take when much has happened: the lists, counts and instances that people look at, over the thread that
// answers in a server. `cpuMs` is the mean processor time of an answer, which is steady on a busy machine. INSTANCES sets how
// many are finished; a hundredth of them runs. HISTORY names a directory that is kept. ROUNDS says how often a query runs at most.
// Searches by words have a read model of their own, with as many running claims as CLAIMS says.
// PRODUCT names a released commit that answers instead of this version. It gets a copy of the history with a row for each variable.
import { copyFileSync, existsSync, mkdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { SYSTEM_RUNTIME } from '../../packages/runtime/dist/index.js';
import { cpuTimer } from '../harness/cpu-time.mjs';
import { print } from '../harness/result.mjs';
import { selected, sizeOf } from '../harness/settings.mjs';
import { median, percentile, round } from '../harness/statistics.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { buildReleased } from '../side-by-side/released.mjs';
import { questionsAbout } from './asked.mjs';
import { QUESTIONS_ABOUT_CLAIMS, writeClaims } from './claims.mjs';
import { rewriteAsRows } from './start-variables.mjs';
import { writeHistory } from './write-history.mjs';

const { PRODUCT } = process.env;
const product = PRODUCT === undefined ? '../..' : buildReleased(PRODUCT);
const { publicReadModel, startReadModel } = await import(`${product}/packages/read-model/dist/index.js`);

const finished = sizeOf('INSTANCES', 10_000_000);
const size = {
  finished,
  running: Math.ceil(finished / 100),
  definitions: Math.min(5_000, Math.ceil(finished / 10)),
  elementsOfLargest: Math.min(20_000, finished),
  callDepth: 50,
  hasOrders: true,
};
const claims = sizeOf('CLAIMS', size.running);
const ROUNDS = sizeOf('ROUNDS', 40);
/** A question that takes long is asked less often, but so often that it is no chance. */
const MAX_MS_PER_QUESTION = 10_000;
const MIN_ROUNDS = 5;

const root = process.env.HISTORY ?? temporaryDirectory();
const answers = {};

/** Writes the read model of a directory unless it exists, and returns its file. */
function written(directory, write) {
  const file = join(directory, 'read-model.db');
  mkdirSync(directory, { recursive: true });
  if (!existsSync(file)) write(file);
  return file;
}

async function askAll(file, questions) {
  const { readModel: stored, close } = await startReadModel({
    directory: dirname(file),
    runtime: SYSTEM_RUNTIME,
  });
  const readModel = publicReadModel(stored);
  for (const [name, ask] of questions) {
    const times = [];
    const cpuMs = cpuTimer();
    let spentMs = 0;
    while (times.length < ROUNDS && (times.length < MIN_ROUNDS || spentMs < MAX_MS_PER_QUESTION)) {
      const startedAt = performance.now();
      await ask(readModel, times.length, stored);
      times.push(performance.now() - startedAt);
      spentMs += times.at(-1);
    }
    answers[name] = {
      rounds: times.length,
      p50Ms: round(median(times), 1),
      p95Ms: round(percentile(times, 0.95), 1),
      cpuMs: round(cpuMs() / times.length, 1),
      firstMs: round(times[0], 1),
    };
  }
  await close();
}

const withDocuments = written(root, (path) => writeHistory(path, size));
const file =
  PRODUCT === undefined
    ? withDocuments
    : written(join(root, 'rows'), (path) => {
        copyFileSync(withDocuments, path);
        rewriteAsRows(path);
      });
const questions = selected(Object.entries({ ...questionsAbout(file, size), ...QUESTIONS_ABOUT_CLAIMS }));
const isAboutClaims = ([name]) => name in QUESTIONS_ABOUT_CLAIMS;
await askAll(
  file,
  questions.filter((each) => !isAboutClaims(each)),
);
if (questions.some(isAboutClaims)) {
  const claimsFile = written(join(root, 'claims'), (path) => writeClaims(path, claims));
  await askAll(claimsFile, questions.filter(isAboutClaims));
}
const bytesPerInstance = Math.round(statSync(file).size / (size.finished + size.running));
print({ ...size, claims, bytesPerInstance, answers });
