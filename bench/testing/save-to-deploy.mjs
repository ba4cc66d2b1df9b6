// The time from saving a model of 50 elements until `grevy dev` has checked it against its contract and deployed it. The
// target is a second. SAVES says how often the model is saved.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { median, round } from '../harness/statistics.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { modelOf, withDev } from './dev-project.mjs';

const SAVES = sizeOf('SAVES', 20);
const BUNDLE = fileURLToPath(new URL('../../packages/grevy/dist', import.meta.url));

const tasks = Array.from({ length: 48 }, (_, index) => `task${index}`);

const folder = temporaryDirectory();
const save = (name, text) => writeFileSync(join(folder, name), text);
const total = { required: ['total'], properties: { total: { type: 'number' } } };
const jobs = Object.fromEntries(tasks.map((id) => [id, { reads: total }]));
save('contract.json', JSON.stringify({ processes: { order: { start: total } }, jobs }));
save('tsconfig.json', '{}');
save('order.bpmn', modelOf('order', tasks, 1));

await withDev(BUNDLE, folder, async ({ printed }) => {
  const timesMs = [];
  for (let version = 2; version <= SAVES + 1; version++) {
    // The pauses differ, so that the saves fall anywhere between two polls.
    await delay(300 + ((version * 37) % 100));
    const savedMs = performance.now();
    save('order.bpmn', modelOf('order', tasks, version));
    await printed(`Deployed process order, version ${version}.`);
    timesMs.push(performance.now() - savedMs);
  }
  print({
    elements: tasks.length + 2,
    saves: SAVES,
    medianMs: round(median(timesMs)),
    maxMs: round(Math.max(...timesMs)),
  });
});
