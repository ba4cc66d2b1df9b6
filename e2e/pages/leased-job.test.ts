// An operator finds a job that waits for a worker with leases, changes its priority, and completes it without the token.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CHROMIUM, MonitorBrowser, WIDE } from '@grevy/test-support/browser/browser';
import { Shop } from '@grevy/test-support/browser/shop';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { type RunningServer, startServer } from '@grevy/test-support/server/running-server';

const MODEL = modelToXml(`process pay
  start: startEvent
  charge: serviceTask type=charge jobPriority=5
  f1: start -> charge`);

let server: RunningServer;
let browser: MonitorBrowser;

describe.skipIf(CHROMIUM === undefined)('a leased job in the monitor', () => {
  beforeAll(async () => {
    server = await startServer(['--ephemeral']);
    browser = await MonitorBrowser.start(server.restAddress);
  });
  afterAll(async () => {
    await browser.close();
    await server.stop();
  });

  it('says what it waits for, takes another priority, and can be completed', async () => {
    const shop = new Shop(server);
    await shop.deployText('pay.bpmn', MODEL);
    const key = await shop.start('pay', {});
    await shop.post('/jobs/activation', {
      type: 'charge',
      timeout: 1,
      maxJobsToActivate: 1,
      withLease: true,
    });
    const page = await browser.open(`/processes/${key}`, WIDE);
    const dialog = page.getByRole('dialog');

    await page.getByText('charge is waiting for a worker with leases').waitFor();
    await page.getByText('Its priority is 5.').waitFor();
    await page.getByRole('button', { name: 'Change priority…' }).click();
    await dialog.getByLabel('Priority').fill('1.5');
    await dialog.getByText('Enter a whole number').waitFor();
    await dialog.getByLabel('Priority').fill('-7');
    await dialog.getByRole('button', { name: 'Change priority' }).click();
    await page.getByText('Its priority is -7.').waitFor();

    await page.getByRole('button', { name: 'Complete job…' }).click();
    await dialog.getByRole('button', { name: 'Complete job' }).click();
    await page.getByText('Job completed.').waitFor();
    await expect.poll(async () => (await shop.instance(key)).state, { timeout: 30_000 }).toBe('COMPLETED');
    expect(browser.takeProblems()).toEqual([]);
  });
});
