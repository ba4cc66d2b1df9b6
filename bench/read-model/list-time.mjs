// The CPU time of one list of problems without its cache, in this commit or in a release.
import assert from 'node:assert';
import { FULL_ACCESS } from '@grevy/protocol';
import { SYSTEM_RUNTIME as runtime } from '@grevy/runtime';
import { cpuTimer } from '../harness/cpu-time.mjs';
import { HEALTHY_SERVER } from './healthy-server.mjs';

const RUNS = 9;

/** `totals` are those that the list must have, and `root` is the URL of a built repository. */
export async function medianListCpuMs({
  directory,
  nowMs,
  workers,
  totals,
  root = new URL('../../', import.meta.url),
}) {
  const { startReadModel } = await import(new URL('packages/read-model/dist/index.js', root));
  const { listProblems } = await import(new URL('packages/server/dist/problems/list-problems.js', root));
  // Collecting the garbage of the engine must not count towards the list.
  globalThis.gc();
  const history = await startReadModel({ directory, runtime });
  const sources = {
    ...HEALTHY_SERVER,
    readModel: {
      ask: (name, { isPeriodic: _isPeriodic, ...query }, access) =>
        history.readModel.ask(name, query, access),
      search: (...request) => history.readModel.search(...request),
      reached: (...request) => history.readModel.reached(...request),
    },
    clock: { now: () => nowMs },
    survey: { workers: async () => workers },
  };
  const times = [];
  while (times.length < RUNS) {
    const cpuMs = cpuTimer();
    const list = await listProblems(sources, FULL_ACCESS);
    times.push(cpuMs());
    assert.deepEqual(list.unchecked, []);
    assert.deepEqual(
      list.totals.filter(({ count }) => count > 0),
      totals,
    );
  }
  await history.close();
  return Math.round(times.sort((one, other) => one - other)[RUNS >> 1]);
}
