/// <reference lib="dom" />
// Forms in a browser: those that cannot be shown, their language, and their styles.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { formatViolations } from '@grevy/forms';
import { errorMessageOf } from '@grevy/protocol/error-reason';
import { startServer } from '@grevy/test-support/server/running-server';
import { seriousFindings } from '@grevy/test-support/browser/accessibility';
import { CHROMIUM, MonitorBrowser, WIDE } from '@grevy/test-support/browser/browser';
import { EVERY_COMPONENT, EVERY_COMPONENT_VARIABLES } from './every-component.js';
import { button, Office } from './office.js';

let directory, server, browser, office, page;

const NAME = { type: 'textfield', key: 'name', label: 'Name' };

/** Opens a new task with this form. */
async function openForm(id, task, variables = {}) {
  await office.deployTask(id, task);
  const key = await office.start(id, variables);
  await office.openTask(page, key);
  return key;
}

describe.skipIf(CHROMIUM === undefined)('forms', () => {
  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'grevy-forms-'));
    server = await startServer(['--data', directory]);
    browser = await MonitorBrowser.start(server.restAddress);
    office = new Office(server, browser);
    page = await office.pageOf('mara');
  });
  afterAll(async () => {
    await browser?.close();
    await server?.stop();
    await rm(directory, { recursive: true, force: true });
  });

  describe('a form that cannot be shown', () => {
    it.each([
      ['unknown', { components: [{ type: 'signature', key: 'name' }] }],
      [
        'undrawable',
        {
          components: [
            { type: 'table', label: 'T', columns: [], dataSource: '=[]' },
            { type: 'text', text: 7 },
          ],
        },
      ],
      [
        'missing',
        { isNative: false, extensions: '<zeebe:formDefinition formKey="camunda-forms:bpmn:none" />' },
      ],
    ])('cannot be completed: %s', async (id, task) => {
      const key = await openForm(id, task);
      await page.getByText('This form cannot be shown').waitFor();
      expect(await button(page, 'Complete').isDisabled()).toBe(true);
      await page.keyboard.press('Control+Enter');

      const monitor = await browser.open(`/processes/${key}`);
      await button(monitor, 'Complete task…').click();
      await monitor.getByText('This form cannot be shown').waitFor();
      expect(await button(monitor, 'Complete task').isDisabled()).toBe(true);
      await button(monitor, 'Enter variables as JSON').click();
      expect(await button(monitor, 'Complete task').isEnabled()).toBe(true);
      await monitor.close();
      expect(await office.task(key)).toMatchObject({ state: 'CREATED', assignee: null });
    });

    it('cannot be completed while it loads, or if it fails to load', async () => {
      let fail;
      const requested = new Promise((resolve) => (fail = resolve));
      await page.route('**/form-viewer-*.js', fail);
      await openForm('slow', { components: [NAME] });
      const route = await requested;
      expect(await button(page, 'Complete').isDisabled()).toBe(true);
      await route.abort();
      await page.getByText('It could not be loaded').waitFor();
      expect(await button(page, 'Complete').isDisabled()).toBe(true);
      await page.unrouteAll();
      await page.reload();
      await page.getByLabel('Name').waitFor();
      await expect.poll(() => button(page, 'Complete').isEnabled()).toBe(true);
    });

    it('starts no process', async () => {
      await office.deployText(
        'formless.bpmn',
        `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="d">
          <process id="formless" isExecutable="true"><startEvent id="start">
            <extensionElements><zeebe:formDefinition formId="none" /></extensionElements>
          </startEvent></process>
        </definitions>`,
      );
      await page.getByRole('link', { name: 'Start', exact: true }).click();
      await page.getByRole('link', { name: 'formless' }).click();
      await page.getByText('It is not deployed').waitFor();
      expect(await button(page, 'Start').isDisabled()).toBe(true);
    });
  });

  it('neither overwrites nor adopts a "yes" that a reviewer has not seen', async () => {
    const components = ['approved', 'by.mia'].map((key) => ({ type: 'checkbox', key, label: key }));
    const key = await openForm('parallel', { components }, { approved: false, by: { mia: false } });
    await page.getByLabel('approved').waitFor();
    await office.setVariables(key, '{"approved":true,"by":{"mia":true,"max":true}}');
    await button(page, 'Complete').click();
    await page.getByText('has changed since you opened it').waitFor();
    await page.reload();
    for (const { label } of components) await page.getByLabel(label).uncheck();
    await button(page, 'Complete').click();
    await page.getByText('Completed: parallel').waitFor();
    expect(await office.variables(key)).toEqual({ approved: 'false', by: '{"mia":false,"max":true}' });
  });

  it('says which fields the server has not accepted, and keeps the entries', async () => {
    await openForm('rejected', { components: [NAME] });
    const detail = errorMessageOf(
      'FORM_MISMATCH',
      formatViolations([{ field: 'name', message: 'is read-only' }]),
    );
    await page.route('**/completion', (route) => route.fulfill({ status: 400, json: { detail } }), {
      times: 1,
    });
    await page.getByLabel('Name').fill('Ana');
    await button(page, 'Complete').click();
    await page.getByText("The server has not accepted the form: 'name' is read-only.").waitFor();
    expect(await page.getByLabel('Name').inputValue()).toBe('Ana');
  });

  it('leaves a hidden property out of a text, and restores the rows of a list at a reset', async () => {
    const components = [
      { type: 'textfield', key: 'to.city', label: 'City' },
      { type: 'textfield', key: 'to.street', conditional: { hide: '=true' } },
      { type: 'text', text: '=to.city + ", " + (if to.street = null then "no street" else to.street)' },
      { type: 'dynamiclist', path: 'guests', isRepeating: true, allowAddRemove: true, components: [NAME] },
      { type: 'button', action: 'reset', label: 'Reset' },
    ];
    const variables = { to: { city: 'Bonn', street: 'Ring' }, guests: [{ name: 'Ana' }] };
    await openForm('parts', { components }, variables);
    await page.getByLabel('City').fill('Ulm');
    expect(await page.getByText('Ulm, ').innerText()).toBe('Ulm, no street');
    await button(page, 'Remove list item 1').click();
    await page.getByLabel('Name').waitFor({ state: 'detached' });
    await button(page, 'Reset').click();
    await page.getByText('Bonn, no street').waitFor();
    expect(await page.getByLabel('Name').inputValue()).toBe('Ana');
  });

  it('submits nothing for a signal button', async () => {
    const signal = { type: 'button', action: 'signal', label: 'Ask', signal: { name: 'a', validate: true } };
    const key = await openForm('signal', { components: [NAME, signal] });
    await page.getByLabel('Name').fill('Ana');
    browser.takeProblems();
    await button(page, 'Ask').click();
    await page.getByLabel('Name').fill('Mia');
    await button(page, 'Complete').click();
    await page.getByText('Completed: signal').waitFor();
    expect([await office.variables(key), browser.takeProblems()]).toEqual([{ name: '"Mia"' }, []]);
  });

  it('has no English text on a German page', async () => {
    await office.deployTask('alles', { components: EVERY_COMPONENT });
    const { userTaskKey } = await office.task(await office.start('alles', EVERY_COMPONENT_VARIABLES));
    const german = await browser.openAddress('/tasklist', WIDE, 'light', 'de-DE');
    await german.getByLabel('Benutzername').fill('mara');
    await german.keyboard.press('Enter');
    await german.goto(`http://${server.restAddress}/tasklist/${userTaskKey}`);
    await button(german, 'Datei auswählen').waitFor();
    await german.keyboard.press('Control+Enter');
    await german.getByText('Prüfen Sie die markierten Felder.').waitFor();
    await german.getByLabel('Stadt').fill('xyz');
    await german.getByText('Keine Treffer').waitFor();
    const shown = await german
      .locator('.form')
      .evaluate((form) =>
        [
          form.innerText,
          ...[...form.querySelectorAll('*:not(.fjs-powered-by *)')].flatMap((element) =>
            ['aria-label', 'title', 'placeholder'].map((name) => element.getAttribute(name) ?? ''),
          ),
        ].join('\n'),
      );
    expect(shown).not.toMatch(
      /\b(field|must|valid|value|select|search|browse|remove|add|new|no|of|to|page|files?|list|group|number|table|document|show|content|collapse)\b/i,
    );
    expect(await german.locator('.fjs-form-field-error li').allInnerTexts()).toEqual([
      'Dieses Feld ist ein Pflichtfeld.',
      'Geben Sie mindestens 3 Zeichen ein.',
      'Geben Sie höchstens 1 Zeichen ein.',
      'Geben Sie eine gültige E-Mail-Adresse ein.',
      'Geben Sie eine Telefonnummer mit Ländervorwahl ein, zum Beispiel +49301234567.',
      'Geben Sie 5 Ziffern ein.',
      'Diese Eingabe hat nicht das erwartete Format.',
      'Bitte wie auf dem Ausweis.',
      'Diese Eingabe kann nicht geprüft werden, weil das Formular einen Fehler hat.',
      'Der Wert muss mindestens 2,5 sein.',
      'Der Wert darf höchstens 1 sein.',
      'Geben Sie eine ganze Zahl ein.',
      'Die nächsten gültigen Werte sind 1 und 2.',
      'Es ist kein Dokument angegeben.',
    ]);
    await german.close();
  });

  const styleOf = (text, property) =>
    page
      .getByText(text, { exact: true })
      .evaluate((element, name) => getComputedStyle(element)[name], property);

  it('sets headings and group titles stronger than labels, and those larger than descriptions', async () => {
    const components = [
      { type: 'text', text: '# One\n## Two\n### Three\n###### Six' },
      { type: 'html', content: '<h3>In HTML</h3>' },
      { type: 'group', label: 'Address', components: [{ ...NAME, description: 'In full' }] },
    ];
    await openForm('scale', { components });
    const sizes = [];
    for (const text of ['One', 'Two', 'Three', 'Six', 'Name', 'In full'])
      sizes.push(parseFloat(await styleOf(text, 'fontSize')));
    expect(sizes).toEqual([...new Set(sizes)].sort((one, other) => other - one));
    for (const text of ['In HTML', 'Address']) {
      expect(await styleOf(text, 'fontSize')).toBe(await styleOf('Three', 'fontSize'));
      expect(await styleOf(text, 'fontWeight')).toBe('600');
    }
  });

  describe('an HTML component', () => {
    const html = (content) => ({ type: 'html', content });

    it('has its styles without violating the content security policy, and is readable in the dark', async () => {
      const card = html(`<!doctype html><html><head><style>
        :root { --brand: rgb(0, 70, 140) }
        .card { color: #333; border-left: {{width}}px solid {{colour}} }
        @media (min-width: 100px) { h2 { color: var(--brand) } }
        @media (prefers-color-scheme: dark) { .card { color: white } }
      </style></head><body><h2>Summary</h2><p class="card">Card</p></body></html>`);
      browser.takeProblems();
      await openForm(
        'styled',
        { components: [card, html('<p class="card">Plain</p>')] },
        { width: 4, colour: 'rgb(1, 2, 3)' },
      );
      expect(await styleOf('Summary', 'color')).toBe('rgb(0, 70, 140)');
      expect(await styleOf('Card', 'borderLeft')).toBe('4px solid rgb(1, 2, 3)');
      expect(await styleOf('Plain', 'borderLeftWidth')).toBe('0px');
      expect(browser.takeProblems()).toEqual([]);
      await page.emulateMedia({ colorScheme: 'dark' });
      await page.locator('html[data-theme=dark]').waitFor();
      await page.evaluate(() => Promise.allSettled(document.getAnimations().map(({ finished }) => finished)));
      expect(await styleOf('Card', 'color')).toBe('rgb(51, 51, 51)');
      expect(await seriousFindings(page)).toEqual([]);
      await page.emulateMedia({ colorScheme: 'light' });
    });

    it('neither covers nor restyles the page, and loads nothing from another host', async () => {
      const other = `http://${server.restAddress.replace('127.0.0.1', 'localhost')}`;
      const responses = [];
      page.on('response', (response) => responses.push(response.url()));
      const cover = 'position: fixed !important; inset: 0; z-index: 9999; background: red';
      const content = `<style>@import url(${other}/a.css); :root, :host, .cover { ${cover} }
        html, body, label, button { visibility: hidden } } label { display: none }
        </style><style>p { background: url(${other}/a.png) }</style>
        <p>Inside</p><div class="cover" popover></div><div style="${cover}"></div>`;
      await openForm('covering', { components: [html(content), NAME] });
      await page.getByText('is not shown, because this server does not allow it').waitFor();
      expect(await page.locator('.form [popover]').count()).toBe(0);
      await page.getByLabel('Name').click();
      await button(page, 'Complete').click({ trial: true });
      expect(responses.filter((url) => url.startsWith(other))).toEqual([]);
    });

    it('inserts values as text', async () => {
      const markup = '"><b>x</b>; display: none } p { display: none';
      const content = `<style>p::after { content: "{{markup}}" } p { color: {{markup}} }</style>
        <p title={{markup}} style="color: {{markup}}">{{markup}}{{absent}}</p><a href="{{link}}">Link</a>`;
      await openForm('values', { components: [html(content)] }, { markup, link: 'javascript:void 0' });
      const paragraph = page.getByText(markup, { exact: true });
      await paragraph.waitFor();
      expect(await paragraph.getAttribute('title')).toBe(markup);
      expect(await paragraph.evaluate((element) => getComputedStyle(element, '::after').content)).toBe(
        JSON.stringify(markup),
      );
      expect(await page.getByText('Link').getAttribute('href')).toBeNull();
    });
  });
});
