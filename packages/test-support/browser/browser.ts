/// <reference lib="dom" />
// A real browser, as people have it. `GREVY_CHROMIUM` names it; else it is looked for on the PATH.
import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { chromium, type Browser, type Page } from 'playwright-core';
import { expect } from 'vitest';

/** The headless shell is the same engine without the windows around it, and takes half the processor time. */
const NAMES = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome-stable',
  'google-chrome',
];

export const CHROMIUM = process.env['GREVY_CHROMIUM'] ?? onPath(NAMES);
if (CHROMIUM === undefined) {
  console.warn('No Chromium on the PATH or in GREVY_CHROMIUM: the monitor is not tested in a browser.');
}

export const WIDE = { width: 1280, height: 800 };
export const NARROW = { width: 390, height: 844 };

/** For a machine that does other things too. */
const TIMEOUT_MS = 25_000;

export class MonitorBrowser {
  readonly #problems: string[] = [];

  private constructor(
    private readonly browser: Browser,
    private readonly address: string,
    private readonly issuerUrl: string | undefined,
    private readonly baseUrl: string,
  ) {}

  /**
   * @param address `host:port` of the API `/v2`
   * @param issuerUrl where people sign in; pages may ask no other host
   * @param baseUrl of a proxy at this address; its certificate is not checked
   */
  static async start(
    address: string,
    issuerUrl?: string,
    baseUrl = `http://${address}`,
  ): Promise<MonitorBrowser> {
    const browser = await chromium.launch({ executablePath: CHROMIUM ?? '', chromiumSandbox: !isRoot() });
    return new MonitorBrowser(browser, address, issuerUrl, baseUrl);
  }

  /** An ordinary Firefox, which Playwright drives through WebDriver BiDi. */
  static async startFirefox(address: string): Promise<MonitorBrowser> {
    const executablePath = process.env['GREVY_FIREFOX'] ?? onPath(['firefox-esr', 'firefox']);
    if (executablePath === undefined) throw new Error('No Firefox on the PATH or in GREVY_FIREFOX.');
    // Playwright 1.66 opens every page with `emulation.setMediaFeaturesOverride`, which Firefox ESR 153 lacks.
    const { firefox } = await import('playwright-firefox-esr');
    const browser = await firefox.launch({ channel: 'moz-firefox', executablePath });
    return new MonitorBrowser(browser, address, undefined, `http://${address}`);
  }

  async open(path: string, viewport = WIDE, colorScheme: 'light' | 'dark' = 'light'): Promise<Page> {
    return this.openAddress(`/operate${path}`, viewport, colorScheme);
  }

  /** Each page has its own storage, as if it were on another computer. */
  async openAddress(
    path: string,
    viewport = WIDE,
    colorScheme: 'light' | 'dark' = 'light',
    locale = 'en-US',
  ): Promise<Page> {
    const page = await this.browser.newPage({
      viewport,
      colorScheme,
      locale,
      hasTouch: viewport.width < 500,
      ignoreHTTPSErrors: true,
    });
    page.setDefaultTimeout(TIMEOUT_MS);
    page.on('pageerror', ({ message }) => this.#problems.push(`${path}: ${message}`));
    page.on('console', (message) => {
      if (message.type() === 'error') this.#problems.push(`${path}: ${message.text()}`);
    });
    page.on('request', (request) => {
      const { host, protocol } = new URL(request.url());
      const isIssuer = this.issuerUrl !== undefined && request.url().startsWith(this.issuerUrl);
      if (protocol.startsWith('http') && host !== this.address && !isIssuer)
        this.#problems.push(`asks ${host}`);
    });
    await page.goto(this.baseUrl + path);
    return page;
  }

  /** Errors of pages, refusals of their security policy, and requests to other hosts, since the last call. */
  takeProblems(): readonly string[] {
    return this.#problems.splice(0);
  }

  async close(): Promise<void> {
    await this.browser.close();
  }
}

export async function drawn(page: Page): Promise<void> {
  await page.locator('.diagram[data-drawing=drawn] .djs-element').first().waitFor();
}

/** Shows the controls that a phone keeps behind a button. */
export async function unfold(page: Page, name: 'Menu' | 'Actions' | 'Options'): Promise<void> {
  if (page.viewportSize()?.width !== NARROW.width) return;
  const button = page.getByRole('button', { name, exact: true });
  if ((await button.getAttribute('aria-expanded')) === 'false') await button.click();
}

/** Hiding the page sends a confirmed action without the five seconds for an undo. */
export async function skipUndo(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Undo' }).waitFor();
  await page.evaluate(() => dispatchEvent(new Event('pagehide')));
}

/** The library that draws asks for nothing but that its mark can be seen. */
export async function expectMarkIsVisible(page: Page, selector = '.bjs-powered-by'): Promise<void> {
  const mark = page.locator(selector).first();
  await mark.scrollIntoViewIfNeeded();
  const isOnTop = await mark.evaluate((element) => {
    const { left, top, width, height } = element.getBoundingClientRect();
    return [0.1, 0.5, 0.9].every((part) =>
      element.contains(document.elementFromPoint(left + width * part, top + height * part)),
    );
  });
  expect(isOnTop).toBe(true);
}

/** What is cut off, or makes the page scroll sideways. */
export function widerThanScreen(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const width = document.documentElement.clientWidth;
    const parts = [...document.querySelectorAll('h1, h2, button, a, dd, th, .badge')].filter(
      (part) =>
        part.closest('.canvas, .rules, pre') === null && part.getBoundingClientRect().right > width + 1,
    );
    const isWide = document.documentElement.scrollWidth > width ? ['the page'] : [];
    return [...isWide, ...parts.map((part) => part.outerHTML.slice(0, 120))];
  });
}

function onPath(names: readonly string[]): string | undefined {
  const directories = (process.env['PATH'] ?? '').split(delimiter);
  const files = names.flatMap((name) => directories.map((directory) => join(directory, name)));
  return files.find((file) => {
    try {
      accessSync(file, constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}

/** Chromium does not start in its sandbox for root, as whom builds in containers run. */
function isRoot(): boolean {
  return process.getuid?.() === 0;
}
