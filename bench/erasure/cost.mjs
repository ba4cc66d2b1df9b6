// The CPU time that erasure and the bounds on growth cost (ADR 125, ADR 278). Two servers run at the same time, one of them without
// these parts, so that other work on the machine slows both alike.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { halfAKilobyte } from '../harness/random-values.mjs';
import { print } from '../harness/result.mjs';
import { round } from '../harness/statistics.mjs';
import { BenchServer } from '../harness/unbundled-server.mjs';
import { connect, deploy, insist, runInstances } from '../harness/workload.mjs';

const INSTANCES = Number(process.env.INSTANCES ?? 20_000);
const ROUNDS = Number(process.env.ROUNDS ?? 4);
const IDLE_MS = 1_000 * Number(process.env.IDLE_SECONDS ?? 60);
const STEP = Math.min(1_000, INSTANCES);
const HOOK = new URL('variants.mjs', import.meta.url);

const directory = mkdtempSync(join(tmpdir(), 'grevy-erasure-cost-'));

function start(variant, index) {
  const script = `import { register } from 'node:module'; register('${HOOK}', { data: '${variant}' });`;
  // History is removed as fast as it is written, as on a server that has run for longer than its retention.
  const retention = { afterEndMs: 2_000, ofProcess: {}, whileRunningMs: 2_000, deletesDocuments: true };
  const settings = { dataDirectory: join(directory, String(index)), readModel: { retention } };
  return BenchServer.start(settings, ['--import', `data:text/javascript,${encodeURIComponent(script)}`]);
}

/** The work runs twice, first to warm up. @returns the CPU time of each variant */
async function cpuMsOf(variants, work) {
  const servers = await Promise.all(variants.map(start));
  const clients = await Promise.all(servers.map(connect));
  await Promise.all(clients.map(deploy));
  const usageAfterWork = () => work(clients).then(() => Promise.all(servers.map((server) => server.usage())));
  const [before, after] = [await usageAfterWork(), await usageAfterWork()];
  await Promise.all(clients.map((client) => client.close()));
  await Promise.all(servers.map((server) => server.stop()));
  return Object.fromEntries(
    variants.map((variant, index) => [variant, after[index].cpuMs - before[index].cpuMs]),
  );
}

/** The instances that keep waiting give the passes something to read. */
async function saturate(clients) {
  const step = async (client) => {
    await runInstances(client, STEP, 100, { variablesOf: halfAKilobyte });
    const wait = () =>
      insist(() =>
        client.createProcessInstance({ bpmnProcessId: 'wait', version: -1, variables: halfAKilobyte() }),
      );
    await Promise.all(Array.from({ length: STEP / 10 }, wait));
  };
  for (let done = 0; done < INSTANCES; done += STEP) await Promise.all(clients.map(step));
  // Retention catches up on both sides.
  await delay(5_000);
}

const writesPercent = [];
for (let index = 0; index < ROUNDS; index += 1) {
  const { nothing, writes } = await cpuMsOf(
    index % 2 ? ['writes', 'nothing'] : ['nothing', 'writes'],
    saturate,
  );
  writesPercent.push(round(100 * (writes / nothing - 1)));
}
const idle = IDLE_MS > 0 ? await cpuMsOf(['nothing', 'passes'], () => delay(IDLE_MS)) : undefined;
const passesPercentOfOneCore = idle && round((100 * (idle.passes - idle.nothing)) / IDLE_MS);
print({ writesPercent, passesPercentOfOneCore });
rmSync(directory, { recursive: true });
