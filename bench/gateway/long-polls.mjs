// The memory of POLLS open long polls in a gateway alone, and the time until a new job has reached one of them.
import { setTimeout as sleep } from 'node:timers/promises';
import { forkServer } from '../harness/forked-server.mjs';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { percentiles, round } from '../harness/statistics.mjs';
import { connect, repeat } from '../harness/workload.mjs';

const POLLS = sizeOf('POLLS', 10_000);
const CONNECTIONS = 4;
const POLL = {
  type: 'work',
  worker: 'bench',
  timeout: 60_000,
  maxJobsToActivate: 1,
  requestTimeout: 3_600_000,
};

const gateway = await forkServer(new URL('server.mjs', import.meta.url), ['own'], ['--expose-gc']);
const clients = Array.from({ length: CONNECTIONS }, () => connect(gateway));
// The first calls grow the heap, which is no cost of a poll.
await repeat(POLLS, 100, (index) => clients[index % CONNECTIONS].topology());
const before = await gateway.request('collect');

let onJobs;
const polled = repeat(POLLS, POLLS, async (index) => {
  for await (const { jobs } of clients[index % CONNECTIONS].activateJobs(POLL)) onJobs(jobs);
});
while ((await gateway.usage()).openPolls < POLLS) await sleep(50);
const waiting = await gateway.request('collect');

const wakeMs = [];
while (wakeMs.length < POLLS) {
  const startedAt = performance.now();
  await Promise.all([new Promise((resolve) => (onJobs = resolve)), gateway.request('job')]);
  wakeMs.push(performance.now() - startedAt);
}
await polled;
await Promise.all(clients.map((client) => client.close()));
await gateway.stop();
print({
  polls: POLLS,
  kilobytesPerPoll: round((waiting.rssBytes - before.rssBytes) / POLLS / 1_024),
  // Only the first jobs meet nearly all polls.
  wakeMs: percentiles(wakeMs.slice(0, 200)),
});
