// No dialog shuts anybody out, and none is cut off.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { seriousFindings } from '@grevy/test-support/browser/accessibility';
import {
  CHROMIUM,
  MonitorBrowser,
  NARROW,
  WIDE,
  widerThanScreen,
  unfold,
} from '@grevy/test-support/browser/browser';
import { Shop } from '@grevy/test-support/browser/shop';

let server: RunningServer;
let browser: MonitorBrowser;
/** Pages by what they show. */
let paths: Readonly<Record<'home' | 'incident' | 'job' | 'message' | 'signal' | 'process', string>>;

describe.skipIf(CHROMIUM === undefined)('the dialogs of the monitor', () => {
  beforeAll(async () => {
    server = await startServer(['--ephemeral']);
    const shop = new Shop(server);
    const { order } = await shop.open();
    await shop.deploy('waits.bpmn');
    await shop.post('/messages/publication', { name: 'paid', correlationKey: 'A-6', timeToLive: 60_000 });
    paths = {
      home: '',
      incident: `/processes/${order}`,
      job: `/processes/${await shop.start('order', { orderId: 'A-4' })}`,
      message: `/processes/${await shop.start('waits', { orderId: 'A-5' })}`,
      signal: `/processes/${await shop.start('waits', { orderId: 'A-6' })}`,
      process: '/processes?process=order',
    };
    browser = await MonitorBrowser.start(server.restAddress);
  });
  afterAll(async () => {
    await browser.close();
    await server.stop();
  });

  describe.each([
    ['wide and dark', WIDE, 'dark'],
    ['narrow and light', NARROW, 'light'],
  ] as const)('%s', (_size, viewport, theme) => {
    it.each([
      ['home', ['Retry 3…', 'Server: Healthy']],
      ['incident', ['Fix and retry…', 'Complete task…', 'Edit…']],
      [
        'job',
        [
          'Complete job…',
          'Fail job…',
          'Throw error…',
          'Change priority…',
          'Move tokens…',
          'Cancel…',
          'Make a test…',
        ],
      ],
      ['message', ['Publish message…', 'Add business ID…']],
      ['signal', ['Broadcast signal…']],
      ['process', ['Start instance…']],
    ] as const)('on the page with the %s', async (name, buttons) => {
      const page = await browser.open(paths[name], viewport, theme);
      if (name === 'job') await unfold(page, 'Actions');
      for (const button of buttons) {
        if (button === 'Make a test…') await page.getByRole('button', { name: 'Develop' }).click();
        await page.getByRole('button', { name: button, exact: true }).first().click();
        // The page behind the dialogs stays the same, so it is checked once.
        await looksRight(page, button === buttons[0] ? 'html' : '.sheet');
      }
      expect(browser.takeProblems()).toEqual([]);
      await page.close();
    });

    it('with all keys', async () => {
      const page = await browser.open(paths.home, viewport, theme);
      await page.getByRole('heading', { level: 1 }).waitFor();
      await page.keyboard.press('?');
      await looksRight(page);
      await page.close();
    });

    it('for all instances of a list', async () => {
      const page = await browser.open(paths.process, viewport, theme);
      for (const button of ['Retry…', 'Cancel…']) {
        await page
          .getByRole('checkbox', { name: 'Select all' })
          .or(page.getByRole('checkbox'))
          .first()
          .check();
        await page.getByRole('button', { name: button, exact: true }).click();
        await looksRight(page);
      }
      await page.close();
    });
  });
});

async function looksRight(page: Page, part = 'html'): Promise<void> {
  const dialog = page.getByRole('dialog');
  await dialog.waitFor();
  for (const more of await dialog.locator('summary').all()) await more.click();
  const name = await dialog.getByRole('heading').first().innerText();
  expect([name, await widerThanScreen(page)]).toEqual([name, []]);
  expect([name, await seriousFindings(page, part)]).toEqual([name, []]);
  await dialog
    .getByRole('button', { name: 'Close', exact: true })
    .or(dialog.getByRole('button'))
    .first()
    .click();
  await dialog.waitFor({ state: 'detached' });
}
