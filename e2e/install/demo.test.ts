// `grevy demo`, installed from the archive, visited in a browser, and stopped with Ctrl-C.
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, readdir } from 'node:fs/promises';
import { createServer, type AddressInfo, type Server } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { CHROMIUM, drawn, MonitorBrowser } from '@grevy/test-support/browser/browser';
import { applicationIn, applicationWith, type Application } from '@grevy/test-support/install/application';
import { packed } from '@grevy/test-support/install/archives';
import { outputUntil, stop } from './started-gateway.js';

const USUAL_PORT = 8090;
const SLOW = { timeout: 60_000 };

let application: Application;
let temporary: string;
let filesBefore: readonly string[];
let portHolder: Server;
let demo: ChildProcess;
let output: string;
let origin: string;

/** Takes a port, unless another program has it already. */
async function holdPort(port: number): Promise<Server> {
  const server = createServer();
  await new Promise((resolve) =>
    server.once('error', resolve).listen(port, '127.0.0.1', () => resolve(port)),
  );
  return server;
}

beforeAll(async () => {
  // Each of these settings would stop the demo or leave a file, if it were read.
  const installed = await applicationWith(await packed('grevy'), { 'config/application.yaml': 'zeebe: [' });
  temporary = join(installed.directory, 'temporary');
  await mkdir(temporary);
  application = applicationIn(installed.directory, {
    TMPDIR: temporary,
    GREVY_RECORDS_FILE: 'records.jsonl',
    ZEEBE_BROKER_DATA_DIRECTORY: 'production-data',
    CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic',
    ZEEBE_DEFAULT_TENANT_ID: 'production',
  });
  filesBefore = await readdir(application.directory);
  portHolder = await holdPort(USUAL_PORT);
  demo = application.start(undefined, 'grevy', 'demo');
  output = await outputUntil(demo, 'Ctrl-C');
  origin = /running: (\S+)\/operate/.exec(output)?.[1] ?? '';
}, 900_000);

afterAll(async () => {
  await stop(demo);
  portHolder.close();
  await application.remove();
});

async function count(resource: string, filter: object): Promise<number> {
  const response = await fetch(`${origin}/v2/${resource}/search`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ filter }),
  });
  return ((await response.json()) as { page: { totalItems: number } }).page.totalItems;
}

it('listens on loopback, on another port if the usual one is taken, and logs nothing', () => {
  expect(origin).toMatch(/^http:\/\/127\.0\.0\.1:\d+$/);
  expect(new URL(origin).port).not.toBe(String(USUAL_PORT));
  expect(output).toMatch(/^Starting .*\n\nThe demo is running/);
});

it('has a history in which every end was reached', async () => {
  for (const elementId of ['shipped', 'rejected', 'expired'])
    await expect.poll(() => count('element-instances', { elementId }), SLOW).toBeGreaterThan(0);
  const threeDaysAgo = new Date(Date.now() - 3 * 86_400_000).toISOString();
  expect(await count('process-instances', { endDate: { $lt: threeDaysAgo } })).toBeGreaterThan(30);
  expect(await count('incidents', { state: 'RESOLVED' })).toBeGreaterThan(0);
});

describe.skipIf(CHROMIUM === undefined)('the things to try', () => {
  let browser: MonitorBrowser;
  beforeAll(async () => {
    browser = await MonitorBrowser.start(new URL(origin).host);
  });
  afterAll(() => browser.close());

  async function openAddressAfter(text: string) {
    const address = /http:\S+/.exec(output.slice(output.indexOf(text)))?.[0] ?? '';
    const page = await browser.openAddress(address.slice(origin.length));
    onTestFinished(async () => {
      await page.close();
      expect(browser.takeProblems()).toEqual([]);
    });
    return page;
  }

  it('opens on the diagram, which has a heat map', async () => {
    const page = await openAddressAfter('is running');
    await drawn(page);

    await page.getByText('Heat map').click();

    await page.locator('.djs-shape[data-element-id=review][class*=heat]').waitFor();
  });

  it('ships an order once its postcode is corrected', async () => {
    const page = await openAddressAfter(' 2. ');
    await page.getByRole('link', { name: 'A-1105' }).click();

    await page.getByRole('button', { name: 'Fix and retry…' }).click();
    const postcode = page.getByRole('dialog').getByLabel('postcode');
    await postcode.and(page.locator(':focus')).waitFor();
    await page.keyboard.type('12345');
    expect(await postcode.inputValue()).toBe('12345');
    await page.getByRole('dialog').getByRole('button', { name: 'Retry', exact: true }).click();

    await page.locator('.djs-shape.m-done[data-element-id=shipped]').waitFor();
  });

  it('sends the invoice of an order that the visitor approves', async () => {
    const page = await openAddressAfter(' 3. ');
    await page.getByLabel('User name').fill('visitor');
    await page.keyboard.press('Enter');
    await page.getByText('A-1101').click();
    await page.getByText(/customer has ordered \w.* for €\d+/).waitFor();

    await page.getByLabel('Approve').check();
    await page.getByRole('button', { name: /^Complete\b/ }).click();

    const variables = [{ name: 'orderId', value: '"A-1101"' }];
    await expect.poll(() => count('process-instances', { variables, state: 'COMPLETED' }), SLOW).toBe(1);
  });
});

it('places new orders in the present, which its workers complete', async () => {
  const startDate = { $gt: new Date(Date.now() - 10 * 60_000).toISOString() };

  await expect
    .poll(() => count('process-instances', { startDate, state: 'COMPLETED' }), SLOW)
    .toBeGreaterThan(0);
});

it('says so if a port that the user names is taken', SLOW, async () => {
  const holder = await holdPort(0);
  onTestFinished(() => void holder.close());
  const { port } = holder.address() as AddressInfo;

  const second = application.run(undefined, 'grevy', 'demo', '--rest-port', String(port));

  await expect(second).rejects.toThrow('the demo finds free ports');
});

it('stops while it is still starting', SLOW, async () => {
  const second = application.start(undefined, 'grevy', 'demo', '--rest-port', '0');
  await outputUntil(second, 'Starting');

  expect(await stop(second)).toBe(0);
});

it('leaves nothing behind, also if Ctrl-C arrives twice, as it may through npx', SLOW, async () => {
  expect(await readdir(temporary)).toHaveLength(1);
  const closed = once(demo, 'close');

  demo.kill('SIGINT');
  demo.kill('SIGTERM');

  expect(await closed).toEqual([0, null]);
  expect(await readdir(temporary)).toEqual([]);
  expect(await readdir(application.directory)).toEqual(filesBefore);
});
