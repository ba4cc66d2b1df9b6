// Downloads and builds, side by side, what the end-to-end tests would otherwise fetch one by one when they first run: the
// drivers of foreign clients, the servers that exporters write to, other versions of Node and the last release.
import { fileURLToPath } from 'node:url';
import { runnerImport } from 'vite';

async function load(path) {
  const { module } = await runnerImport(
    fileURLToPath(new URL(`../../packages/test-support/${path}`, import.meta.url)),
  );
  return module;
}

const drivers = await load('clients/toolchains.ts');
const { NODE_VERSIONS, nodeProgram } = await load('processes/node-programs.ts');
const { installed, SUPPORTED_NODES } = await load('install/node-versions.ts');
const { installKafka } = await load('servers/kafka-server.ts');
const { installSearchServer } = await load('servers/search-server.ts');

// One after the other, because Maven does not lock its local repository.
async function withMaven() {
  await drivers.javaDriver('8.3.22', false);
  await drivers.javaDriver('8.5.25', true);
  await drivers.javaRestDriver();
  await drivers.javaProcessTests();
  await drivers.camundaProcessTests('ProcessTests');
  await installKafka();
  await installSearchServer('opensearch');
  await installSearchServer('elasticsearch');
}

async function withGo() {
  await drivers.zbctl('8.3.0');
  await drivers.goDriver();
}

async function withNpm() {
  for (const version of NODE_VERSIONS) await nodeProgram(version);
  await drivers.c8ctl();
  await drivers.releasedServer('194e4764');
  await drivers.releasedServer('6cc835fd');
}

// The tests of installs need npm beside Node. Version 18 is the one that the server refuses.
async function withMicromamba() {
  for (const version of [...SUPPORTED_NODES, '18']) {
    if ((await installed(version)) === undefined) throw new Error(`Node ${version} could not be installed.`);
  }
}

// All come to their end before one failure ends the program: a build that is cut off would block the next attempt.
const outcomes = await Promise.allSettled([
  withMaven(),
  withGo(),
  withNpm(),
  drivers.pythonDriver(),
  drivers.pythonRestDriver(),
  drivers.pythonRest10Driver(),
  withMicromamba(),
]);
for (const { status, reason } of outcomes) {
  if (status === 'fulfilled') continue;
  console.error(reason);
  process.exitCode = 1;
}
