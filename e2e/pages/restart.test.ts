// A person starts a canceled instance again in the monitor.
import { describe, expect, it, onTestFinished } from 'vitest';
import { CHROMIUM, MonitorBrowser } from '@grevy/test-support/browser/browser';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startServer } from '@grevy/test-support/server/running-server';

const MODEL = `process order
  start: startEvent
  fork: parallelGateway
  pack: serviceTask name="Pack it" type=pack loop.inputCollection="=[1,2]"
  approve: userTask native=true
  late: boundaryEvent name="Too late" attachedTo=approve timeDuration=P1D
  f1: start -> fork
  f2: fork -> pack
  f3: fork -> approve`;

describe.skipIf(CHROMIUM === undefined)('the page of a canceled instance', () => {
  it('previews a restart, asks about a running loop, and links both instances', async () => {
    const server = await startServer(['--ephemeral']);
    onTestFinished(() => server.stop());
    await deployed(server, modelToXml(MODEL));
    const { body } = await send(server, 'POST', '/process-instances', {
      body: { processDefinitionId: 'order', businessId: 'A-1', tags: ['rush', 'wholesale', 'international'] },
    });
    await send(server, 'POST', `/process-instances/${body.processInstanceKey}/cancellation`);
    const browser = await MonitorBrowser.start(server.restAddress);
    onTestFinished(() => browser.close());
    const page = await browser.open(`/processes/${body.processInstanceKey}`);
    const confirm = page.getByRole('button', { name: 'Restart instance' });

    await page.getByRole('button', { name: 'Restart…' }).click();
    await page.getByText("The timer 'Too late' begins again.").waitFor();
    expect(await confirm.isDisabled()).toBe(true);
    await page.getByLabel('Run Pack it again as a whole').check();
    await confirm.click();

    await page.getByRole('link', { name: /Restarted from/ }).click();
    await page.getByRole('link', { name: /Restarted as/ }).waitFor();
    expect(await page.getByRole('button', { name: 'Restart…' }).count()).toBe(0);

    await page.setViewportSize({ width: 390, height: 800 });
    const facts = page.locator('.instance-title .counts');
    expect(await facts.evaluate((each) => each.scrollHeight - each.clientHeight)).toBe(0);

    await page.setViewportSize({ width: 1280, height: 800 });
    await page.getByRole('button', { name: 'Erase…' }).click();
    await page.getByText(/Keeps 1 instance with copies of the data/).waitFor();
    await page.getByRole('link', { name: /Open the linked instance/ }).click();
    await page.getByRole('link', { name: /Restarted from/ }).waitFor();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(browser.takeProblems()).toEqual([]);
  });
});
