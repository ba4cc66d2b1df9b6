// Many waiting instances must not slow new ones down: an empty server and one with WAITING instances work in turn.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { machine, print } from '../machine.mjs';
import { Contender, inTurn } from './in-turn.mjs';
import { BenchServer } from './server.mjs';
import { HALF_A_KILOBYTE } from './workload.mjs';

const WAITING = Number(process.env.WAITING ?? 100_000);
const directory = mkdtempSync(join(tmpdir(), 'grevy-bench-'));

async function createWaiting(client) {
  const request = { bpmnProcessId: 'wait', version: -1, variables: HALF_A_KILOBYTE };
  let created = 0;
  const lane = async () => {
    while (created++ < WAITING) await client.createProcessInstance(request);
  };
  await Promise.all(Array.from({ length: 256 }, lane));
}

/** Since the last time. */
async function stallsAndMemory({ server }) {
  const { longestLoopDelayMs, longestGcMs, rssMb, heapMb, longestTurn, longestTurnCpuMs } =
    await server.usage();
  await server.reset();
  const figures = Object.entries({ longestLoopDelayMs, longestGcMs, rssMb, heapMb });
  const rounded = Object.fromEntries(figures.map(([name, figure]) => [name, Math.round(figure)]));
  return { ...rounded, longestTurn, longestTurnCpuMs };
}

try {
  const dataDirectory = join(directory, 'full');
  const empty = await Contender.start({ dataDirectory: join(directory, 'empty') });
  const full = await Contender.start({ dataDirectory });
  await Promise.all([empty.server.watchTurns(), full.server.watchTurns()]);
  await full.server.reset();
  await createWaiting(full.client);
  const filling = await stallsAndMemory(full);
  await empty.server.reset();
  const compared = await inTurn(empty, full);
  const figures = {
    empty: { ...empty.figures, ...(await stallsAndMemory(empty)) },
    full: { ...full.figures, ...(await stallsAndMemory(full)) },
  };
  await empty.stop();
  await full.client.close();
  await full.server.kill();
  const recovered = await BenchServer.start({ dataDirectory });
  await recovered.kill();
  print({
    benchmark: 'many waiting instances',
    machine: machine(),
    waiting: WAITING,
    filling,
    ...figures,
    ...compared,
    startUpAfterKillMs: Math.round(recovered.readyMs),
  });
} finally {
  rmSync(directory, { recursive: true, force: true });
}
