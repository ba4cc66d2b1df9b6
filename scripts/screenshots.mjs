// Takes the screenshots in docs/images from the built product: a real server with some orders, a real coverage run
// and a real cluster. An argument, `demo`, `server`, `tasklist` or `cluster`, selects one of the sets.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { GrevyClient } from '@grevy/client';
import { chromium } from 'playwright-core';
import { freePort } from '../bench/harness/free-port.mjs';

const GREVY = fileURLToPath(new URL('../packages/grevy/dist/main.js', import.meta.url));
const IMAGES = fileURLToPath(new URL('../docs/images/', import.meta.url));
const WIDTH = 1200;
const ORDERS = 120;
/** Time for a page to finish its queries and animations once its content is there. */
const SETTLE_MS = 2_500;

/** Covers only the path of small orders, so that the report shows both colors. */
const PARTIAL_TEST = `
import { TestEngine } from '${import.meta.resolve('@grevy/testing')}';
const engine = await TestEngine.start();
await engine.deploy('order.bpmn');
engine.jobs('charge-card').complete();
await engine.start('order', { total: 10 });
await engine.close();
`;

const folder = mkdtempSync(join(tmpdir(), 'grevy-screenshots-'));
const grevy = (...args) => execFileSync(process.execPath, [GREVY, ...args], { cwd: folder });

const servers = [];

