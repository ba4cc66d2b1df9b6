/// <reference lib="dom" />
// Every screen, wide and narrow, light and dark: nothing fails, nothing is cut off, nothing shuts anybody out.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { seriousFindings } from '@grevy/test-support/browser/accessibility';
import {
  CHROMIUM,
  drawn,
  expectMarkIsVisible,
  MonitorBrowser,
  NARROW,
  unfold,
  WIDE,
  widerThanScreen,
} from '@grevy/test-support/browser/browser';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { Shop } from '@grevy/test-support/browser/shop';

let server: RunningServer;
let shop: Shop;
let browser: MonitorBrowser;
let keys: { readonly order: string; readonly invoice: string };
let evaluation: string;

interface Screen {
  readonly name: string;
  path(): string;
  /** What is there when it is complete. */
  readonly shows: string;
  readonly hasDiagram: boolean;
}

const SCREENS: readonly Screen[] = [
  { name: 'start page', path: () => '', shows: '3 incidents', hasDiagram: false },
  { name: 'process', path: () => '/processes?process=order', shows: '3 active', hasDiagram: true },
  {
    name: 'heat map',
    path: () => '/processes?process=order&view=heat',
    shows: 'Color by',
    hasDiagram: true,
  },
  { name: 'flows', path: () => '/processes?process=order&view=flows', shows: 'Flows', hasDiagram: true },
  { name: 'instances', path: () => '/processes', shows: '4 instances', hasDiagram: false },
  { name: 'instance', path: () => `/processes/${keys.order}`, shows: 'Wait states (4)', hasDiagram: true },
  {
    name: 'fix and retry',
    path: () => `/processes/${keys.order}?do=fix`,
    shows: 'Values that Charge card reads',
    hasDiagram: false,
  },
  { name: 'decisions', path: () => '/decisions', shows: 'Approval level', hasDiagram: false },
  {
    name: 'decision',
    path: () => `/decisions/${evaluation}`,
    shows: 'because rule 4 matched',
    hasDiagram: true,
  },
  { name: 'operations', path: () => '/operations', shows: 'Audit log', hasDiagram: false },
  { name: 'unknown instance', path: () => '/processes/17', shows: 'There is no instance', hasDiagram: false },
];

