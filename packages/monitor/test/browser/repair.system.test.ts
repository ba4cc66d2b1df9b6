// Something is wrong: from the start page to the repaired instance, without a key that is typed by hand.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import {
  CHROMIUM,
  drawn,
  expectMarkIsVisible,
  MonitorBrowser,
  NARROW,
  WIDE,
} from '@grevy/test-support/browser/browser';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { send } from '@grevy/test-support/rest/rest-calls';
import { CARD_ERROR, Shop } from '@grevy/test-support/browser/shop';

let server: RunningServer;
let shop: Shop;
let browser: MonitorBrowser;

describe.skipIf(CHROMIUM === undefined)('a broken order is repaired with the mouse alone', () => {
  beforeAll(async () => {
    server = await startServer(['--ephemeral'], { GREVY_REST_MASKEDVARIABLES: 'account' });
    shop = new Shop(server);
    await shop.deploy('shipping.bpmn', 'order.bpmn');
    browser = await MonitorBrowser.start(server.restAddress);
  });
  afterAll(async () => {
    await browser.close();
    await server.stop();
  });

  it.each([
    ['a wide', WIDE],
    ['a narrow', NARROW],
  ])('on %s screen', async (_name, viewport) => {
    const order = await shop.start('order', { orderId: 'A-1', total: 10 });
    await shop.complete('check-stock');
    await shop.fail('charge-card', CARD_ERROR);

    const page = await browser.open('', viewport);
    await page.getByRole('link', { name: CARD_ERROR }).waitFor();
    await page.getByRole('link', { name: 'Fix and retry…' }).click();
    const dialog = page.getByRole('dialog', { name: 'Fix and retry Charge card' });
    await dialog.getByText('No input of Charge card changes.').waitFor();
    await dialog.getByText('The step’s own copies').click();
    await dialog.getByLabel('endpoint').fill('8080');
    await dialog.getByText('→ "8080"').waitFor();
    await dialog.getByRole('button', { name: 'Retry' }).click();
    await page.getByText('Retrying Charge card.').waitFor();
    expect(page.url()).toContain(order);

    // A worker can take it again, and the page shows it without being asked.
    await shop.complete('charge-card');
    await page.getByText(/^Completed after/).waitFor();
    await page.getByRole('region', { name: 'Status' }).getByRole('button', { name: 'Show all' }).click();
    await page.getByText('book-payment').first().waitFor();
    await drawn(page);
    await expectMarkIsVisible(page);
    expect(browser.takeProblems()).toEqual([]);
    await page.close();
    await shop.post(`/process-instances/${order}/cancellation`, {});
  });

  async function failed(id: string, attributes: string, variables: object, message: string, failures = 1) {
    const model = `process ${id}\n start: startEvent\n pay: serviceTask type=${id} ${attributes}\n f: start -> pay`;
    await shop.deployText(`${id}.bpmn`, modelToXml(model));
    const key = await shop.start(id, variables);
    const jobs = await shop.activate(id, failures);
    expect(jobs).toHaveLength(failures);
    for (const { jobKey } of jobs)
      await shop.post(`/jobs/${jobKey}/failure`, { retries: 0, errorMessage: message });
    const page = await browser.open(`/processes/${key}`, WIDE);
    const dialog = page.getByRole('dialog');
    const set = (body: string) =>
      send(server, 'PUT', `/element-instances/${key}/variables`, { body: `{"variables":${body}}` });
    const fix = () => page.getByRole('button', { name: 'Fix and retry…' }).first().click();
    const retry = () => dialog.getByRole('button', { name: 'Retry' }).click();
    return { page, dialog, preview: dialog.getByRole('region', { name: 'Preview' }), set, fix, retry };
  }

  it('in a step without input mappings, by one path with the value that was seen', async () => {
    const { page, dialog, preview, set, fix, retry } = await failed('refund', '', {}, 'Unknown payee.zip');
    await set('{"payee":{"no":1234567890123456789,"zip":"123"},"items":[{"id":1}]}');
    await fix();
    await dialog.getByLabel('payee.zip').and(page.locator(':focus')).waitFor();
    expect(await dialog.getByLabel('payee.no').inputValue()).toBe('1234567890123456789');
    await page.keyboard.type('12345');
    await preview.getByText('payee.zip: "123" → "12345"').waitFor();
    await set('{"payee":{"no":1234567890123456789,"zip":"999"}}');
    await retry();
    await preview.getByRole('button', { name: 'Load the current values' }).click();
    await expect.poll(() => dialog.getByLabel('payee.zip').inputValue()).toBe('999');

    await dialog.getByLabel('payee.zip').fill('12345');
    await dialog.getByText('Changes payee.zip, then retries once.').waitFor();
    const correction = page.waitForRequest(/correction$/);
    await retry();
    expect((await correction).postDataJSON()).toEqual({
      edits: [{ path: 'payee.zip', scopeKey: expect.any(String), value: '12345', expected: '999' }],
      refreshCopies: true,
    });
    await page.getByText('Retrying pay.').waitFor();
    await page.close();
  });

  it('by skipping a future row of a loop, and then the failed one', async () => {
    const loop = 'loop.inputCollection="=items" loop.inputElement=item loop.sequential=true';
    const { page, dialog } = await failed('skipped', loop, { items: ['A', 'B', 'C'] }, 'No account');
    await page.getByRole('button', { name: 'Skip a row…' }).click();
    await dialog.getByLabel(/Row number or path/).fill('items[2]');
    await dialog.getByRole('button', { name: 'Skip row' }).click();
    await page.getByText('Row skipped.').waitFor();
    await page.getByText('pay: 0 of 3 completed, 1 skipped').waitFor();
    await page.getByRole('button', { name: 'Skip this row…' }).click();
    await dialog.getByText('Row 1 of pay').waitFor();
    await dialog.getByRole('button', { name: 'Skip row' }).click();
    await page.getByText('pay: 0 of 3 completed, 2 skipped').waitFor();
    expect(await shop.activate('skipped', 1)).toMatchObject([{ variables: { item: 'C' } }]);
    await page.close();
  });

  it('in several loop items, and drops a preview that arrives late', async () => {
    const loop = 'loop.inputCollection="=items" loop.inputElement=item in.amount="=item.price"';
    const items = [{ price: 10 }, { price: 20 }];
    const { page, dialog, preview, fix, retry } = await failed('lines', loop, { items }, 'Too cheap', 2);
    await page.getByText('Wait states (2)').waitFor();
    await fix();
    await dialog.getByLabel('Also fix and retry 1 other failed item').check();
    let release = () => {};
    const isReleased = new Promise<void>((resolve) => (release = resolve));
    const isLate = (request) => request.postData()?.includes('"value":11') === true;
    await page.route(/dry-run$/, async (route) => {
      if (isLate(route.request())) await isReleased;
      await route.continue();
    });
    const late = page.waitForRequest(isLate);
    await dialog.getByLabel('items[1].price').fill('11');
    await late;
    await dialog.getByLabel('items[1].price').fill('20');
    await dialog.getByLabel('items[2].price').fill('30');
    await preview.getByText('amount: 20 → 30').waitFor();
    release();
    await (await (await late).response())?.finished();
    await preview.getByText('amount: 10 → 20').waitFor();
    await retry();
    await page.getByText('Retrying pay.').waitFor();
    expect((await shop.activate('lines', 2)).map(({ variables }) => variables.amount).sort()).toEqual([
      20, 30,
    ]);
    await page.close();
  });

  it.each([
    ['Edit…', 'Save', 'Variables saved.'],
    ['Fix and retry…', 'Retry', 'Retrying pay.'],
  ])('with %s, only in the row that was shown', async (opener, action, notice) => {
    const [al, bo, cy] = ['Al', 'Bo', 'Cy'].map((name) => ({ name, account: `DE-${name}`, cur: 'EUR' }));
    const id = `rows${action}`;
    const mappings = 'in.to="=rows[2].account" in.cur="=rows[2].cur"';
    const { page, dialog, preview, set, fix, retry } = await failed(
      id,
      mappings,
      { rows: [al, bo, cy] },
      'Closed',
    );
    const account = dialog.getByRole('textbox', { name: 'rows[2].account' });
    const enter = async () => {
      await account.fill('DE-new');
      await account.locator('xpath=following::select[1]').selectOption('STRING');
      await preview.getByText('Replaces rows[2].account').waitFor();
    };
    await page.getByRole('button', { name: opener }).first().click();
    await enter();
    await set(JSON.stringify({ rows: [bo, cy] }));
    await dialog.getByRole('button', { name: action }).click();
    await preview.getByText("'rows[2]' no longer has the expected value").waitFor();

    await set(JSON.stringify({ rows: [{ ...al, cur: 'USD' }, bo] }));
    await dialog.getByRole('textbox', { name: 'rows[2].cur' }).fill('CHF');
    await preview.getByText('Replaces rows[2].cur').waitFor();
    await dialog.getByRole('button', { name: action }).click();
    await page.getByText(notice).waitFor();
    if (action === 'Save') await fix().then(retry);
    const paid = async () => (await shop.activate(id)).map(({ variables }) => variables.rows);
    await expect.poll(paid).toEqual([
      [
        { ...al, cur: 'USD' },
        { name: 'Bo', account: 'DE-new', cur: 'CHF' },
      ],
    ]);
    await page.close();
  });

  it('after its variables were edited and saved', async () => {
    const variables = { payee: { iban: 'old' } };
    const { page, dialog, preview, fix, retry } = await failed(
      'payout',
      'in.iban="=payee.iban"',
      variables,
      'Closed',
    );
    await page.getByRole('button', { name: 'Edit…' }).click();
    await dialog.getByLabel('payee.iban').fill('new');
    await dialog.getByLabel('Also refresh the copies').uncheck();
    await preview.getByText("keeps the old value in its copy 'iban'").waitFor();
    await dialog.getByRole('button', { name: 'Save' }).click();
    await page.getByText('Variables saved.').waitFor();
    await fix();
    await dialog.getByLabel('Compute iban again').check();
    await preview.getByText('iban: "old" → "new"').waitFor();
    await retry();
    await page.getByText('Retrying pay.').waitFor();
    expect(await shop.activate('payout')).toMatchObject([{ variables: { iban: 'new' } }]);
    await page.close();
  });
});
