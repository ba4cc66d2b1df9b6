// What the pages do about a provider's usernames, its refusals and its outages.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { CHROMIUM, MonitorBrowser } from '@grevy/test-support/browser/browser';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { signInAs } from '@grevy/test-support/server/company';
import { startServer } from '@grevy/test-support/server/running-server';
import { startCompanyProvider } from '@grevy/test-support/servers/company-provider';
import { button, expectUsable, heading } from './office.js';

const OIDC = 'CAMUNDA_SECURITY_AUTHENTICATION_OIDC';
const OUTAGE = 'The sign-in service does not respond';
const MODEL = modelToXml(`process claim
  start: startEvent
  approve: userTask native=true assignee="brief"
  flow: start -> approve`);

describe.skipIf(CHROMIUM === undefined)('with a provider', () => {
  let provider;
  let server;
  let browser;
  let admin;

  const call = async (method, path, body?, username = 'root') =>
    (
      await send(server, method, path, {
        headers: { authorization: `Bearer ${provider.tokenOf(username)}` },
        body,
      })
    ).body;
  const clerks = async () =>
    (await call('GET', '/grevy/ready-roles')).items.map(({ ownerId }) => ownerId).sort();
  const open = (page, path) => page.goto(`http://${server.restAddress}${path}`);
  const dialog = () => admin.getByRole('dialog');
  const offered = () =>
    dialog()
      .locator('#suggested-ids option')
      .evaluateAll((options) => options.map(({ value, text }) => [value, text]));
  async function signedIn(username, path) {
    const page = await browser.openAddress(path);
    await signInAs(page, username, username, 'provider');
    return page;
  }

  beforeAll(async () => {
    provider = await startCompanyProvider();
    for (const [username, account] of Object.entries({
      root: { groups: ['it'] },
      ana: { sub: 'u/4', name: 'Ana Berg', email: 'ana@example.com', groups: ['claims'] },
      many: { groups: Array.from({ length: 2000 }, () => randomUUID()) },
      brief: { groups: ['it'], lifeS: 3 },
    }))
      provider.accounts.set(username, { sub: username, password: username, ...account });
    const rule = 'CAMUNDA_SECURITY_INITIALIZATION_MAPPINGRULES_0';
    server = await startServer(['--ephemeral'], {
      CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'oidc',
      [`${OIDC}_ISSUERURI`]: provider.url,
      [`${OIDC}_CLIENTID`]: 'grevy-pages',
      [`${OIDC}_GROUPSCLAIM`]: 'groups',
      [`${rule}_MAPPINGRULEID`]: 'admins',
      [`${rule}_CLAIMNAME`]: 'groups',
      [`${rule}_CLAIMVALUE`]: 'it',
      CAMUNDA_SECURITY_INITIALIZATION_DEFAULTROLES_ADMIN_MAPPINGRULES_0: 'admins',
    });
    const names = () => call('POST', '/grevy/people/names/search', { usernames: ['u/4'] }, 'ana');
    await vi.waitFor(async () => expect(await names()).toMatchObject({ users: { length: 1 } }), 30_000);
    await deployed(server, MODEL, 'claim.bpmn', { authorization: `Bearer ${provider.tokenOf('root')}` });
    browser = await MonitorBrowser.start(server.restAddress, provider.url);
    admin = await signedIn('root', '/admin');
    await heading(admin, 'Ready roles');
  });
  afterAll(async () => {
    await browser?.close();
    await server?.stop();
    provider?.stop();
  });

  it('offers the groups and people that it has seen, and grants nothing to an address unasked', async () => {
    await button(admin, 'Grant the ready role clerk').click();
    await dialog().getByLabel('For').selectOption('all');
    await expect.poll(offered, { timeout: 30_000 }).toContainEqual(['claims', '']);
    await dialog().getByLabel('To a').selectOption('USER');
    await dialog().getByLabel('Username').fill('ana@example.com');
    await expect.poll(offered, { timeout: 30_000 }).toEqual([['u/4', 'Ana Berg, ana@example.com']]);

    await button(dialog(), 'Grant').click();

    await dialog().getByRole('alert').getByText("signed in with the username 'ana@example.com'").waitFor();
    expect([await button(dialog(), 'Grant').isDisabled(), await clerks()]).toEqual([true, []]);
    await expectUsable(admin, 'unknown-username');
    await dialog().getByRole('button', { name: 'Did you mean Ana Berg' }).click();
    await button(dialog(), 'Grant').click();
    await expect.poll(clerks, { timeout: 30_000 }).toEqual(['u/4']);
  });

  it('adds an unknown username once that is confirmed, and marks it in a list that ends', async () => {
    await open(admin, '/admin/users/newcomer');
    await button(admin, 'Add to…').click();
    await dialog().getByLabel('To a').selectOption('ROLE');
    await dialog().getByLabel('ID').fill('task-worker');
    await button(dialog(), 'Add').click();
    await dialog().getByLabel('has yet to sign in').check();
    await button(dialog(), 'Add').click();
    await admin.getByText('Nobody is known to have signed in with this username.').waitFor();

    await open(admin, '/admin/users');

    await admin.getByRole('row', { name: 'newcomer · unknown username' }).waitFor();
    expect(await admin.locator('main').textContent()).not.toContain('Loading');
    await expectUsable(admin, 'provider-users');
  });

  it('warns administrators who change the claim of their own mapping rule', async () => {
    await open(admin, '/admin/mapping-rules/admins');
    await button(admin, 'Edit…').click();
    await dialog().getByLabel('Name').fill('Administrators');
    expect(await button(dialog(), 'Save').isDisabled()).toBe(false);

    await dialog().getByLabel('Value', { exact: true }).fill('ops');

    await dialog().getByRole('alert').getByText('This ends your own role admin').waitFor();
    expect(await button(dialog(), 'Save').isDisabled()).toBe(true);
    await expectUsable(admin, 'own-mapping-rule');
    await dialog().getByLabel('I may lose the role').check();
    expect(await button(dialog(), 'Save').isDisabled()).toBe(false);
  });

  it('says why it refuses an account, and lets the person use another', async () => {
    const page = await signedIn('many', '/admin');
    onTestFinished(() => page.context().close());
    await page.getByRole('alert').getByText('too many groups').waitFor();
    await expectUsable(page, 'refused-sign-in');

    await page.getByRole('link', { name: 'Use another account' }).click();
    await page.locator('[name=username]').fill('root');
    await page.locator('[name=password]').fill('root');
    await page.getByRole('button', { name: 'Sign in' }).click();

    await heading(page, 'Ready roles');
  });

  it('names an outage of the provider, recovers from it, and says what a sign-out leaves open', async () => {
    const tasks = await signedIn('brief', '/tasklist');
    onTestFinished(() => tasks.context().close());
    onTestFinished(() => provider.setDown(false));
    await tasks.getByRole('button', { name: /^Signed in as/ }).waitFor();

    provider.setDown(true);

    await tasks.getByRole('status').getByText(OUTAGE).waitFor();
    await expectUsable(tasks, 'provider-outage');
    const pages = [];
    for (const path of ['/tasklist', '/operate', '/admin', '/']) {
      const page = await browser.openAddress('/v2/license');
      await page.context().addCookies(await tasks.context().cookies());
      await open(page, path);
      await page.getByText(OUTAGE).waitFor();
      pages.push(page);
    }
    await expectUsable(pages[1], 'opened-in-outage');
    await call('POST', '/process-instances', { processDefinitionId: 'claim' });

    provider.setDown(false);

    const [inbox, monitor, roles, welcome] = pages;
    for (const page of [tasks, inbox]) await page.getByRole('link', { name: /approve/ }).waitFor();
    for (const page of [monitor, welcome]) await page.locator('.process-name').waitFor();
    await roles.getByRole('region', { name: 'Clerk' }).waitFor();
    await tasks.getByText(OUTAGE).waitFor({ state: 'detached' });
    for (const page of [inbox, roles, welcome]) await page.context().close();

    provider.setDown(true);
    await monitor.getByRole('status').getByText(OUTAGE).waitFor();
    await expectUsable(monitor, 'monitor-in-outage');
    await monitor.getByRole('button', { name: /^Signed in as/ }).click();
    await button(monitor, 'Sign out').click();

    await monitor.getByRole('alert').getByText('your session there is still open').waitFor();
    await expectUsable(monitor, 'provider-session-open');
  });
});