describe.skipIf(CHROMIUM === undefined)('the monitor', () => {
  beforeAll(async () => {
    server = await startServer(['--ephemeral']);
    shop = new Shop(server);
    keys = await shop.open();
    const found = await shop.post<{ items: readonly { decisionEvaluationInstanceKey: string }[] }>(
      '/decision-instances/search',
      { filter: { decisionDefinitionId: 'approval-level' } },
    );
    evaluation = found.items[0]?.decisionEvaluationInstanceKey ?? '';
    browser = await MonitorBrowser.start(server.restAddress);
  });
  afterAll(async () => {
    await browser.close();
    await server.stop();
  });

  it('leads from a business rule task to what it has decided', async () => {
    const page = await browser.open(`/processes/${keys.invoice}?element=choose`);
    await page.getByRole('link', { name: 'Show the decision' }).click();
    await page.getByText('because rule 4 matched').waitFor();
    await page.close();
  });

  it('has a row in the history for branches that wait for others', async () => {
    const page = await browser.open(`/processes/${keys.order}`);
    await page.getByRole('button', { name: 'Durations' }).click();
    await page.locator('.lane.l-wait').getByText('All ready').waitFor();
    await page.close();
  });

  it('leaves three quarters of a phone to the content, and covers no part of a diagram', async () => {
    const page = await browser.open(`/processes/${keys.order}`, NARROW);
    const boxOf = (selector: string) => page.locator(selector).first().boundingBox();
    await drawn(page);
    expect((await boxOf('.why')).y).toBeLessThan(NARROW.height / 4);
    const canvas = await boxOf('.djs-container');
    for (const cover of ['.zoom', '.bjs-powered-by'])
      expect((await boxOf(cover)).y).toBeGreaterThanOrEqual(canvas.y + canvas.height);

    await unfold(page, 'Actions');
    await unfold(page, 'Menu');
    expect([...(await widerThanScreen(page)), ...(await seriousFindings(page))]).toEqual([]);
    await page.getByRole('link', { name: 'Instances', exact: true }).click();
    await page.getByText('4 instances').waitFor();
    expect((await boxOf('.instances .list')).y).toBeLessThan(NARROW.height / 4);
    await page.close();
  });

  describe.each([
    ['wide and light', WIDE, 'light'],
    ['narrow and dark', NARROW, 'dark'],
  ] as const)('%s', (_size, viewport, theme) => {
    it.each(SCREENS)('shows the $name', async ({ path, shows, hasDiagram, name }) => {
      const page = await browser.open(path(), viewport, theme);
      await page.getByText(shows).filter({ visible: true }).first().waitFor();
      if (hasDiagram) {
        await drawn(page);
        await expectMarkIsVisible(page);
      }
      expect(await widerThanScreen(page)).toEqual([]);
      expect(await seriousFindings(page)).toEqual([]);
      // A page that is open may ask again.
      await page.close();
      const problems = browser.takeProblems();
      expect(name === 'unknown instance' ? [] : problems).toEqual([]);
    });
  });

  it.each([
    ['instance', () => `/operate/processes/${keys.order}`, '.why'],
    ['list', () => '/operate/processes', '.instances'],
    ['audit log', () => '/operate/operations', 'main'],
    ['inbox', () => '/tasklist?view=all', '.list-pane'],
  ])('says that the %s is loading until the server answers', async (_name, path, part) => {
    const page = await browser.openAddress('/tasklist');
    await page.getByLabel('User name').fill('ines');
    await page.getByRole('button', { name: 'Continue' }).click();
    await page.locator('.list-pane').waitFor();
    let answer;
    const isAnswering = new Promise((resolve) => (answer = resolve));
    await page.route(/\/v2\/.*(instance|inbox|audit)/, (route) => isAnswering.then(() => route.continue()));
    await page.goto(`http://${server.restAddress}${path()}`);
    const loading = page.locator(part).getByText('Loading…');
    await loading.first().waitFor();
    answer();
    await expect.poll(() => loading.count(), { timeout: 25_000 }).toBe(0);
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await page.close();
  });

  it('gives each action in the audit log the whole width of a phone', async () => {
    await shop.post(`/process-instances/${await shop.start('order', { orderId: 'A-4' })}/cancellation`, {});
    const page = await browser.open('/operations', NARROW);
    const row = page.locator('.log tbody tr', { has: page.locator('a') }).first();
    await row.getByRole('link').waitFor();
    expect((await row.locator('.c-what').boundingBox()).width).toBe((await row.boundingBox()).width);
    await page.close();
  });

  it('folds optional messages, and lets the keyboard scroll a long history and a long text', async () => {
    const steps = Array.from({ length: 30 }, (_, index) => `step${index}`);
    const model = [
      'process claim',
      ...['start: startEvent', ...steps.map((id) => `${id}: task`)],
      `pay: serviceTask type=pay header.text="${'word '.repeat(200)}"`,
      'withdrawn: boundaryEvent onMessage=withdrawn correlationKey="=claimNo" attachedTo=pay',
      'end: endEvent',
      ...['start', ...steps].map((id, index) => `f${index}: ${id} -> ${steps[index] ?? 'pay'}`),
      'g: withdrawn -> end',
    ];
    await shop.deployText('claim.bpmn', modelToXml(model.join('\n ')));
    const page = await browser.open(`/processes/${await shop.start('claim', { claimNo: 'C-1' })}`);
    await page.getByText('Wait states (1)').waitFor();
    const publish = page.getByRole('button', { name: 'Publish message…' });
    expect(await publish.count()).toBe(0);
    await page.getByText('Optional events (1)').click();
    await publish.waitFor();

    await page.locator('.wait .title').first().click();
    await page.locator('.settings dd[tabindex="0"]').waitFor();
    expect(await seriousFindings(page)).toEqual([]);
    await page.close();
  });
});
