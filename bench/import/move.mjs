// Moves WAITING instances from one server to another with the installed commands, and a tenth of them before. The time should grow
// by that factor at most, and the memory of a command not at all. The goal is 100,000 instances in five minutes on two cores.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { flow, modelOf, task } from '../engine/dimension-models.mjs';
import { halfAKilobyte } from '../harness/random-values.mjs';
import { print } from '../harness/result.mjs';
import { GREVY, startServer } from '../harness/server.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { connect, repeat } from '../harness/workload.mjs';

const WAITING = sizeOf('WAITING', 100_000);
const REPORT_USAGE = new URL('report-usage.mjs', import.meta.url).href;
const TIMER = `<boundaryEvent id="late" attachedToRef="work"><timerEventDefinition><timeDuration>P30D</timeDuration></timerEventDefinition></boundaryEvent>`;
const directory = temporaryDirectory();

/** The server's CPU time includes the work of its read model after the command has ended. */
async function measured(server, ...args) {
  const before = server.cpuMs;
  const startedMs = performance.now();
  const usageFile = join(directory, 'usage.json');
  const command = spawn(
    process.execPath,
    ['--import', REPORT_USAGE, GREVY, ...args, '--restAddress', server.restAddress],
    {
      stdio: ['ignore', 'ignore', 'inherit'],
      env: { ...process.env, USAGE_FILE: usageFile },
    },
  );
  assert.deepEqual(await once(command, 'exit'), [0, null], `grevy ${args.join(' ')}`);
  const wallMs = Math.round(performance.now() - startedMs);
  await server.whenQuiet();
  const serverCpuMs = server.cpuMs - before;
  return { wallMs, serverCpuMs, ...JSON.parse(readFileSync(usageFile, 'utf8')) };
}

async function move(source, count) {
  const bundle = join(directory, `bundle-${count}`);
  await source.whenQuiet();
  const exported = await measured(source, 'export', '--out', bundle, '--lift-hold');
  const target = await startServer();
  await target.whenQuiet();
  const steps = {
    export: exported,
    apply: await measured(target, 'import', 'apply', bundle, '--running-instances', String(count)),
    verify: await measured(target, 'import', 'verify', bundle),
    release: await measured(target, 'import', 'release'),
  };
  await target.stop();
  const sum = (figure) => Object.values(steps).reduce((total, step) => total + step[figure], 0);
  const bundleMb = Math.round(statSync(join(bundle, 'hierarchies.jsonl')).size / 1e6);
  return {
    instances: count,
    bundleMb,
    ...steps,
    wallMs: sum('wallMs'),
    cpuMs: sum('serverCpuMs') + sum('commandCpuMs'),
  };
}

const source = await startServer();
const client = connect(source);
const content = Buffer.from(modelOf(task('work') + TIMER + flow('start', 'work')));
await client.deployResource({ resources: [{ name: 'p.bpmn', content }] });
const moves = [];
let created = 0;
for (const count of [Math.ceil(WAITING / 10), WAITING]) {
  await repeat(count - created, 64, () =>
    client.createProcessInstance({ bpmnProcessId: 'p', variables: halfAKilobyte() }),
  );
  created = count;
  moves.push(await move(source, count));
}
await client.close();
print({ moves });
await source.stop();
