// Moves WAITING instances from one server to another with the installed commands, and a tenth of them before. The time should grow
// by that factor at most, and the memory of a command not at all. The goal is 100,000 instances in five minutes on two cores.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { GrevyClient } from '@grevy/client';
import { HALF_A_KILOBYTE } from '../end-to-end/workload.mjs';
import { flow, modelOf, task } from '../engine/dimension-models.mjs';
import { freePort } from '../free-port.mjs';
import { processorTime, untilAtRest } from '../growth/processor-time.mjs';
import { machine, print } from '../machine.mjs';
import { whenListening } from '../side-by-side/grevy.mjs';

const WAITING = Number(process.env.WAITING ?? 100_000);
const MAIN = fileURLToPath(new URL('../../packages/grevy/dist/main.js', import.meta.url));
const REPORT_USAGE = new URL('report-usage.mjs', import.meta.url).href;
const TIMER = `<boundaryEvent id="late" attachedToRef="work"><timerEventDefinition><timeDuration>P30D</timeDuration></timerEventDefinition></boundaryEvent>`;
const directory = mkdtempSync(join(tmpdir(), 'grevy-bench-'));
const servers = [];

async function startServer(name) {
  const [port, rest, management] = [await freePort(), await freePort(), await freePort()];
  const ports = ['--port', port, '--rest-port', rest, '--management-port', management];
  const args = [MAIN, 'start', '--data', join(directory, name), '--host', '127.0.0.1', ...ports];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'ignore', 'inherit'] });
  const exited = once(child, 'exit');
  const stop = () => (child.kill('SIGKILL'), exited);
  servers.push(stop);
  await whenListening(rest);
  return { pid: child.pid, address: `127.0.0.1:${port}`, restAddress: `127.0.0.1:${rest}`, stop };
}

/** The server's CPU time includes the work of its read model after the command has ended. */
async function measured(server, ...args) {
  await untilAtRest(server.pid);
  const before = processorTime(server.pid).process;
  const startedMs = performance.now();
  const usageFile = join(directory, 'usage.json');
  const command = spawn(
    process.execPath,
    ['--import', REPORT_USAGE, MAIN, ...args, '--restAddress', server.restAddress],
    {
      stdio: ['ignore', 'ignore', 'inherit'],
      env: { ...process.env, USAGE_FILE: usageFile },
    },
  );
  assert.deepEqual(await once(command, 'exit'), [0, null], `grevy ${args.join(' ')}`);
  const wallMs = Math.round(performance.now() - startedMs);
  await untilAtRest(server.pid);
  const serverCpuMs = Math.round(processorTime(server.pid).process - before);
  return { wallMs, serverCpuMs, ...JSON.parse(readFileSync(usageFile, 'utf8')) };
}

async function move(source, count) {
  const bundle = join(directory, `bundle-${count}`);
  const exported = await measured(source, 'export', '--out', bundle, '--lift-hold');
  const target = await startServer(`target-${count}`);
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

try {
  const source = await startServer('source');
  const client = new GrevyClient({ address: source.address, requestTimeoutMs: 60_000 });
  const content = Buffer.from(modelOf(task('work') + TIMER + flow('start', 'work')));
  await client.deployResource({ resources: [{ name: 'p.bpmn', content }] });
  const moves = [];
  let created = 0;
  for (const count of [Math.ceil(WAITING / 10), WAITING]) {
    const lane = async () => {
      while (created < count) {
        created++;
        await client.createProcessInstance({ bpmnProcessId: 'p', variables: HALF_A_KILOBYTE });
      }
    };
    await Promise.all(Array.from({ length: 64 }, lane));
    moves.push(await move(source, count));
  }
  await client.close();
  print({ benchmark: 'moving waiting instances', machine: machine(), moves });
} finally {
  await Promise.all(servers.map((stop) => stop()));
  rmSync(directory, { recursive: true, force: true });
}
