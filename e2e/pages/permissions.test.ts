/// <reference lib="dom" />
// People with few permissions use the monitor: it offers what they may do, and names the permission that they lack.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { seriousFindings } from '@grevy/test-support/browser/accessibility';
import {
  CHROMIUM,
  MonitorBrowser,
  NARROW,
  skipUndo,
  unfold,
  WIDE,
  widerThanScreen,
} from '@grevy/test-support/browser/browser';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { Company, ROOT_USER, signInAs } from '@grevy/test-support/server/company';
import { type RunningServer, startServer } from '@grevy/test-support/server/running-server';
import { wideProcess } from './large-models.js';
import { button } from './office.js';

const company = await Company.start();
const WAIT = { timeout: 25_000 };
const READ = ['READ_PROCESS_DEFINITION', 'READ_PROCESS_INSTANCE'];
const headers = company.headersOf('root', 'secret');

let server: RunningServer;
let browser: MonitorBrowser;

async function manage(path: string, body: object): Promise<void> {
  const reply = await send(server, 'POST', path, { headers, body });
  expect(reply.status, JSON.stringify(reply.body)).toBeLessThan(300);
}

/** @param grants each with the type and the ID of a resource, and its permissions */
async function signInWith(username: string, grants: readonly string[][], path: string, viewport = WIDE) {
  await company.addUser(server, headers, { username, name: `${username} Souza`, password: 'secret' });
  for (const [resourceType, resourceId, ...permissionTypes] of [
    ['COMPONENT', 'operate', 'ACCESS'],
    ...grants,
  ])
    await manage('/authorizations', {
      ownerType: 'USER',
      ownerId: username,
      resourceType,
      resourceId,
      permissionTypes,
    });
  const page = await browser.open(path, viewport);
  await signInAs(page, username, 'secret');
  await button(page, `Signed in as ${username} Souza`).waitFor();
  return page;
}

const open = (page: Page, path: string) => page.goto(`http://${server.restAddress}/operate${path}`);
const navigation = (page: Page) => page.getByRole('navigation', { name: 'Screens' });
const entriesOf = (page: Page) => navigation(page).getByRole('link').allInnerTexts();
const markedOf = (page: Page) => navigation(page).locator('[aria-current=page]').innerText();

/** Whether each diagram lies within its frame. */
const areWhole = (page: Page) =>
  page.locator('.side-by-side [data-drawing=drawn]').evaluateAll((frames) =>
    frames.map((frame) => {
      const outer = frame.getBoundingClientRect();
      const inner = frame.querySelector('.viewport')?.getBoundingClientRect();
      return inner !== undefined && inner.width > 0 && inner.left >= outer.left && inner.right <= outer.right;
    }),
  );

