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
    server = await startServer(['--ephemeral']);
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
    const endpoint = dialog.getByLabel('endpoint');
    await endpoint.fill('8080');
    await dialog.getByText('Without quotes, this value is no longer a string.').waitFor();
    await endpoint.fill('"8080"');
    await page.keyboard.press('Shift+Tab');
    await page.keyboard.press('Tab');
    await page.keyboard.type('443');
    expect(await endpoint.inputValue()).toBe('"443"');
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

  it('in an indented object, whose other fields and neighbours stay as they are', async () => {
    await shop.deployText(
      'refund.bpmn',
      modelToXml('process refund\n start: startEvent\n pay: serviceTask type=refund\n f: start -> pay'),
    );
    const key = await shop.start('refund', {});
    const body = '{"variables":{"payee":{"no":1234567890123456789,"iban":"old"},"items":[{"id":1}]}}';
    await send(server, 'PUT', `/element-instances/${key}/variables`, { body });
    await shop.fail('refund', 'The bank does not know payee.iban');
    const page = await browser.open(`/processes/${key}`, WIDE);
    const indented = '{\n  "no": 1234567890123456789,\n  "iban": "old"\n}';
    expect(await page.locator('.var-value', { hasText: 'iban' }).innerText()).toBe(indented);

    await page.getByRole('button', { name: 'Fix and retry…' }).click();
    const dialog = page.getByRole('dialog');
    expect(await dialog.locator('textarea:focus').inputValue()).toBe(indented);
    await page.keyboard.type('new');
    await dialog.getByLabel('items').fill('[ {"id": 1} ]');
    await dialog.getByText('Changes payee, then retries once.').waitFor();
    const correction = page.waitForRequest(/correction$/);
    await dialog.getByRole('button', { name: 'Retry' }).click();
    expect((await correction).postData()).toContain(
      '"variables":{"payee":{"no":1234567890123456789,"iban":"new"}}',
    );
    await page.getByText('Retrying pay.').waitFor();
    await page.close();
  });

  it('after its variables were edited and saved', async () => {
    const model =
      'process payout\n start: startEvent\n pay: serviceTask type=pay in.iban="=payee.iban"\n f: start -> pay';
    await shop.deployText('payout.bpmn', modelToXml(model));
    const key = await shop.start('payout', { payee: { iban: 'old' } });
    await shop.fail('pay', 'Closed account');
    const page = await browser.open(`/processes/${key}`, WIDE);
    const dialog = page.getByRole('dialog');
    await page.getByRole('button', { name: 'Edit…' }).click();
    await dialog.getByLabel('payee').fill('{"iban":"new"}');
    await dialog.getByRole('button', { name: 'Save' }).click();
    await page.getByRole('button', { name: 'Fix and retry…' }).click();
    await dialog.getByRole('button', { name: 'Retry' }).click();
    await dialog.getByLabel('Copy iban').selectOption('Compute it again');
    await dialog.getByRole('button', { name: 'Retry' }).click();
    expect(await shop.activate('pay')).toMatchObject([{ variables: { iban: 'new' } }]);
    await page.close();
  });
});
