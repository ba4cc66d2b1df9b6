// What ten open monitors cost a server at work, and how soon a page shows a change.
//
// Browsers work on other machines than the server, but there is only this one. So each page is opened in a browser while
// instances run, what it asks is recorded, and ten such recordings are played by a small process (`player.mjs`). Turns with
// and without them alternate on one server. What counts is the server's own processor time for an instance.
// `visibleMs` passes from the timestamp of a record to the page that shows it, while nothing else happens and while
// instances begin and end at a steady rate. INSTANCES sets the length of a turn, TURNS how many there are of each kind,
// PROBES=0 leaves out `visibleMs`; RECORDINGS names a file that keeps the recordings for the next run.
/* global document, MutationObserver */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { BenchServer } from '../end-to-end/server.mjs';
import { connect, deploy, percentiles, round, runInstances } from '../end-to-end/workload.mjs';
import { machine, print } from '../machine.mjs';
import { median, opened, startBrowser, visitor } from './browser.mjs';
import { recordPage } from './recording.mjs';

const INSTANCES = Number(process.env.INSTANCES ?? 5_000);
const TURNS = Number(process.env.TURNS ?? 9);
const WARM_UP_INSTANCES = Number(process.env.WARM_UP_INSTANCES ?? 15_000);
const IN_FLIGHT = 100;
const PROBES = Number(process.env.PROBES ?? 20);
const BUSY_INSTANCES_PER_SECOND = 100;
const { RECORDINGS } = process.env;
const PAGES = [
  '',
  '',
  '',
  '/processes?process=work',
  '/processes?process=work',
  '/processes?process=wait',
  '/processes',
  '/processes',
  '/operations',
  'instance',
];

const directory = mkdtempSync(join(tmpdir(), 'grevy-open-monitors-'));
const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const server = await BenchServer.start({
  dataDirectory: join(directory, 'data'),
  broker: { partitions: { processing: { flowControl: 'none' } } },
  readModel: {},
  rest: {
    host: '127.0.0.1',
    port: 0,
    mayUseOtherPort: false,
    isReadOnly: false,
    hostNames: [],
    pagesDirectory: fileURLToPath(new URL('../../packages/grevy/dist/monitor', import.meta.url)),
  },
});
const client = await connect(server);
const browser = await startBrowser();
const root = `http://127.0.0.1:${server.restPort}`;

async function create(processDefinitionId) {
  const response = await fetch(`${root}/v2/process-instances`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ processDefinitionId }),
  });
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

/** What each of the ten pages asks while as many instances run as the server can do. */
async function recordedPages(instanceKey) {
  if (RECORDINGS !== undefined && existsSync(RECORDINGS)) return JSON.parse(readFileSync(RECORDINGS, 'utf8'));
  const recorded = new Map();
  for (const path of new Set(PAGES)) {
    const to = path === 'instance' ? `/processes/${instanceKey}` : path;
    recorded.set(path, await recordPage(browser, `${root}/operate${to}`));
  }
  const recordings = PAGES.map((path) => recorded.get(path));
  if (RECORDINGS !== undefined) writeFileSync(RECORDINGS, JSON.stringify(recordings));
  return recordings;
}

/** Ten monitors that are played or pause. The process stays, because its start would cost more than its work. */
class Monitors {
  #player;

  constructor(recordings) {
    const settings = JSON.stringify({ port: server.restPort, recordings });
    this.#player = fork(fileURLToPath(new URL('./player.mjs', import.meta.url)), [settings]);
  }

  play() {
    this.#player.send('play');
  }

