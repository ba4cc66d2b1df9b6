/// <reference lib="dom" />
// People sign in with a browser at a real issuer, and may do what their role says: the server checks it, not the page.
import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { seriousFindings } from '@grevy/test-support/browser/accessibility';
import { CHROMIUM, MonitorBrowser, NARROW } from '@grevy/test-support/browser/browser';
import {
  CLIENT_ID,
  CLIENT_SECRET,
  confirmSignOut,
  PeoplesIssuer,
  signIn,
} from '@grevy/test-support/browser/people';
import { modelFile } from '@grevy/test-support/browser/shop';

let issuer: PeoplesIssuer;
let server: RunningServer;
let browser: MonitorBrowser;

describe.skipIf(CHROMIUM === undefined)('the monitor of a server with sign-in', () => {
  beforeAll(async () => {
    issuer = await PeoplesIssuer.start();
    const identity = 'ZEEBE_BROKER_GATEWAY_SECURITY_AUTHENTICATION';
    server = await startServer(['--ephemeral'], {
      [`${identity}_MODE`]: 'identity',
      [`${identity}_IDENTITY_ISSUERBACKENDURL`]: issuer.url,
      GREVY_MONITOR_SIGNIN_CLIENTID: CLIENT_ID,
      GREVY_MONITOR_SIGNIN_CLIENTSECRET: CLIENT_SECRET,
      GREVY_REST_ROLES_CLAIM: 'realm.roles',
    });
    await issuer.know(server.restAddress);
    browser = await MonitorBrowser.start(server.restAddress, issuer.url);
  });
  afterAll(async () => {
    await browser.close();
    await server.stop();
    await issuer.stop();
  });

  it('lets an admin in, keeps the session when its token expires, and lets them out', async () => {
    const page = await browser.open('/operations');
    await page.getByRole('heading', { name: 'Sign in' }).waitFor();
    expect(await seriousFindings(page)).toEqual([]);
    await signIn(page, 'admin.ada');
    await page.getByText('No active batch operations').waitFor();
    expect(new URL(page.url()).pathname).toBe('/operate/operations');
    const cookies = await page.context().cookies();
    expect(cookies.filter(({ domain }) => domain === '127.0.0.1')).toContainEqual(
      expect.objectContaining({ name: 'grevy-session', httpOnly: true, sameSite: 'Strict' }),
    );
    expect(await page.evaluate(() => [document.cookie, { ...sessionStorage }, { ...localStorage }])).toEqual([
      '',
      {},
      {},
    ]);

    await expect.poll(() => issuer.renewals, { timeout: 30_000 }).toBeGreaterThan(0);
    await page.getByRole('link', { name: 'Home', exact: true }).click();
    await page.getByRole('button', { name: 'Deploy the example' }).click();
    await page.getByText('Deployed order, version 1.').waitFor();

    await page.getByRole('button', { name: 'Signed in as admin.ada' }).click();
    expect(await seriousFindings(page)).toEqual([]);
    await page.getByRole('button', { name: 'Sign out' }).click();
    await confirmSignOut(page);
    await page.getByRole('heading', { name: 'Sign in' }).waitFor();
    expect(await statusOf(page, 'GET', '/topology')).toBe(401);
    await page.context().close();
  });

  it.each([
    ['viewer.eve', 403, 403],
    ['operator.tom', 200, 403],
  ])('gives %s what the role allows', async (name, starting, deploying) => {
    const page = await browser.open('', NARROW);
    await signIn(page, name);
    await page.getByRole('button', { name: `Signed in as ${name}` }).waitFor();
    expect(await statusOf(page, 'GET', '/topology')).toBe(200);
    expect(await statusOf(page, 'POST', '/process-instances', { processDefinitionId: 'order' })).toBe(
      starting,
    );
    expect(await statusOf(page, 'POST', '/resources/1/deletion', {})).toBe(deploying);
    await page.context().close();
  });

  it('comes back to the task list, which takes the name and the groups from the token', async () => {
    const page = await browser.openAddress('/tasklist?view=groups');
    await signIn(page, 'operator.ines');
    await page.getByText('Nothing is waiting for your groups.').waitFor();
    await page.getByRole('button', { name: 'Signed in as operator.ines' }).click();
    await page.getByText('Groups: managers').waitFor();
    expect(await seriousFindings(page)).toEqual([]);
    await page.context().close();
  });

  it('tells who has no role that they have no access', async () => {
    const page = await browser.open('');
    await signIn(page, 'stranger');
    await page.getByText("stranger has no role here: the claim 'realm.roles' names none of").waitFor();
    expect(await seriousFindings(page)).toEqual([]);
    await page.getByRole('button', { name: 'Sign out' }).click();
    await confirmSignOut(page);
    await page.getByRole('heading', { name: 'Sign in' }).waitFor();
    await page.context().close();
  });

  it('asks to sign in when the refusal comes before the page is first drawn', async () => {
    const page = await browser.open('');
    const address = page.url();
    await page.goto('about:blank');
    // While the clock stands, nothing is drawn.
    await page.clock.install({ time: 0 });
    await page.clock.pauseAt(3_600_000);
    const refused = page.waitForEvent('requestfinished', (request) => request.resourceType() === 'fetch');
    await page.goto(address);
    await refused;
    // A further request lets the page read the first response.
    expect(await statusOf(page, 'GET', '/topology')).toBe(401);
    await page.clock.resume();
    await expect.poll(() => page.getByRole('heading', { level: 1 }).allTextContents()).toEqual(['Sign in']);
    await page.context().close();
  });

  it('says what is missing where people cannot sign in yet', async () => {
    const identity = 'ZEEBE_BROKER_GATEWAY_SECURITY_AUTHENTICATION';
    const other = await startServer(['--ephemeral'], {
      [`${identity}_MODE`]: 'identity',
      [`${identity}_IDENTITY_ISSUERBACKENDURL`]: issuer.url,
    });
    const elsewhere = await MonitorBrowser.start(other.restAddress);
    const page = await elsewhere.open('');
    await page.getByRole('link', { name: 'Sign in' }).click();
    await page.getByText('grevy.monitor.signIn.clientId').waitFor();
    await elsewhere.close();
    await other.stop();
  });

  it('asks for a password, and opens only the pages that the person may use', async () => {
    const initial = 'CAMUNDA_SECURITY_INITIALIZATION';
    const other = await startServer(['--ephemeral'], {
      [`${initial}_USERS_0_USERNAME`]: 'ines',
      [`${initial}_USERS_0_PASSWORD`]: 'secret',
      [`${initial}_GROUPS_0_GROUPID`]: 'sales',
      [`${initial}_GROUPS_0_NAME`]: 'Sales team',
      [`${initial}_GROUPS_0_USERS`]: 'ines',
      [`${initial}_AUTHORIZATIONS_0_OWNERTYPE`]: 'GROUP',
      [`${initial}_AUTHORIZATIONS_0_OWNERID`]: 'sales',
      [`${initial}_AUTHORIZATIONS_0_RESOURCETYPE`]: 'COMPONENT',
      [`${initial}_AUTHORIZATIONS_0_RESOURCEID`]: 'tasklist',
      [`${initial}_AUTHORIZATIONS_0_PERMISSIONS`]: 'ACCESS',
    });
    onTestFinished(() => other.stop());
    const page = await browser.open('');
    await page.goto(`http://${other.restAddress}/operate`);
    const submit = async (password: string) => {
      await page.getByLabel('Username').fill('ines');
      await page.getByLabel('Password').fill(password);
      await page.getByRole('button', { name: 'Sign in' }).click();
    };
    await submit('wrong');
    await page.getByRole('alert').getByText('The username or the password is wrong.').waitFor();
    expect(await seriousFindings(page)).toEqual([]);
    await submit('secret');
    await page.getByText('It needs the permission ACCESS on the component operate.').waitFor();

    await page.goto(`http://${other.restAddress}/tasklist`);
    await page.getByRole('button', { name: 'Signed in as ines' }).click();
    await page.getByText('Groups: Sales team', { exact: true }).waitFor();
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.getByLabel('Password').waitFor();
    await page.context().close();
  });

  it('keeps drafts and views when a session expires, but not after a sign-out or for another person', async () => {
    const initial = 'CAMUNDA_SECURITY_INITIALIZATION';
    const settings = ['ines', 'ben'].flatMap((name, index) => [
      [`${initial}_USERS_${index}_USERNAME`, name],
      [`${initial}_USERS_${index}_PASSWORD`, 'secret'],
      [`${initial}_DEFAULTROLES_ADMIN_USERS_${index}`, name],
    ]);
    const other = await startServer(['--ephemeral'], Object.fromEntries(settings));
    onTestFinished(() => other.stop());
    const root = `http://${other.restAddress}`;
    const first = await browser.open('');
    const context = await first.context().browser().newContext();
    onTestFinished(() => context.close());
    await first.context().close();
    const [page, tab] = [await context.newPage(), await context.newPage()];
    const signInAs = async (name: string, path: string) => {
      await context.clearCookies();
      await page.goto(root + path);
      await page.getByLabel('Username').fill(name);
      await page.getByLabel('Password').fill('secret');
      await page.getByRole('button', { name: 'Sign in' }).click();
      await page.getByRole('button', { name: `Signed in as ${name}` }).waitFor();
    };
    const stored = () => page.evaluate(() => Object.keys({ ...localStorage, ...sessionStorage }));
    const body = new FormData();
    for (const name of readdirSync(modelFile('expenses')))
      body.append('resources', new File([readFileSync(modelFile(`expenses/${name}`))], name));
    const headers = { authorization: `Basic ${btoa('ines:secret')}` };
    expect((await fetch(`${root}/v2/deployments`, { method: 'POST', headers, body })).status).toBe(200);
    await signInAs('ines', '/tasklist');
    await page.getByRole('link', { name: 'Start', exact: true }).click();
    await page.getByRole('link', { name: 'Expense claim' }).click();
    await page.getByLabel('Purpose').fill('Surgery');
    const form = new URL(page.url()).pathname;
    await page.evaluate(() => localStorage.setItem('grevy.monitor.views', '[{"name":"Mine","address":"/"}]'));

    await signInAs('ines', form);
    expect(await page.getByLabel('Purpose').inputValue()).toBe('Surgery');
    expect(await stored()).toContain('grevy.monitor.views');

    await signInAs('ben', '/operate');
    expect(await stored()).toEqual([]);

    await tab.goto(root + form);
    await tab.getByLabel('Purpose').fill('Holiday');
    await expect.poll(stored).not.toEqual([]);
    await page.getByRole('button', { name: 'Signed in as ben' }).click();
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.getByLabel('Password').waitFor();
    await tab.getByLabel('Password').waitFor();
    expect(await stored()).toEqual([]);
  });

  it('says what to do when a sign-in took too long, and sends nobody to another site', async () => {
    const page = await browser.open('/signed-in?code=old&state=old');
    await page.getByRole('alert').getByText('That took too long. Try again.').waitFor();
    const response = await fetch(
      `http://${server.restAddress}/operate/sign-in?to=//elsewhere.example/operate`,
      {
        redirect: 'manual',
      },
    );
    const begun = /grevy-sign-in\.[\w-]+=([^;]+)/.exec(response.headers.get('set-cookie') ?? '')?.[1] ?? '';
    expect(JSON.parse(Buffer.from(begun, 'base64url').toString())).toMatchObject({ to: '/operate' });
    await page.context().close();
  });
});

function statusOf(
  page: Awaited<ReturnType<MonitorBrowser['open']>>,
  method: string,
  path: string,
  body?: object,
): Promise<number> {
  return page.evaluate(
    async ([method, path, text]) => {
      const headers = { 'content-type': 'application/json' };
      const { status } = await fetch(`/v2${path}`, {
        method,
        headers,
        ...(text === '' ? {} : { body: text }),
      });
      return status;
    },
    [method, path, body === undefined ? '' : JSON.stringify(body)] as const,
  );
}
