// How soon each page of the monitor shows its data beside a long history. HISTORY names a directory with the `read-model.db`
// that `npm run bench -- questions` has written there, which is only read; without it, one of INSTANCES is made.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { print } from '../harness/result.mjs';
import { selected, sizeOf } from '../harness/settings.mjs';
import { median } from '../harness/statistics.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { serveHistory } from '../read-model/history-server.mjs';
import { writeHistory } from '../read-model/write-history.mjs';
import { opened, startBrowser, visitor } from './browser.mjs';

const ROUNDS = sizeOf('ROUNDS', 3);
const SMALL = {
  finished: sizeOf('INSTANCES', 20_000),
  running: 2_000,
  definitions: 200,
  elementsOfLargest: 2_000,
  callDepth: 10,
};

const directory = process.env.HISTORY ?? temporaryDirectory();
const file = join(directory, 'read-model.db');
if (!existsSync(file)) writeHistory(file, SMALL);
const server = await serveHistory(directory);
const root = server.url;

async function firstOf(path, filter) {
  const response = await fetch(`${root}/v2${path}/search`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ filter, page: { limit: 1 } }),
  });
  const { items } = await response.json();
  if (items === undefined || items[0] === undefined) throw new Error(`${path} has nothing to open`);
  return items[0];
}

const running = await firstOf('/process-instances', { state: 'ACTIVE' });
const broken = await firstOf('/process-instances', { hasIncident: true });
const ended = await firstOf('/process-instances', { state: 'COMPLETED' });
const ofLargest = `/processes?process=process-0`;
/** What is drawn when the data is there. */
const PAGES = {
  home: ['', '.procs tbody tr'],
  'largest process': [ofLargest, '.instances [data-row]'],
  'heat map of the largest process': [`${ofLargest}&view=heat`, '.diagram [class*="heat-"]'],
  'all instances that have ended': ['/processes?q=state:completed', '.instances [data-row]'],
  'instances with an incident': ['/processes?q=state:incident', '.instances [data-row]'],
  'instances by the value of a variable': [
    '/processes?q=state:any+var.orderId%3D%22order-997%22',
    '.instances [data-row]',
  ],
  'a running instance': [`/processes/${running.processInstanceKey}`, '.lane'],
  'an instance with an incident': [`/processes/${broken.processInstanceKey}`, '.wait'],
  'an instance that has ended': [`/processes/${ended.processInstanceKey}`, '.lane'],
  decisions: ['/decisions', 'main h1, main h2'],
  operations: ['/operations', 'main h2'],
};

const browser = await startBrowser();
try {
  const context = await visitor(browser);
  const shownMs = {};
  for (const [name, [path, selector]] of selected(Object.entries(PAGES))) {
    const times = [];
    for (let run = 0; run < ROUNDS; run += 1) {
      const { page, drawnMs } = await opened(context, `${root}/operate${path}`, selector);
      times.push(drawnMs);
      await page.close();
    }
    shownMs[name] = { first: Math.round(times[0]), median: Math.round(median(times)) };
  }
  const { totalItems } = (
    await (
      await fetch(`${root}/v2/process-instances/search`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: '{}',
      })
    ).json()
  ).page;
  print({ instances: totalItems, shownMs });
} finally {
  await browser.close();
  await server.close();
}