  /** Tells what they did since they were played. */
  async pause() {
    const told = once(this.#player, 'message');
    this.#player.send('pause');
    return (await told)[0];
  }

  close() {
    this.#player.kill();
  }
}

async function turn() {
  const { cpuMs } = await server.usage();
  const { instancesPerSecond } = await runInstances(client, INSTANCES, IN_FLIGHT);
  return { cpuMs: ((await server.usage()).cpuMs - cpuMs) / INSTANCES, instancesPerSecond };
}

/** Starts instances one by one, and looks when the page of their process counts them. */
async function visibleTimes() {
  const context = await visitor(browser);
  const { page } = await opened(context, `${root}/operate/processes?process=wait`, '.counts b');
  const times = [];
  for (let probe = 0; probe < PROBES; probe += 1) {
    const changed = page.evaluate(async () => {
      const count = document.querySelector('.counts b');
      const before = count.textContent;
      await new Promise((resolve) => {
        const watch = new MutationObserver(() => {
          if (count.textContent === before) return;
          watch.disconnect();
          resolve();
        });
        watch.observe(count, { characterData: true, childList: true, subtree: true });
      });
      return Date.now();
    });
    await pause(200 + Math.random() * 800);
    const { processInstanceKey } = await create('wait');
    const shownAt = await changed;
    const { startDate } = await (await fetch(`${root}/v2/process-instances/${processInstanceKey}`)).json();
    times.push(shownAt - Date.parse(startDate));
  }
  await context.close();
  return percentiles(times);
}

/** @param instancesPerSecond as many as the server can do if it is Infinity */
async function busily(instancesPerSecond, work) {
  let isBusy = true;
  const load = (async () => {
    while (isBusy) {
      const began = performance.now();
      await runInstances(client, Math.min(instancesPerSecond, 500), IN_FLIGHT);
      if (instancesPerSecond !== Infinity) await pause(Math.max(0, 1_000 - (performance.now() - began)));
    }
  })();
  const result = await work();
  isBusy = false;
  await load;
  return result;
}

try {
  await deploy(client);
  await runInstances(client, 3_000, IN_FLIGHT);
  const { processInstanceKey } = await create('wait');
  const visibleMs =
    PROBES === 0
      ? undefined
      : { quiet: await visibleTimes(), busy: await busily(BUSY_INSTANCES_PER_SECOND, visibleTimes) };
  const recordings = await busily(Infinity, () => recordedPages(processInstanceKey));
  await browser.close();
  // Half of the costs of a server that has just begun are its compiler's, in both kinds of turns.
  const monitors = new Monitors(recordings);
  monitors.play();
  await runInstances(client, WARM_UP_INSTANCES, IN_FLIGHT);
  await monitors.pause();
  const turns = { without: [], with: [] };
  const players = [];
  for (let number = 0; number < TURNS; number += 1) {
    // What grows or slows down in the meantime meets both alike.
    for (const kind of number % 2 === 0 ? ['without', 'with'] : ['with', 'without']) {
      if (kind === 'without') {
        turns.without.push(await turn());
        continue;
      }
      monitors.play();
      const began = performance.now();
      await pause(500);
      turns.with.push(await turn());
      const seconds = (performance.now() - began) / 1_000;
      const { cpuMs, answers, bytes } = await monitors.pause();
      players.push({
        cpu: cpuMs / 1_000 / seconds,
        answers: answers / seconds,
        kilobytes: bytes / 1_000 / seconds,
      });
    }
  }
  monitors.close();
  const lost = turns.with.map(({ cpuMs }, number) => (1 - turns.without[number].cpuMs / cpuMs) * 100);
  const cpuOf = (name) => median(turns[name].map(({ cpuMs }) => cpuMs));
  const rateOf = (name) =>
    Math.round(median(turns[name].map(({ instancesPerSecond }) => instancesPerSecond)));
  print({
    benchmark: 'ten open monitors',
    machine: machine(),
    instancesPerTurn: INSTANCES,
    visibleMs,
    serverCpuMsPerInstance: { without: round(cpuOf('without'), 3), with: round(cpuOf('with'), 3) },
    // Of each pair of turns, and the median.
    throughputLostPercent: { median: round(median(lost), 1), pairs: lost.map((each) => round(each, 1)) },
    // The processes that play the monitors and the clients take their share of the same processors.
    instancesPerSecond: { without: rateOf('without'), with: rateOf('with') },
    monitors: {
      answersPerSecond: Math.round(median(players.map(({ answers }) => answers))),
      kilobytesPerSecond: Math.round(median(players.map(({ kilobytes }) => kilobytes))),
      processorsToPlayThem: round(median(players.map(({ cpu }) => cpu))),
    },
    /** Of one processor, while the server has as much to do as it can. */
    pageProcessorShare: Object.fromEntries(
      PAGES.map((path, index) => [path || 'home', round(recordings[index].pageCpuShare)]),
    ),
  });
} finally {
  await browser.close();
  await client.close();
  await server.stop();
  rmSync(directory, { recursive: true, force: true });
}