describe.skipIf(CHROMIUM === undefined)('the monitor with few permissions', () => {
  beforeAll(async () => {
    server = await startServer(['--ephemeral'], company.environment(ROOT_USER));
    await deployed(server, wideProcess('claim', 'Claim', 20), 'claim.bpmn', headers);
    for (let count = 0; count < 2; count += 1)
      await manage('/process-instances', { processDefinitionId: 'claim' });
    await deployed(server, wideProcess('claim', 'Claim', 21), 'claim.bpmn', headers);
    browser = await MonitorBrowser.start(server.restAddress, company.providerUrl);
  });
  afterAll(async () => {
    await browser.close();
    await server.stop();
  });

  it('hides an action on a phone, and names the permission that a page needs', async () => {
    const grants = [['PROCESS_DEFINITION', 'claim', ...READ, 'UPDATE_PROCESS_INSTANCE']];
    const page = await signInWith('Ana', grants, '/processes?process=claim', NARROW);
    await unfold(page, 'Menu');
    expect(await entriesOf(page)).toEqual([
      'Home',
      'Instances',
      'Jobs',
      'Messages',
      'Operations',
      'Connectors',
    ]);
    expect(await markedOf(page)).toBe('Instances');

    await page.locator('.title-bar').getByText('2 active').waitFor();
    expect(await button(page, 'Migrate…').count()).toBe(0);
    expect(await seriousFindings(page)).toEqual([]);
    expect(await widerThanScreen(page)).toEqual([]);

    await page.evaluate(() => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([''], 'claim.bpmn'));
      document.dispatchEvent(new DragEvent('drop', { dataTransfer }));
    });
    await page.getByText('You cannot deploy. This needs the permission CREATE on RESOURCE').waitFor();

    for (const [path, permission] of [
      ['/operations', 'READ on BATCH'],
      ['/messages', 'READ on MESSAGE'],
      ['/decisions', 'READ_DECISION_INSTANCE on DECISION_DEFINITION'],
      ['/cluster', 'READ on SYSTEM'],
    ]) {
      await open(page, path);
      await page.getByText(`This needs the permission ${permission}`).waitFor();
    }
    await page.close();
  });

  it('shows no first start to a person who sees nothing, or only an unused process', async () => {
    const page = await signInWith('Bo', [], '');
    await page.getByText('READ_PROCESS_INSTANCE on PROCESS_DEFINITION').waitFor();
    expect(await entriesOf(page)).toEqual([]);
    await page.close();

    const other = await signInWith('Cy', [['PROCESS_DEFINITION', 'unused', ...READ]], '');
    await other.getByRole('heading', { name: 'Nothing needs attention' }).waitFor();
    await other.close();
  });

  it('gives no all-clear beside an unreadable incident, a worker without permission, or a failed query', async () => {
    const models = modelToXml(`
process outer
  start: startEvent
  call: callActivity calls=inner
  f1: start -> call
process inner
  begin: startEvent
  broken: serviceTask type="=missing"
  f2: begin -> broken
process payout
  first: startEvent
  pay: serviceTask type=payout
  f3: first -> pay`);
    await deployed(server, models, 'attention.bpmn', headers);
    await manage('/process-instances', { processDefinitionId: 'outer' });
    const page = await signInWith(
      'Flo',
      ['outer', 'payout'].map((id) => ['PROCESS_DEFINITION', id, ...READ]),
      '',
    );
    const textOf = (selector: string) => expect.poll(() => page.locator(selector).innerText(), WAIT);
    await textOf('.needs').toMatch(
      /^Not everything could be checked.*blocked in a called process.*READ_PROCESS_INSTANCE/s,
    );

    const body = { type: 'payout', timeout: 1000, maxJobsToActivate: 1, requestTimeout: -1 };
    await send(server, 'POST', '/jobs/activation', { headers: company.headersOf('Flo', 'secret'), body });
    await manage('/process-instances', { processDefinitionId: 'payout' });
    await textOf('.needs').toMatch(
      /^1 job without a worker.*UPDATE_PROCESS_INSTANCE on PROCESS_DEFINITION payout/s,
    );
    await navigation(page).getByRole('link', { name: 'Instances' }).click();
    await textOf('main').toMatch(/Incident in a called process.*No worker can activate ‘payout’/s);

    await page.route(/grevy\/(problems|answers)/, (route) =>
      route.fulfill({ status: 503, json: { detail: 'Partition 2 is down.' } }),
    );
    await open(page, '');
    await textOf('.needs').toMatch(/^Not everything could be checked/);
    await page.close();
  });

  it('opens large diagrams of a migration with readable labels, and says when the migration has ended', async () => {
    const grants = [
      ['PROCESS_DEFINITION', 'claim', ...READ, 'UPDATE_PROCESS_INSTANCE'],
      ['BATCH', '*', 'CREATE', 'READ'],
      ['COMPONENT', 'admin', 'ACCESS'],
    ];
    const page = await signInWith('Di', grants, '/performance?process=claim');
    expect(await entriesOf(page)).toEqual([
      'Home',
      'Instances',
      'Jobs',
      'Messages',
      'Operations',
      'Connectors',
      'Admin',
    ]);
    expect(await markedOf(page)).toBe('Instances');

    await open(page, '/processes?process=claim');
    await button(page, 'Migrate…').click();
    const selected = page.locator('.side-by-side .djs-shape.is-selected');
    await page.getByRole('button', { name: /unchanged elements$/ }).click();
    await page.locator('.mapping select').nth(15).focus();
    for (const viewport of [WIDE, NARROW]) {
      await page.setViewportSize(viewport);
      const areReadable = () =>
        selected.evaluateAll((shapes) =>
          shapes.map((shape) => {
            const frame = shape.closest('svg').getBoundingClientRect();
            const { left, right } = shape.getBoundingClientRect();
            return left >= frame.left && right <= frame.right && shape.getCTM().a >= 0.8;
          }),
        );
      await expect.poll(areReadable, WAIT).toEqual([true, true]);
    }
    for (const each of await button(page, 'Show whole diagram').all()) await each.click();
    for (const viewport of [NARROW, WIDE]) {
      await page.setViewportSize(viewport);
      await expect.poll(() => areWhole(page), WAIT).toEqual([true, true]);
    }
    await button(page, 'Migrate 2 instances').click();
    await skipUndo(page);
    await page.getByText('Migrated 2 instances.').waitFor();
    await open(page, '/operations');
    await page.getByRole('row', { name: /Di Souza Migrate instance/ }).waitFor();
    await page.close();
  });
});
