// A customer calls about a payment. An operator, from whom account numbers are hidden, finds the case, reads why, and repairs it.
import { createServer } from 'node:http';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { json } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { startServer } from '@grevy/test-support/server/running-server';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { Company, ROOT_USER, signInAs } from '@grevy/test-support/server/company';
import { seriousFindings } from '@grevy/test-support/browser/accessibility';
import { CHROMIUM, MonitorBrowser, NARROW, widerThanScreen } from '@grevy/test-support/browser/browser';
import { button } from './office.js';

const company = await Company.start();
const headers = company.headersOf('root', 'secret');
const IBAN = 'DE02120300000000202051';
const WAIT = { timeout: 30_000 };
const modelOf = (bank: string) => `process claim
  start: startEvent
  total: scriptTask name="Add up" script="=sum(items)" result=amount
  decide: userTask name="Decide" native=true
  pay: serviceTask name="Pay" type=io.camunda:http-json:1 retries=1 in.method=POST in.url="http://${bank}/payments" in.body="={iban: customer.iban, country: customer.country, amount: payout}"
  paid: endEvent name="Claim paid"
  f1: start -> total
  f2: total -> decide
  f3: decide -> pay
  f4: pay -> paid`;

const payoutOf = (bank: string) => `process payout
  start: startEvent
  notify: serviceTask name="Notify" type=io.camunda:http-json:1 retries=1 loop.inputCollection="=payees" loop.inputElement=payee in.method=POST in.url="http://${bank}/notices" in.authentication.type=bearer in.authentication.token=s3cret in.body="={iban: customer.iban, phone: payee.phone}"
  book: serviceTask name="Book" type=book in.account="=customer.iban" in.phones="=payees.phone"
  f1: start -> notify
  f2: notify -> book`;

