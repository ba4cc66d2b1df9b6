// `grevy coverage` around a program that uses a test engine, and its page in a browser without a network.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CHROMIUM, expectMarkIsVisible } from '@grevy/test-support/browser/browser';
import { ORDER_FILE } from '@grevy/test-support/models/order-file';
import { run } from '@grevy/test-support/processes/run-program';

const PACKAGE = new URL('../../testing/dist/index.js', import.meta.url).href;
const SCRIPT = '</script><img src="x" onerror="document.title=1">';

let folder: string;
let program: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'grevy-coverage-page-'));
  program = join(folder, 'program.mjs');
  await writeFile(
    program,
    `import { readFile } from 'node:fs/promises';
import { TestEngine } from ${JSON.stringify(PACKAGE)};
const engine = await TestEngine.start();
const content = await readFile(${JSON.stringify(ORDER_FILE)});
await engine.deploy({ name: ${JSON.stringify(`${SCRIPT}.bpmn`)}, content });
await engine.start('order');
await engine.close();
`,
  );
});
afterAll(() => rm(folder, { recursive: true }));

function coverage(...options: readonly string[]) {
  return run('grevy', [
    'coverage',
    '--output',
    join(folder, 'report'),
    ...options,
    process.execPath,
    program,
  ]);
}

describe('grevy coverage', () => {
  it('fails when the tests pass less than they should', async () => {
    expect(await coverage('--min', '10')).toMatchObject({ exitCode: 0 });
    const { exitCode, stderr } = await coverage('--min', '100');
    expect(exitCode).toBe(1);
    expect(stderr).toContain('--min requires 100 %');
  });

  it('fails as the tests do, and when they use no engine', async () => {
    const failed = await run('grevy', ['coverage', process.execPath, '-e', 'process.exit(3)']);
    expect(failed).toMatchObject({ exitCode: 1, stderr: 'grevy: The tests have failed.\n' });
    const { stderr } = await run('grevy', ['coverage', process.execPath, '-e', '0']);
    expect(stderr).toContain('did not use a test engine');
  });

  it.skipIf(CHROMIUM === undefined)('draws a page that works alone, and shows names as text', async () => {
    // Given
    await coverage();
    const browser = await chromium.launch({ executablePath: CHROMIUM ?? '', args: ['--no-sandbox'] });
    const requests: string[] = [];

    // When
    const page = await browser.newPage();
    page.on('request', (request) => requests.push(request.url()));
    await page.goto(pathToFileURL(join(folder, 'report/index.html')).href);
    await page.locator('.diagram[data-drawn=true]').waitFor();

    // Then
    expect(await page.locator('h2').textContent()).toBe(`${SCRIPT}.bpmn`);
    expect(await page.title()).toBe('Coverage of processes');
    expect(await page.locator('.djs-element.passed').count()).toBeGreaterThan(0);
    await expectMarkIsVisible(page);
    expect(requests.filter((url) => !/^(file|data):/.test(url))).toEqual([]);
    await browser.close();
  });
});
