// A person gives an instance its business ID in the monitor.
import { describe, expect, it, onTestFinished } from 'vitest';
import { CHROMIUM, MonitorBrowser } from '@grevy/test-support/browser/browser';
import { Shop } from '@grevy/test-support/browser/shop';
import { startServer } from '@grevy/test-support/server/running-server';

describe.skipIf(CHROMIUM === undefined)('the page of an instance', () => {
  it('assigns a business ID, and then shows it', async () => {
    const server = await startServer(['--ephemeral']);
    onTestFinished(() => server.stop());
    const shop = new Shop(server);
    await shop.deploy('waits.bpmn');
    const key = await shop.start('waits', { orderId: 'A-5' });
    const browser = await MonitorBrowser.start(server.restAddress);
    onTestFinished(() => browser.close());
    const page = await browser.open(`/processes/${key}`);
    const add = page.getByRole('button', { name: 'Add business ID…' });
    await add.click();
    await page.getByRole('dialog').getByLabel('Business ID').fill('<B-7>');
    await page.getByRole('button', { name: 'Assign', exact: true }).click();

    await add.waitFor({ state: 'detached' });
    await page.getByText('<B-7>').first().waitFor();
    expect(browser.takeProblems()).toEqual([]);
  });
});
