/// <reference lib="dom" />
// People at the task list of an open server, and the processes that they work on.
import { readdir } from 'node:fs/promises';
import { expect } from 'vitest';
import { seriousFindings } from '@grevy/test-support/browser/accessibility';
import { NARROW, WIDE, widerThanScreen } from '@grevy/test-support/browser/browser';
import { send } from '@grevy/test-support/rest/rest-calls';
import { modelFile, Shop } from '@grevy/test-support/browser/shop';

/** The smallest PNG: one pixel. */
export const PIXEL = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
);

export class Office extends Shop {
  constructor(
    private readonly api,
    private readonly browser,
  ) {
    super(api);
  }

  async deployExpenseClaim() {
    await this.deploy(...(await readdir(modelFile('expenses'))).map((name) => `expenses/${name}`));
  }

  /** A process of one user task; `extensions` is XML, and `components` make its form. */
  async deployTask(id, { name = id, components = undefined, extensions = '', isNative = true }) {
    if (components) await this.deployText(`${id}.form`, JSON.stringify({ id, type: 'default', components }));
    await this.deployText(
      `${id}.bpmn`,
      `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="d">
        <process id="${id}" name="${name}" isExecutable="true">
          <startEvent id="start" /><sequenceFlow id="flow" sourceRef="start" targetRef="task" />
          <userTask id="task" name="${name}"><extensionElements>
            ${isNative ? '<zeebe:userTask />' : ''}${components ? `<zeebe:formDefinition formId="${id}" />` : ''}${extensions}
          </extensionElements></userTask>
        </process>
      </definitions>`,
    );
  }

  async pageOf(username, groups = '') {
    const page = await this.browser.openAddress('/tasklist');
    await page.getByLabel('User name').fill(username);
    await page.getByLabel('Groups').fill(groups);
    await page.getByRole('button', { name: 'Continue' }).click();
    return page;
  }

  /** Opens the first task of the instance. */
  async openTask(page, processInstanceKey) {
    const { userTaskKey } = await this.task(processInstanceKey);
    await page.goto(`http://${this.api.restAddress}/tasklist/${userTaskKey}`);
  }

  async task(processInstanceKey) {
    return (await this.post('/user-tasks/search', { filter: { processInstanceKey } })).items[0];
  }

  /** The JSON texts of the instance's own variables. */
  async variables(scopeKey) {
    const { items } = await this.post('/variables/search?truncateValues=false', { filter: { scopeKey } });
    return Object.fromEntries(items.map(({ name, value }) => [name, value]));
  }

  /** `variables` is JSON text, so that numbers stay exact. */
  async setVariables(key, variables) {
    await send(this.api, 'PUT', `/element-instances/${key}/variables`, {
      body: `{"variables":${variables}}`,
    });
  }
}

export const button = (page, name) => page.getByRole('button', { name, exact: true });
export const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor();
export const view = (page, name) =>
  page.getByRole('navigation', { name: 'Views' }).getByRole('link', { name }).click();

/** The screen is accessible, and fits a desk and a phone. `GREVY_SCREENSHOTS` names a folder for pictures of it. */
export async function expectUsable(page, name) {
  const folder = process.env['GREVY_SCREENSHOTS'];
  for (const [viewport, colorScheme] of [
    [NARROW, 'dark'],
    [WIDE, 'light'],
  ]) {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme });
    await page.locator(`html[data-theme=${colorScheme}]`).waitFor();
    await page.evaluate(() => Promise.allSettled(document.getAnimations().map(({ finished }) => finished)));
    if (folder) await page.screenshot({ path: `${folder}/${name}-${viewport.width}.png` });
    expect
      .soft([...(await widerThanScreen(page)), ...(await seriousFindings(page))], `${name}, ${colorScheme}`)
      .toEqual([]);
  }
}
