// Builds the manual's site for a sub-path, and uses it in a browser.
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { CHROMIUM, MonitorBrowser, NARROW } from '@grevy/test-support/browser/browser';
import { applicationIn } from '@grevy/test-support/install/application';
import { ROOT } from '@grevy/test-support/install/archives';
import { MANUAL_PAGES } from '@grevy/test-support/repository/pages';
import { readText } from '@grevy/test-support/repository/repository';
import { deadLinks } from '../../site/dead-links.mjs';

const BASE = '/manual/';
const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.txt': 'text/plain',
};

const server = createServer((request, response) => {
  const path = new URL(request.url ?? '', 'http://localhost').pathname.replace(/\/$/, '/index.html');
  const type = CONTENT_TYPES[extname(path)] ?? 'application/octet-stream';
  readFile(join(ROOT, 'site/dist', path.startsWith(BASE) ? path.slice(BASE.length) : 'outside')).then(
    (content) => response.writeHead(200, { 'content-type': type }).end(content),
    () => response.writeHead(404).end(),
  );
});

describe.skipIf(CHROMIUM === undefined)('the built site', () => {
  let browser: MonitorBrowser;
  beforeAll(async () => {
    await applicationIn(ROOT).run(undefined, 'npm', 'run', 'site', '--', '--base', BASE);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    browser = await MonitorBrowser.start(`127.0.0.1:${(server.address() as AddressInfo).port}`);
  }, 900_000);
  afterEach(() => expect(browser.takeProblems()).toEqual([]));
  afterAll(async () => {
    await browser.close();
    server.close();
  });

  it('has an llms.txt that links to the Markdown of the pages', async () => {
    const built = (path: string) => readFile(join(ROOT, 'site/dist', path), 'utf8');
    const index = await built('llms.txt');

    expect(index).toMatch(/^# Grevy manual\n\n> Grevy is/);
    expect(index).toContain(`](${BASE}reference/bpmn-xml.md)`);
    for (const [, page] of index.matchAll(/\]\(\/manual\/([^)#]+\.md)/g))
      expect(await built(page)).toMatch(/^# /m);
  });

  it('has every page of the manual once in its navigation', async () => {
    const page = await browser.openAddress(BASE);

    const links = await page
      .locator('.VPSidebarItem a')
      .evaluateAll((all) => all.map((a) => a.getAttribute('href')));

    const pages = MANUAL_PAGES.map((file) => file.replace('docs/', BASE).replace(/md$/, 'html'));
    expect(links.filter((link) => pages.includes(link ?? '')).toSorted()).toEqual(pages.toSorted());
  });

  it('finds a setting by its variable', async () => {
    const page = await browser.openAddress(BASE);

    await page.getByRole('button', { name: 'Search' }).click();
    await page.getByRole('searchbox').fill('ZEEBE_BROKER_NETWORK_PORTOFFSET');
    await page.locator('.result[href*="reference/settings"]').first().click();

    await page.locator('main td', { hasText: 'zeebe.broker.network.portOffset' }).first().waitFor();
    expect(page.url()).toContain(`${BASE}reference/settings.html#`);
  });

  it.each([
    [
      'guides/java-go-python',
      ['Spring Boot', 'Java worker', 'Go worker', 'golang', 'Python worker', 'pyzeebe'],
    ],
    [
      'concepts/high-availability',
      [
        'high availability',
        'highly available',
        'single point of failure',
        'SPOF',
        'fault tolerance',
        'quorum',
      ],
    ],
    ['reference/exporter-api', ['exporter API', 'exporter controller']],
  ])('shows %s first for the words that a user of Zeebe searches for', async (path, queries) => {
    const page = await browser.openAddress(BASE);
    await page.getByRole('button', { name: 'Search' }).click();
    const results = page.locator('a.result');

    for (const query of queries) {
      await page.getByRole('searchbox').fill('');
      await results.first().waitFor({ state: 'detached' });
      await page.getByRole('searchbox').fill(query);
      expect(await results.first().getAttribute('href'), query).toContain(`${BASE}${path}.html`);
    }
  });

  it('draws a diagram, and fits a phone', async () => {
    const page = await browser.openAddress(`${BASE}concepts/architecture.html`, NARROW, 'dark');

    await page.locator('.diagram svg', { hasText: 'Gateway' }).waitFor();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(NARROW.width);
  });

  it('shows braces and angle brackets as they are written', async () => {
    const page = await browser.openAddress(BASE);
    const written = MANUAL_PAGES.flatMap((file) =>
      [
        ...readText(file)
          .replace(/^```[^]*?^```/gm, '')
          .matchAll(/`([^`\n]*)`/g),
      ]
        .map(([, code = '']) => ({ file, code }))
        .filter(({ code }) => /\{\{|<\w/.test(code) && !code.includes('|')),
    );
    expect(written.length).toBeGreaterThan(10);

    for (const file of new Set(written.map((each) => each.file))) {
      await page.goto(new URL(file.replace('docs/', BASE).replace(/md$/, 'html'), page.url()).href);
      const shown = await page.locator('main code').allTextContents();
      expect(written.filter((each) => each.file === file && !shown.includes(each.code))).toEqual([]);
    }
  });

  it('follows links that leave docs/', async () => {
    const page = await browser.openAddress(BASE);

    await page.locator('main').getByRole('link', { name: 'Contributing', exact: true }).click();
    await page.getByRole('heading', { name: 'Your first change' }).waitFor();

    await page.goto(new URL(`${BASE}contributing/fault-testing.html`, page.url()).href);
    await page.locator('main a[href$=".ts.txt"]').first().click();
    await page.locator('body > pre', { hasText: 'import ' }).waitFor();
  });
});

it('reports links to missing files and anchors, and links that leave the sub-path', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'grevy-site-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const alive = ['#here', '/manual/', './index.html#here', 'https://example.com/'];
  const dead = ['#gone', './gone.html', '/index.html'];
  const links = [...alive, ...dead].map((link) => `<a href="${link}"></a>`);
  await writeFile(join(folder, 'index.html'), `<h1 id="here"></h1>${links.join('')}`);

  expect(deadLinks(folder, BASE)).toEqual(dead.map((link) => `index.html: ${link}`));
});
