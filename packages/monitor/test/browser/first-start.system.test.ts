// From an empty server to the first finished instance, with clicks alone and without any worker.
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { CHROMIUM, drawn, MonitorBrowser, NARROW, WIDE } from '@grevy/test-support/browser/browser';

let server: RunningServer;
let browser: MonitorBrowser;

describe.skipIf(CHROMIUM === undefined)('an empty server', () => {
  beforeEach(async () => {
    server = await startServer(['--ephemeral'], { GREVY_MONITOR_PLAY: 'true' });
    browser = await MonitorBrowser.start(server.restAddress);
  });
  afterEach(async () => {
    await browser.close();
    await server.stop();
  });

  it.each([
    ['a wide', WIDE],
    ['a narrow', NARROW],
  ])('leads to the first finished instance on %s screen', async (_name, viewport) => {
    const page = await browser.open('', viewport);
    await page.getByRole('heading', { name: 'No processes yet' }).waitFor();
    await page.getByRole('button', { name: 'Deploy the example' }).click();
    await page.getByRole('heading', { name: 'No instances yet' }).waitFor();
    await page.getByRole('button', { name: 'Start an instance…' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Start instance' }).click();
    await drawn(page);

    const step = page.locator('[data-step]').first();
    const finished = page.getByText('This instance has completed.');
    for (let steps = 0; steps < 10 && !(await finished.isVisible()); steps += 1) {
      await step.or(finished).first().waitFor();
      if (await finished.isVisible()) break;
      // The wording of a reason can change while the step is on its way, so only the end of its button shows progress.
      const button = await step.elementHandle();
      await button.click();
      await button.waitForElementState('hidden');
    }
    await finished.waitFor();
    await page.getByText('Completed: Order shipped', { exact: true }).waitFor();
    expect(browser.takeProblems()).toEqual([]);
  });
});
