// The monitor leaves out nothing that changes the meaning of what it shows, and offers only what can work.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CHROMIUM, MonitorBrowser } from '@grevy/test-support/browser/browser';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { startServer } from '@grevy/test-support/server/running-server';
import { button, expectUsable, Office } from './office.js';

const WAIT = { timeout: 25_000 };
const FEE = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="fees" name="Fees" namespace="d">
  <decision id="fee" name="Fee"><decisionTable id="table">
    <input id="in"><inputExpression id="expression"><text>1</text></inputExpression></input>
    <output id="out" name="out"><defaultOutputEntry id="default"><text>42</text></defaultOutputEntry></output>
    <rule id="rule"><inputEntry id="i"><text>2</text></inputEntry><outputEntry id="o"><text>7</text></outputEntry></rule>
  </decisionTable></decision>
</definitions>`;

describe.skipIf(CHROMIUM === undefined)('the monitor', () => {
  let server, browser, office, page;
  const open = (path) => page.goto(`http://${server.restAddress}/operate${path}`);
  const deploy = (model) => office.deployText('model.bpmn', modelToXml(model));

  beforeAll(async () => {
    server = await startServer(['--ephemeral']);
    browser = await MonitorBrowser.start(server.restAddress);
    office = new Office(server, browser);
    page = await browser.open('');
  });
  afterAll(async () => {
    await browser?.close();
    await server?.stop();
  });

  it('shows the default output of a decision', async () => {
    await office.deployText('fee.dmn', FEE);
    const request = { decisionDefinitionId: 'fee' };
    const { decisionEvaluationKey } = await office.post('/decision-definitions/evaluation', request);
    await open(`/decisions/${decisionEvaluationKey}-1`);
    expect(await page.locator('.result').innerText()).toMatch(
      /^Result\s*42\s*by default, because no rule matched$/,
    );
    await expectUsable(page, 'default-output');
  });

  it('lists the steps that a migrated instance has run before its migration', async () => {
    const shipping =
      'process order\nstart: startEvent\nship: serviceTask type=ship\nend: endEvent\nf3: ship -> end';
    await deploy(`${shipping}\npay: task\nf1: start -> pay\nf2: pay -> ship`);
    const key = await office.start('order', {});
    await deploy(`${shipping}\nf1: start -> ship`);
    const filter = { processDefinitionId: 'order', version: 2 };
    const [{ processDefinitionKey }] = (await office.post('/process-definitions/search', { filter })).items;
    await office.post(`/process-instances/${key}/migration`, {
      targetProcessDefinitionKey: processDefinitionKey,
      mappingInstructions: [{ sourceElementId: 'ship', targetElementId: 'ship' }],
    });
    await office.complete('ship');
    await open('/processes?process=order');
    await page.getByRole('link', { name: 'Performance' }).click();
    expect(await page.locator('.paths label span').innerText()).toBe('pay → ship');
  });

  it('finds a business ID with a colon, and explains a wrong term without offering it', async () => {
    await deploy('process invoice\nstart: startEvent\nwait: userTask\nf: start -> wait');
    await office.post('/process-instances', { processDefinitionId: 'invoice', businessId: 'INV:2027-17' });
    await open('');
    const box = page.getByRole('combobox', { name: 'Search' });
    await box.fill('key:none');
    await expect
      .poll(() => page.locator('.suggestions .nothing').allInnerTexts(), WAIT)
      .toEqual([expect.not.stringContaining('Press Enter')]);
    await box.fill('INV:2027-17');
    await box.press('Enter');
    await page.locator('tr[data-row]', { hasText: 'INV:2027-17' }).waitFor();
  });

  it('offers no repair for the incidents of suspended instances', async () => {
    await deploy('process claim\nstart: startEvent\nrefund: serviceTask type=refund\nf: start -> refund');
    const keys = [];
    while (keys.length < 3) {
      keys.push(await office.start('claim', {}));
      await office.fail('refund', 'The bank is closed');
    }
    const row = page.locator('.need', { hasText: 'The bank is closed' });
    const suspendNewest = async () => {
      await office.post(`/process-instances/${keys.pop()}/suspension`, {});
      await open('');
      await row.getByText(`${3 - keys.length} suspended`).waitFor();
    };
    await suspendNewest();
    await button(row, 'Retry 2…').click();
    await button(page.getByRole('dialog'), 'Retry 2 incidents').waitFor();
    expect(await page.getByText('The selection has').count()).toBe(0);
    await expectUsable(page, 'suspended-incidents');
    await suspendNewest();
    expect(await row.getByText('Fix and retry…').getAttribute('href')).toContain(keys[0]);
    await suspendNewest();
    expect(await row.locator('.need-act').innerText()).toBe('View instance');
  });

  it('names every partition that is down', async () => {
    await page.route('**/grevy/health', async (route) =>
      route.fulfill({ json: { ...(await (await route.fetch()).json()), partitionsCount: 4 } }),
    );
    await open('');
    await page
      .locator('.banner')
      .getByText('Partitions 2, 3 and 4 are down. Their instances are blocked.')
      .waitFor();
    await expectUsable(page, 'partitions-down');
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  });
});