describe.skipIf(CHROMIUM === undefined)("a customer's call", () => {
  const payments: unknown[] = [];
  const bank = createServer((request, response) => {
    void json(request).then((payment) => {
      const { iban, country, phone } = payment as Record<string, string>;
      if (request.url === '/notices') {
        const isKnown = iban === IBAN && phone.startsWith('+');
        response.writeHead(isKnown ? 200 : 400, { 'content-type': 'application/json' });
        return response.end(
          JSON.stringify(isKnown ? {} : { message: `Cannot reach ${phone} about ${iban}` }),
        );
      }
      const isValid = country === 'DE';
      if (isValid) payments.push(payment);
      response.writeHead(isValid ? 201 : 400, { 'content-type': 'application/json' });
      response.end(
        JSON.stringify(isValid ? { id: 'PAY-1' } : { message: `Unknown country ${country} for ${iban}` }),
      );
    });
  });
  let server;
  let browser;
  let host;

  async function post(path, body) {
    const reply = await send(server, 'POST', path, { headers, body });
    expect(reply.status, JSON.stringify(reply.body)).toBeLessThan(300);
    return reply.body;
  }

  beforeAll(async () => {
    await once(bank.listen(0, '127.0.0.1'), 'listening');
    host = `127.0.0.1:${(bank.address() as { port: number }).port}`;
    server = await startServer(
      ['--ephemeral', '--connectors', '--allow', host],
      company.environment({
        ...ROOT_USER,
        CAMUNDA_SECURITY_INITIALIZATION_USERS_0_NAME: 'Ada Lindqvist',
        GREVY_REST_MASKEDVARIABLES: 'iban',
        CAMUNDA_BASIC_AUTH_USERNAME: 'root',
        CAMUNDA_BASIC_AUTH_PASSWORD: 'secret',
      }),
    );
    browser = await MonitorBrowser.start(server.restAddress, company.providerUrl);
    await deployed(server, modelToXml(modelOf(host)), 'claim.bpmn', headers);
    await company.addUser(server, headers, { username: 'oli', name: 'Oli Novak', password: 'secret' });
    await post('/grevy/ready-roles', { role: 'operator', ownerType: 'USER', ownerId: 'oli' });
    const start = (claimNo, name, country) =>
      post('/process-instances', {
        processDefinitionId: 'claim',
        variables: { claimNo, customer: { country, name, iban: IBAN }, items: [100, 50] },
      });
    await start('C-1', 'Ana Souza', 'DE');
    const { processInstanceKey } = await start('C-2', 'Jörg Müller', 'XX');
    const tasks = async () =>
      (await post('/user-tasks/search', { filter: { processInstanceKey, state: 'CREATED' } })).items;
    await vi.waitFor(async () => expect(await tasks()).toHaveLength(1), WAIT);
    await post(`/user-tasks/${(await tasks())[0].userTaskKey}/completion`, { variables: { payout: 120 } });
    const incidents = async () => (await post('/incidents/search', { filter: { processInstanceKey } })).items;
    await vi.waitFor(async () => expect(await incidents()).toHaveLength(1), WAIT);
  });
  afterAll(async () => {
    await browser?.close();
    await server?.stop();
    bank.close();
  });

  it("leads from a surname to the events, the bank's reason, a correction and the right payment", async () => {
    const page = await browser.open('/processes');
    await signInAs(page, 'oli', 'secret');
    await page.getByLabel('Filter instances').fill('müller');
    await page.keyboard.press('Enter');
    await expect.poll(() => page.locator('[data-row] .c-case').allInnerTexts(), WAIT).toEqual(['C-2']);
    await page.locator('[data-row] .c-case').click();

    const list = page.getByRole('group', { name: 'Events' });
    const events = () => expect.poll(() => list.locator('li > div').allInnerTexts(), WAIT);
    const untilIncident = [
      expect.stringMatching(/^Ada Lindqvist started claim v1\s[^]*Jörg Müller/),
      expect.stringMatching(/^Ada Lindqvist completed Decide\s+with payout = 120$/),
      expect.stringMatching(
        new RegExp(
          `^An incident stopped Pay\\s(?=[^]*POST)(?=[^]*${host})(?=[^]*400)[^]*Unknown country XX for \\(hidden\\)`,
        ),
      ),
    ];
    await events().toEqual(untilIncident);
    expect(await list.locator('time').count()).toBe(untilIncident.length);
    expect(await seriousFindings(page)).toEqual([]);

    await button(page, 'Fix and retry…').click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('customer.country').and(page.locator(':focus')).waitFor();
    await page.keyboard.type('DE');
    await dialog.locator('footer .primary').click();

    await events().toEqual([
      ...untilIncident,
      expect.stringMatching(
        /^Oli Novak changed variables of claim\s+set customer\.country = "DE" \(was "XX"\)/,
      ),
      'Oli Novak resolved the incident at Pay',
      expect.stringMatching(/completed Pay/),
      'claim ended at Claim paid',
    ]);
    expect(payments).toEqual([{ iban: IBAN, country: 'DE', amount: 120 }]);
    await button(page, 'Show script tasks and gateways').click();
    await list.getByRole('link', { name: 'Add up' }).waitFor();
    expect(await page.content()).not.toContain(IBAN);
    await page.setViewportSize(NARROW);
    await expect.poll(() => widerThanScreen(page)).toEqual([]);
  });

  it('corrects a masked IBAN and the phone number of a loop item by the guide, and a later step gets both', async () => {
    const guide = await readFile(new URL('../../docs/guides/customer-calls.md', import.meta.url), 'utf8');
    const named = (control: string) => (expect(guide).toContain(`**${control}`), control);
    const wrong = 'DE89370400440532013000';
    await deployed(server, modelToXml(payoutOf(host)), 'payout.bpmn', headers);
    const payees = [{ phone: '+49 30 1' }, { phone: '030 2' }];
    const { processInstanceKey } = await post('/process-instances', {
      processDefinitionId: 'payout',
      variables: { customer: { name: 'Eva', iban: wrong }, payees },
    });
    const page = await browser.open(`/processes/${processInstanceKey}`);
    await signInAs(page, 'oli', 'secret');
    await expect.poll(() => button(page, named('Fix and retry…')).count(), WAIT).toBe(2);
    await button(page, 'Fix and retry…').first().click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel(named('Also fix and retry')).check();
    const values = dialog.getByRole('group', { name: named('Values that') });
    await expect
      .poll(async () => (await values.locator('label').allInnerTexts()).sort(), WAIT)
      .toEqual(['customer.iban', 'payees[1].phone', 'payees[2].phone']);
    expect(await dialog.locator('input:focus:not([type=checkbox])').count()).toBe(0);
    const copies = dialog.locator('details', { hasText: named('The step’s own copies') });
    expect(await copies.getAttribute('open')).toBeNull();
    expect((await copies.locator('label').allTextContents()).join()).not.toMatch(/error|url|authentication/);

    expect(await values.getByLabel('customer.iban').inputValue()).toBe('');
    await values.getByLabel('customer.iban').fill(IBAN);
    await values.getByLabel('payees[2].phone').fill('+49 30 2');
    const preview = dialog.getByRole('region', { name: named('Preview') });
    await preview.getByText('body.phone: "030 2" → "+49 30 2"').waitFor();
    expect(await preview.getByText(/body\.iban.*: the masked value changes/).count()).toBe(2);
    expect(await preview.textContent()).not.toMatch(new RegExp(`${IBAN}|${wrong}|s3cret`));
    expect(await seriousFindings(page)).toEqual([]);
    await page.setViewportSize(NARROW);
    await expect.poll(() => widerThanScreen(page)).toEqual([]);
    await dialog.getByRole('button', { name: named('Retry'), exact: true }).click();

    const request = { type: 'book', timeout: 60_000, maxJobsToActivate: 1, requestTimeout: WAIT.timeout };
    expect((await post('/jobs/activation', request)).jobs).toMatchObject([
      {
        variables: { account: IBAN, phones: ['+49 30 1', '+49 30 2'], customer: { name: 'Eva', iban: IBAN } },
      },
    ]);
  });

  it('changes the row of a loop item that is edited, and its local copies', async () => {
    const loop = 'loop.inputCollection="=travellers" loop.inputElement=traveller loop.sequential=true';
    const model = `process visa
      start: startEvent
      apply: serviceTask type=visa ${loop} in.country="=traveller.nationality"
      f: start -> apply`;
    await deployed(server, modelToXml(model), 'visa.bpmn', headers);
    const { processInstanceKey } = await post('/process-instances', {
      processDefinitionId: 'visa',
      variables: { travellers: [{ nationality: 'XX' }, { nationality: 'FR' }] },
    });
    const page = await browser.open(`/processes/${processInstanceKey}`);
    await signInAs(page, 'oli', 'secret');
    await button(page, 'Edit…').click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('traveller.nationality', { exact: true }).fill('GB');
    await dialog.getByText('Refreshes the copy country').waitFor();
    await dialog.getByRole('button', { name: 'Save' }).click();
    await page.getByText('Variables saved.').waitFor();

    const request = { type: 'visa', timeout: 60_000, maxJobsToActivate: 1 };
    expect((await post('/jobs/activation', request)).jobs).toMatchObject([
      { variables: { country: 'GB', travellers: [{ nationality: 'GB' }, { nationality: 'FR' }] } },
    ]);
  });
});
