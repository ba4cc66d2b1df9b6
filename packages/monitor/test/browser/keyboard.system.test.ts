/// <reference lib="dom" />
// The monitor without a mouse: the search line, lists, an instance and its past, dialogs.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { CHROMIUM, MonitorBrowser } from '@grevy/test-support/browser/browser';
import { CARD_ERROR, Shop } from '@grevy/test-support/browser/shop';

let server: RunningServer;
let browser: MonitorBrowser;
let page: Page;
let keys: { readonly order: string };

describe.skipIf(CHROMIUM === undefined)('by keyboard alone', () => {
  beforeAll(async () => {
    server = await startServer(['--ephemeral']);
    keys = await new Shop(server).open();
    browser = await MonitorBrowser.start(server.restAddress);
    page = await browser.open('');
  });
  afterAll(async () => {
    await browser.close();
    await server.stop();
  });
  beforeEach(async () => {
    await page.goto(`http://${server.restAddress}/operate`);
    await page.getByText('3 incidents').waitFor();
  });

  const press = async (...names: readonly string[]) => {
    for (const name of names) await page.keyboard.press(name);
  };
  const address = () => decodeURIComponent(page.url().replace(/^.*\/operate/, '')).replaceAll('+', ' ');
  const suggestion = (text: string) => page.getByRole('option').filter({ hasText: text }).first();

  it('finds a process by its name, an instance by its key, and an error by a word', async () => {
    await press('/');
    await page.keyboard.type('Invoice app');
    await suggestion('Invoice approval').waitFor();
    await press('Enter');
    await page.getByRole('heading', { name: 'Invoice approval' }).waitFor();

    await press('/');
    await page.keyboard.type(keys.order);
    await suggestion('process instance').waitFor();
    await press('Enter');
    await page.getByText('Wait states (4)').waitFor();

    await press('/');
    await page.keyboard.type('card serv');
    await suggestion(CARD_ERROR).waitFor();
    await press('Enter');
    await page.getByText('3 instances').waitFor();
    expect(address()).toMatch(
      /^\/processes\?process=order&version=1&q=state:incident blocked:charge cause:\S+$/,
    );
  });

  it('keeps the suggestions open for who comes back to the search at once', async () => {
    await press('/');

    await page.locator('#search').evaluate(async (search) => {
      search.blur();
      search.focus();
      // Due after the timer with which the page closes the list.
      await new Promise((resolve) => setTimeout(resolve, 500));
    });

    expect(await page.locator('#search').getAttribute('aria-expanded')).toBe('true');
  });

  it('completes the terms of a search', async () => {
    await press('/');
    await page.keyboard.type('proc');
    await suggestion('process:').waitFor();
    await press('Tab');
    await suggestion('Order').waitFor();
    await page.keyboard.type('order');
    await suggestion('Order').waitFor();
    await press('Tab');
    await page.keyboard.type('element:pac');
    await suggestion('element:pack').waitFor();
    await press('Tab');
    await page.keyboard.type('var.orderId="A-2"');
    await press('Enter');
    await page.getByText('1 instance', { exact: true }).waitFor();
    expect(address()).toBe('/processes?process=order&q=element:pack var.orderId="A-2"');
  });

  it('walks through lists, selects and opens', async () => {
    await press('g', 'p');
    await expect.poll(() => focused(page)).toContain('Order');
    await press('Enter');
    await page.getByText('3 instances').waitFor();
    await press('j', 'x', 'j', 'x', 'k');
    await page.getByText('2 selected').waitFor();
    await press('Enter');
    await page.getByText('Wait states (4)').waitFor();
    await press('Escape');
    await page.getByText('3 instances').waitFor();
    await press('g', 'd');
    await expect.poll(() => focused(page)).toContain('Approval level');
  });

  it('focuses the first row of a list that loads slowly', async () => {
    const slow = await openWithoutProcesses();
    await slow.page.keyboard.type('gp');
    await slow.page.clock.runFor(5_000);

    slow.sendProcesses();

    await expect.poll(() => focused(slow.page)).toContain('Order');
    await slow.page.close();
  });

  it('leaves the focus where somebody has put it while the list was loading', async () => {
    const slow = await openWithoutProcesses();
    await slow.page.keyboard.type('gp/');

    slow.sendProcesses();

    await slow.page.locator('.procs [data-row]').first().waitFor();
    await slow.page.clock.runFor(200);
    expect(await slow.page.locator('#search:focus').count()).toBe(1);
    await slow.page.close();
  });

  it('waits its whole time for the letter after g, however shortly before g was used', async () => {
    const timed = await browser.open('');
    await timed.clock.install();
    await timed.reload();
    await timed.getByText('3 incidents').waitFor();
    await timed.clock.pauseAt(Date.now() + 60_000);
    await timed.keyboard.press('g');
    await timed.keyboard.press('p');
    await timed.clock.runFor(700);

    await timed.keyboard.press('g');
    await timed.clock.runFor(700);
    await timed.keyboard.press('d');

    await timed.clock.resume();
    await expect.poll(() => timed.url()).toContain('/decisions');
    await timed.close();
  });

  it('shows an instance as it was, step by step', async () => {
    await page.goto(`http://${server.restAddress}/operate/processes/${keys.order}`);
    await page.getByText('Wait states (4)').waitFor();
    await press('e');
    await page.getByRole('heading', { name: 'Charge card', level: 2 }).waitFor();
    await press('Escape');
    await page.getByText('Wait states (4)').waitFor();
    await press('ArrowLeft');
    await page.getByText('Back to now').waitFor();
    const slider = page.getByRole('slider', { name: 'Show the instance as it was' });
    await slider.focus();
    await press('Home');
    await page.getByText(/^Active at/).waitFor();
    await expect.poll(() => page.getByRole('button', { name: 'Fix and retry…' }).count()).toBe(0);
    await page.locator('.diagram [data-element-id=charge].m-incident').waitFor({ state: 'detached' });
    await press('End');
    await page.getByText('Back to now').waitFor({ state: 'detached' });
  });

  it('lists its keys, and gives the focus back', async () => {
    await press('g', 'p');
    await expect.poll(() => focused(page)).toContain('Order');
    await press('?');
    await page.getByRole('dialog', { name: 'Keyboard shortcuts' }).locator(':focus').waitFor();
    await page.getByText(/^Grevy \d+\.\d+\.\d+/).waitFor();
    await press('Escape');
    await expect.poll(() => focused(page)).toContain('Order');
  });

  it('repairs: r opens the dialog, and Ctrl+Enter sends it', async () => {
    await page.goto(`http://${server.restAddress}/operate/processes/${keys.order}`);
    await page.getByText('Wait states (4)').waitFor();
    await press('r');
    await page.getByRole('dialog', { name: 'Fix and retry Charge card' }).getByText('Preview').waitFor();
    await press('Control+Enter');
    await page.getByText('Retrying Charge card.').waitFor();
  });
});

/** The start page, whose list of processes arrives only when the test says so. */
async function openWithoutProcesses() {
  const page = await browser.open('');
  let sendProcesses = () => {};
  const maySend = new Promise<void>((resolve) => (sendProcesses = resolve));
  await page.route('**/statistics/process-instances', (route) => maySend.then(() => route.continue()));
  await page.clock.install();
  await page.reload();
  await page.getByText('3 incidents').waitFor();
  return { page, sendProcesses };
}

/** Without a focus, the active element is the body, which has the text of all rows. */
function focused(page: Page): Promise<string> {
  return page.evaluate(() => document.querySelector('[data-row]:focus')?.textContent ?? '');
}
