// An operator with few rights finds a case by its name, reads and copies its variables, and fixes the one that an error names.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { startServer } from '@grevy/test-support/server/running-server';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { Company, ROOT_USER, signInAs } from '@grevy/test-support/server/company';
import { seriousFindings } from '@grevy/test-support/browser/accessibility';
import {
  CHROMIUM,
  MonitorBrowser,
  NARROW,
  widerThanScreen,
  unfold,
} from '@grevy/test-support/browser/browser';
import { button, heading } from './office.js';

const company = await Company.start();
const headers = company.headersOf('root', 'secret');
const MODEL = `process claim
  start: startEvent
  pay: serviceTask type=pay
  f1: start -> pay`;
const [ANA, JOERG] = ['Ana Souza – Taxi', 'Jörg MÜLLER – McDonald'];
const EXACT = '9007199254740993';
const LONG = `${'long '.repeat(3_000)}end`;
const READ = ['READ_PROCESS_DEFINITION', 'READ_PROCESS_INSTANCE'];

describe.skipIf(CHROMIUM === undefined)('cases in the monitor', () => {
  let server;
  let browser;
  let key;

  async function post(path, body) {
    const reply = await send(server, 'POST', path, { headers, body });
    expect(reply.status, JSON.stringify(reply.body)).toBeLessThan(300);
    return reply.body;
  }

  async function addUser(ownerId, ...grants) {
    await company.addUser(server, headers, { username: ownerId, password: 'secret' });
    for (const [resourceType, resourceId, ...permissionTypes] of [
      ['COMPONENT', 'operate', 'ACCESS'],
      ...grants,
    ])
      await post('/authorizations', {
        ownerType: 'USER',
        ownerId,
        resourceType,
        resourceId,
        permissionTypes,
      });
  }

  async function upload(fileName) {
    const body = new FormData();
    body.append('file', new Blob(['x'.repeat(2_400)]), fileName);
    return (
      await fetch(`http://${server.restAddress}/v2/documents`, { method: 'POST', headers, body })
    ).json();
  }

  async function signIn(username, path, viewport?) {
    const page = await browser.open(path, viewport);
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await signInAs(page, username, 'secret');
    return page;
  }

  beforeAll(async () => {
    server = await startServer(['--ephemeral'], company.environment(ROOT_USER));
    browser = await MonitorBrowser.start(server.restAddress, company.providerUrl);
    await deployed(server, modelToXml(MODEL), 'claim.bpmn', headers);
    await addUser(
      'olga',
      ['PROCESS_DEFINITION', 'claim', ...READ, 'UPDATE_PROCESS_INSTANCE', 'CANCEL_PROCESS_INSTANCE'],
      ['BATCH', '*', 'CREATE', 'READ'],
      ['DOCUMENT', '*', 'READ'],
    );
    await addUser('rita', ['PROCESS_DEFINITION', 'claim', ...READ]);
    const [taxi, old] = [await upload('taxi.pdf'), await upload('old.pdf')];
    const receipts = [
      taxi,
      { copy: { ...old, metadata: { ...old.metadata, expiresAt: '2001-01-01T00:00:00Z' } } },
      { ...taxi, documentId: 'removed', url: 'https://example.com/', metadata: { fileName: 'removed.pdf' } },
    ];
    const variables = {
      taskContextDisplayName: ANA,
      amount: 'EXACT',
      note: LONG,
      order: { id: 1, total: -5 },
      receipts,
    };
    const body = JSON.stringify({ processDefinitionId: 'claim', variables }).replace('"EXACT"', EXACT);
    key = (await post('/process-instances', body)).processInstanceKey;
    const { jobs } = await post('/jobs/activation', { type: 'pay', timeout: 60_000, maxJobsToActivate: 1 });
    await post(`/jobs/${jobs[0].jobKey}/failure`, {
      retries: 0,
      errorMessage: 'order.total must be positive',
    });
    for (const variables of [{ taskContextDisplayName: JOERG }, { claimId: 'C-7', lastName: 'Souza' }])
      await post('/process-instances', { processDefinitionId: 'claim', variables });
  });
  afterAll(async () => {
    await browser?.close();
    await server?.stop();
  });

  it('searches for a pasted text if Enter is pressed before its suggestions are shown', async () => {
    const page = await signIn('rita', '/');
    const search = page.getByRole('combobox', { name: 'Search' });
    await search.focus();
    await page.getByRole('option', { name: 'process:' }).waitFor();

    await search.evaluate(async (input: HTMLInputElement) => {
      input.value = 'mcdonald';
      input.dispatchEvent(new Event('input'));
      await Promise.resolve();
      input.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }));
    });

    await expect.poll(() => page.locator('[data-row] .c-case').allInnerTexts()).toEqual([JOERG]);
  });

  it('lists cases with their versions, finds them by words, and changes only those that were found', async () => {
    const page = await signIn('olga', '/processes?process=claim');
    const cases = () =>
      expect.poll(() => page.locator('[data-row] .c-case').allInnerTexts(), { timeout: 20_000 });
    const filter = async (text) => {
      await page.getByLabel('Filter instances').fill(text);
      await page.keyboard.press('Enter');
    };
    await cases().toEqual([ANA, JOERG, 'C-7']);
    expect(await page.locator('[data-row]').first().innerText()).toMatch(new RegExp(`v1[^]*${key}`));
    await filter('ana souza');
    await cases().toEqual([ANA]);
    await filter('Souza');
    await cases().toEqual(['C-7', ANA]);
    await page
      .getByText(/The first instance matches exactly\. Searched parts of values in all \d+/)
      .waitFor();
    expect(await page.locator('[data-row] mark').allInnerTexts()).toEqual(['Souza', 'Souza']);
    await page.getByRole('checkbox', { name: 'Select all' }).check();
    await page.getByText('1 selected').waitFor();
    expect(await page.getByRole('checkbox', { name: `Select ${ANA}` }).isChecked()).toBe(false);

    await filter('mcdonald muller');
    await cases().toEqual([JOERG]);
    expect(await page.getByRole('checkbox', { name: 'Select all' }).isDisabled()).toBe(true);

    await filter('souza');
    await button(page, 'Columns…').click();
    await page.getByLabel('Variables').fill('amount');
    await button(page, 'Apply').click();
    await page.locator('[data-row] .c-value', { hasText: EXACT }).waitFor();
    expect(page.url()).toContain('columns=amount');

    await filter('case:mcdonald müller');
    await cases().toEqual([JOERG]);

    await page.getByRole('checkbox', { name: 'Select all' }).check();
    await button(page, 'Cancel…').click();
    const started = page.waitForRequest(/\/v2\/process-instances\/cancellation$/);
    await page.getByRole('dialog').locator('footer .danger').click();
    expect((await started).postDataJSON().filter.processInstanceKey.$in).toHaveLength(1);
  });

  it('lists each case once, and selects only the listed instances', async () => {
    const models = modelToXml(`process trip
      begin: startEvent
      call: callActivity calls=booking
      g1: begin -> call
    process booking
      first: startEvent
      book: serviceTask type=book
      g2: first -> book`);
    await deployed(server, models, 'trip.bpmn', headers);
    for (const variables of [{ name: 'Schroeder' }, { name: 'Ute Schröder' }])
      await post('/process-instances', { processDefinitionId: 'trip', variables });
    const page = await signIn('root', '/processes?q=Schroeder');
    const processes = () =>
      expect.poll(() => page.locator('[data-row] .c-process').allInnerTexts(), { timeout: 20_000 });
    await processes().toEqual(['trip', 'trip']);
    expect(await page.locator('[data-row] mark').allInnerTexts()).toEqual(['Schroeder', 'Schröder']);

    await page.getByRole('checkbox', { name: 'Select all' }).check();
    await button(page, 'Cancel…').click();
    await page.route(/\/cancellation$/, (route) => route.abort());
    const started = page.waitForRequest(/\/v2\/process-instances\/cancellation$/);
    await page.getByRole('dialog').locator('footer .danger').click();
    expect((await started).postDataJSON().filter.processInstanceKey.$in).toHaveLength(1);

    await page.reload();
    await button(page, 'List its called instances too').click();
    await processes().toHaveLength(4);
  });

  it.each(['?process=Claim', '?q=process%3AClaim'])(
    'offers the process in other capitals for %s',
    async (query) => {
      const page = await signIn('rita', `/processes${query}`);
      await page.locator('p', { hasText: 'Did you mean' }).getByRole('link', { name: 'claim' }).click();
      await page.locator('[data-row] .c-case', { hasText: ANA }).waitFor();
    },
  );

  it('shows variables whole, copies them, and links documents', async () => {
    const page = await signIn('olga', `/processes/${key}`);
    const copied = async (name) => {
      const copy = page.getByRole('button', { name });
      await copy.click();
      await copy.getByText('Copied').waitFor({ state: 'attached' });
      return page.evaluate(() => navigator.clipboard.readText());
    };
    await heading(page, ANA);
    expect(await copied('Copy the key')).toBe(key);
    expect(await copied('Copy the value of note')).toBe(LONG);
    const all = await copied('Copy all');
    expect(all).toContain(`"amount": ${EXACT}`);
    expect(JSON.parse(all).note).toBe(LONG);

    await button(page, 'Full view').click();
    await page.getByText('long end"').waitFor();
    await page.locator('.document', { hasText: /taxi\.pdf 2\.4 kB/ }).waitFor();
    await page.locator('.document', { hasText: /old\.pdf.*has expired\./ }).waitFor();
    const download = page.waitForEvent('download');
    await page.getByRole('link', { name: 'taxi.pdf' }).click();
    expect((await download).suggestedFilename()).toBe('taxi.pdf');
    await page.getByRole('link', { name: 'removed.pdf' }).click();
    await page.getByText('This document has expired or was deleted.').waitFor();
    expect(await seriousFindings(page)).toEqual([]);
    await button(page, 'Show JSON').click();
    await page.getByText('"documentId": "removed"').waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('region', { name: 'History' }).waitFor();
  });

  it('begins a fix with the value that the error names', async () => {
    const page = await signIn('olga', `/processes/${key}`);
    await button(page, 'Fix and retry…').click();
    const total = page.getByRole('dialog').getByLabel('order.total');
    await total.and(page.locator(':focus')).waitFor();
    await page.keyboard.type('5');
    expect(await total.inputValue()).toBe('5');
  });

  it('offers a reader on a phone no change', async () => {
    const page = await signIn('rita', `/processes/${key}`, NARROW);
    await page.locator('.document', { hasText: /taxi\.pdf.*READ on DOCUMENT/ }).waitFor();
    await unfold(page, 'Actions');
    for (const name of ['Fix and retry…', 'Edit…', 'Add…', 'Move tokens…', 'Migrate…', 'Cancel…'])
      expect(await button(page, name).count(), name).toBe(0);
    await page.keyboard.press('r');
    expect(await page.getByRole('dialog').count()).toBe(0);
    expect(await widerThanScreen(page)).toEqual([]);
  });
});