/** Starts `grevy` in the background. Returns its output once that contains `ready`. */
function startProgram(args, settings, ready) {
  const server = spawn(process.execPath, [GREVY, ...args], {
    cwd: folder,
    env: { ...process.env, ...settings },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  servers.push({ server, exited: once(server, 'exit') });
  let output = '';
  return new Promise((resolve, reject) => {
    server.stdout.on('data', (text) => (output += text).includes(ready) && resolve(output));
    server.on('exit', (code) => reject(new Error(`The server exited with ${code}`)));
  });
}

async function startDemo() {
  const { address, restAddress } = JSON.parse(
    await startProgram(['demo', '--rest-port', '0', '--json'], {}, '}'),
  );
  return { address, monitor: `${restAddress}/operate` };
}

/** Returns the addresses of a new server once it is ready. */
async function startServer(settings = {}) {
  const [port, restPort, managementPort] = [await freePort(), await freePort(), await freePort()];
  const ports = ['--port', port, '--rest-port', restPort, '--management-port', managementPort].map(String);
  const environment = { ZEEBE_BROKER_DATA_DIRECTORY: `data-${restPort}`, ...settings };
  await startProgram(['start', '--host', '127.0.0.1', ...ports], environment, 'is ready!');
  return {
    address: `127.0.0.1:${port}`,
    monitor: `http://127.0.0.1:${restPort}/operate`,
    management: `http://127.0.0.1:${managementPort}`,
  };
}

/** Returns the addresses of the first of three brokers. */
async function startCluster() {
  const ports = [await freePort(), await freePort(), await freePort()];
  const brokers = ports.map((port, nodeId) =>
    startServer({
      ZEEBE_BROKER_CLUSTER_NODEID: nodeId,
      ZEEBE_BROKER_CLUSTER_CLUSTERSIZE: 3,
      ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: 3,
      ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR: 3,
      ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS: ports.map((each) => `127.0.0.1:${each}`).join(),
      ZEEBE_BROKER_NETWORK_INTERNALAPI_PORT: port,
      MANAGEMENT_ENDPOINT_REBALANCE_ENABLED: true,
    }),
  );
  return (await Promise.all(brokers))[0];
}

/** Most orders complete or wait for their check; some fail. Returns the key of one with an incident. */
async function placeOrders(client) {
  const keys = [];
  for (let number = 1; number <= ORDERS; number++) {
    const variables = { orderId: `A-${1000 + number}`, total: 10 + ((number * 37) % 120) };
    keys.push((await client.createProcessInstance({ bpmnProcessId: 'order', variables })).processInstanceKey);
  }
  const request = { type: 'charge-card', worker: 'payments', timeout: 60_000, maxJobsToActivate: ORDERS };
  for await (const { jobs } of client.activateJobs(request)) {
    for (const [index, { key: jobKey }] of jobs.entries()) {
      const errorMessage = failureOf(index);
      if (errorMessage === undefined) await client.completeJob({ jobKey, variables: { charged: true } });
      else await client.failJob({ jobKey, retries: 0, errorMessage });
    }
  }
  return keys[0];
}

function failureOf(index) {
  if (index % 17 === 0) return 'The payment provider did not respond within 10 s';
  return index % 41 === 0 ? 'The card has expired' : undefined;
}

/** A manager's inbox with some leave requests, one of them open. */
async function showTaskList(browser, client, { monitor }) {
  grevy('example', '--forms', 'leave');
  const resources = readdirSync(join(folder, 'leave')).map((name) => ({
    name,
    content: readFileSync(join(folder, 'leave', name)),
  }));
  await client.deployResource({ resources });
  for (const [index, employee] of ['Mara', 'Jonas', 'Aylin', 'Tomasz'].entries()) {
    const variables = { employee, days: 10 - 2 * index, firstDay: `2027-03-0${index + 1}` };
    await client.createProcessInstance({ bpmnProcessId: 'leave-request', variables });
  }
  const page = await open(browser, new URL('/tasklist?view=groups', monitor).href, 640, 'form');
  await page.getByLabel('User name').fill('ines');
  await page.getByLabel('Groups').fill('managers');
  await page.keyboard.press('Enter');
  await page.getByText('Mara, 10 days').click();
  await page.getByLabel('Approve').waitFor();
  await sleep(SETTLE_MS);
  await save(page, 'tasklist');
  await page.close();
}

async function open(browser, url, height, selector) {
  const page = await browser.newPage({ viewport: { width: WIDTH, height }, colorScheme: 'light' });
  await page.goto(url);
  await page.waitForSelector(selector, { timeout: 120_000 });
  await sleep(SETTLE_MS);
  return page;
}

const save = (page, name, options) => page.screenshot({ path: join(IMAGES, `${name}.png`), ...options });

/** Only the elements of the diagram, with a margin. */
async function saveDiagram(page, name) {
  const { x, y, width, height } = await page.locator('.djs-container .viewport').boundingBox();
  await save(page, name, { clip: { x: x - 12, y: y - 12, width: width + 24, height: height + 24 } });
}

async function deployExample(client) {
  const model = grevy('example');
  writeFileSync(join(folder, 'order.bpmn'), model);
  await client.deployResource({ resources: [{ name: 'order.bpmn', content: model }] });
}

async function showDemo(browser, _client, { monitor }) {
  await save(await open(browser, `${monitor}/processes?process=order-fulfillment`, 720, '.badge'), 'demo');
}

async function showServer(browser, client, { monitor }) {
  const processPage = `${monitor}/processes?process=order`;
  await saveDiagram(await open(browser, processPage, 720, '.djs-element'), 'example-process');

  const blockedKey = await placeOrders(client);
  await save(await open(browser, monitor, 340, 'text=The card has expired'), 'monitor-home');
  await save(await open(browser, `${monitor}/processes/${blockedKey}`, 720, '.badge'), 'monitor-instance');
  await showCoverage(browser);
}

async function showCoverage(browser) {
  writeFileSync(join(folder, 'test.mjs'), PARTIAL_TEST);
  grevy('coverage', process.execPath, 'test.mjs');
  const report = pathToFileURL(join(folder, 'coverage/processes/index.html')).href;
  await save(await open(browser, report, 644, '.djs-element'), 'coverage');
}

async function showCluster(browser, client, { monitor, management }) {
  await placeOrders(client);
  // The broker that is ready first may lead all partitions.
  const response = await fetch(`${management}/actuator/rebalance`, { method: 'POST' });
  if (!response.ok) throw new Error(`Rebalancing failed with status ${response.status}`);
  const page = await open(browser, `${monitor}/cluster`, 745, 'text=3 of 3 brokers');
  await page.getByText('The cluster is healthy').waitFor();
  await page.getByRole('cell', { name: '1, 2', exact: true }).waitFor();
  await page.getByRole('cell', { name: '1, 3', exact: true }).waitFor();
  // A new leader's exporter takes a moment to acknowledge its position.
  await sleep(3 * SETTLE_MS);
  await save(page, 'monitor-cluster');
}

const SETS = {
  demo: [startDemo, showDemo],
  server: [startServer, showServer],
  tasklist: [startServer, showTaskList],
  cluster: [startCluster, showCluster],
};
const selected = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(SETS);
const browser = await chromium.launch({
  executablePath: process.env.GREVY_CHROMIUM ?? '/usr/bin/chromium',
  chromiumSandbox: process.getuid?.() !== 0,
});
try {
  for (const [start, show] of selected.map((name) => SETS[name])) {
    const addresses = await start();
    const client = new GrevyClient({ address: addresses.address, environment: {} });
    try {
      await deployExample(client);
      await show(browser, client, addresses);
    } finally {
      await client.close();
    }
  }
} finally {
  await browser.close();
  for (const { server } of servers) server.kill();
  await Promise.all(servers.map(({ exited }) => exited));
  rmSync(folder, { recursive: true });
}
