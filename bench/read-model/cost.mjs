// What the read model costs, and how soon it shows what has happened. Two servers, one with it and one without, work in turn
// in one run; what is behind when an "on" turn ends is waited for and counts as its time. `visibleMs` passes from the
// answer to a command until a read that must see its effect is answered over HTTP. INSTANCES sets the length of a turn.
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Contender, INSTANCES, inTurn, TURNS } from '../end-to-end/in-turn.mjs';
import { BenchServer } from '../end-to-end/server.mjs';
import { insist, percentiles } from '../end-to-end/workload.mjs';
import { machine, print } from '../machine.mjs';

const IDLE_MS = 5_000;
const BUSY_INSTANCES_PER_SECOND = 300;
const PROBES = { quiet: 50, busy: 300 };
const PROBE_PAUSE_MS = 20;

const directory = mkdtempSync(join(tmpdir(), 'grevy-cost-'));
const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

function settingsOf(name, hasReadModel) {
  return {
    dataDirectory: join(directory, name),
    rest: { host: '127.0.0.1', port: 0, mayUseOtherPort: false, isReadOnly: false, hostNames: [] },
    ...(hasReadModel ? { readModel: {} } : {}),
  };
}

async function idleRssMb(settings) {
  const server = await BenchServer.start(settings);
  await pause(IDLE_MS);
  const { rssMb } = await server.usage();
  await server.stop();
  return Math.round(rssMb);
}

/** Creates an instance, and reads it with the position of the command. */
async function visibleMs({ restPort }) {
  const url = `http://127.0.0.1:${restPort}/v2/process-instances`;
  const headers = { 'content-type': 'application/json' };
  const created = await fetch(url, { method: 'POST', headers, body: '{"processDefinitionId":"wait"}' });
  const { processInstanceKey } = await created.json();
  const position = created.headers.get('grevy-position');
  const began = performance.now();
  const read = await fetch(`${url}/${processInstanceKey}`, { headers: { 'grevy-position': position } });
  const text = await read.text();
  if (!read.ok) throw new Error(`Expected the instance to be shown, but: ${text}`);
  return performance.now() - began;
}

async function probes(server, count) {
  const times = [];
  for (let probe = 0; probe < count; probe += 1) {
    times.push(await visibleMs(server));
    await pause(PROBE_PAUSE_MS);
  }
  return percentiles(times);
}

/** Probes while instances begin and end at a steady rate. */
async function busyProbes({ server, client }) {
  const worker = client.openWorker({
    type: 'work',
    maxJobsActive: 200,
    handler: (job) => client.completeJob({ jobKey: job.key, variables: '{}' }),
  });
  const calls = new Set();
  const began = performance.now();
  let created = 0;
  const pace = setInterval(() => {
    const due = ((performance.now() - began) / 1_000) * BUSY_INSTANCES_PER_SECOND;
    for (; created < due; created += 1) {
      const request = { bpmnProcessId: 'work', version: -1, variables: '{"a":1}' };
      const call = insist(() => client.createProcessInstance(request)).finally(() => calls.delete(call));
      calls.add(call);
    }
  }, 10);
  const times = await probes(server, PROBES.busy);
  clearInterval(pace);
  await Promise.all(calls);
  const instancesPerSecond = Math.round(created / ((performance.now() - began) / 1_000));
  await worker.close();
  return { instancesPerSecond, ...times };
}

try {
  const [withIt, withoutIt] = [settingsOf('on', true), settingsOf('off', false)];
  const [idleOn, idleOff] = await Promise.all([withIt, withoutIt].map(idleRssMb));
  const on = await Contender.start(withIt, visibleMs);
  const off = await Contender.start(withoutIt);
  const compared = await inTurn(off, on);
  await Promise.all([on.stop(), off.stop()]);
  // Closing has written the file whole.
  const { size } = statSync(join(directory, 'on', 'read-model', 'read-model.db'));
  const probed = await Contender.start(settingsOf('probed', true), visibleMs);
  const quiet = await probes(probed.server, PROBES.quiet);
  const busy = await busyProbes(probed);
  await probed.stop();
  print({
    benchmark: 'cost of the read model',
    machine: machine(),
    instancesPerTurn: INSTANCES,
    turns: TURNS,
    on: on.figures,
    off: off.figures,
    ...compared,
    idleRssMb: { on: idleOn, off: idleOff },
    diskBytesPerFinishedInstance: Math.round(size / on.finished),
    visibleMs: { quiet, busy },
  });
} finally {
  rmSync(directory, { recursive: true, force: true });
}
