/// <reference lib="dom" />
// What is large elsewhere is large here too: 200 versions, 20,000 rows of history, names of a whole sentence, a very wide
// diagram.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import {
  CHROMIUM,
  drawn,
  expectMarkIsVisible,
  MonitorBrowser,
  NARROW,
  WIDE,
  widerThanScreen,
} from '@grevy/test-support/browser/browser';
import { manyRows, wideProcess } from './large-models.js';
import { Shop } from '@grevy/test-support/browser/shop';

const VERSIONS = 200;
const STEPS = 40;
const REPETITIONS = 2_000;
const ELEMENTS_PER_REPETITION = 10;
const LONG_NAME =
  `Order & payment <b>for customers</b> ${'who have more than one address '.repeat(6)}`.trim();

let server: RunningServer;
let shop: Shop;
let browser: MonitorBrowser;

describe.skipIf(CHROMIUM === undefined)('the monitor', () => {
  beforeAll(async () => {
    server = await startServer(['--ephemeral']);
    shop = new Shop(server);
    browser = await MonitorBrowser.start(server.restAddress);
  });
  afterAll(async () => {
    await browser.close();
    await server.stop();
  });

  describe('with a process of many versions, whose names are long', () => {
    let key: string;
    beforeAll(async () => {
      for (let version = 1; version <= VERSIONS; version += 1) {
        await shop.deployText('wide.bpmn', wideProcess('wide', `${LONG_NAME} ${version}`, STEPS));
      }
      key = await shop.start('wide', {
        ['a name that nobody would choose '.repeat(4)]: LONG_NAME.repeat(20),
      });
    });

    it.each([
      ['wide', WIDE],
      ['narrow', NARROW],
    ])('cuts nothing off on a %s screen', async (_size, viewport) => {
      const page = await browser.open('/processes?process=wide', viewport);
      await drawn(page);
      await page.getByText('1 instance', { exact: true }).waitFor();
      expect(await widerThanScreen(page)).toEqual([]);
      await expectMarkIsVisible(page);
      expect(await page.getByLabel('Version').locator('option').count()).toBe(VERSIONS + 1);
      await page.getByLabel('Version').selectOption('7');
      await page.getByRole('heading', { name: `${LONG_NAME} 7` }).waitFor();

      await page.goto(`http://${server.restAddress}/operate/processes/${key}`);
      await drawn(page);
      // The diagram is far wider than the screen: it shows the part that matters.
      const badge = page.locator('.badge').first();
      const right = await badge.evaluate((element) => element.getBoundingClientRect().right);
      expect(right).toBeLessThan(viewport.width);
      expect(await widerThanScreen(page)).toEqual([]);
      expect(browser.takeProblems()).toEqual([]);
      await page.close();
    });
  });

  it('draws only the rows in sight of a history with 20,000', async () => {
    // Given
    await shop.deployText('many.bpmn', manyRows(REPETITIONS));
    const key = await shop.start('many', {});
    const waiting = {
      filter: { processInstanceKey: key, elementId: 'wait', state: 'ACTIVE' },
      page: { limit: 1 },
    };
    await expect
      .poll(
        async () =>
          (await shop.post<{ page: { totalItems: number } }>('/element-instances/search', waiting)).page
            .totalItems,
        { timeout: 60_000 },
      )
      .toBe(REPETITIONS);

    // When
    const page = await browser.open(`/processes/${key}`);
    await page.getByRole('button', { name: 'Durations' }).click({ timeout: 60_000 });
    const rows = page.locator('.lane');
    await rows.first().waitFor({ timeout: 60_000 });

    // Then
    const list = page.locator('.lanes');
    await expect
      .poll(() => list.evaluate((element) => element.scrollHeight), { timeout: 60_000 })
      .toBeGreaterThan(REPETITIONS * ELEMENTS_PER_REPETITION * 20);
    expect(await rows.count()).toBeLessThan(100);
    const first = await rows.first().innerText();
    await list.evaluate((element) => element.scrollTo(0, element.scrollHeight));
    await expect.poll(() => rows.first().innerText()).not.toBe(first);
    expect(await rows.count()).toBeLessThan(100);
    await expect.poll(() => rows.last().innerText()).toContain('Wait');
    await rows.last().click();
    await page.getByRole('heading', { name: 'Wait' }).waitFor();
    expect(browser.takeProblems()).toEqual([]);
    await page.close();
  });
});
