import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, it } from 'vitest';
import { onboardingFiles } from '@grevy/test-support/models/onboarding';
import { run } from '@grevy/test-support/processes/run-in-process';

const ROOT = mkdtempSync(join(tmpdir(), 'grevy-types-'));
const OUT = join(ROOT, 'src', 'types.d.ts');
beforeEach(() => rmSync(OUT, { force: true }));
afterAll(() => rmSync(ROOT, { recursive: true }));

function types(edits = [], ...flags) {
  for (const [name, text] of Object.entries(onboardingFiles(...edits))) writeFileSync(join(ROOT, name), text);
  return run('grevy', ['types', ROOT, ...(flags.includes('--out') ? [] : ['--out', OUT]), ...flags]);
}
const generated = () => readFileSync(OUT, 'utf8');

it(
  'writes the file only if it changes, whatever the order of the files and its line endings',
  { tags: 'long' },
  async () => {
    expect(await types()).toMatchObject({ exitCode: 0, stdout: `Wrote ${OUT}.\n` });
    writeFileSync(OUT, generated().replaceAll('\n', '\r\n'));
    const { ino, mtimeMs } = statSync(OUT);
    const paths = Object.keys(onboardingFiles()).map((name) => join(ROOT, name));
    expect((await run('grevy', ['types', ...paths, '--out', OUT])).stdout).toBe(`${OUT} is up to date.\n`);
    expect(statSync(OUT)).toMatchObject({ ino, mtimeMs });
  },
);

it('fails with --check for a missing or outdated file, and writes nothing', { tags: 'long' }, async () => {
  expect(await types([], '--check')).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining('missing'),
  });
  expect(existsSync(OUT)).toBe(false);
  await types();
  expect((await types([], '--check')).exitCode).toBe(0);
  expect((await types(['order-device', 'buy'], '--check')).exitCode).toBe(1);
  expect(generated()).toContain('order-device');
});

it('keeps the file while a model is broken, and names the error', { tags: 'long' }, async () => {
  await types();
  const before = generated();
  expect(await types(['> 80000', '> ('])).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining('routing.dmn:6: error'),
  });
  expect(generated()).toBe(before);
});

it('does not overwrite a file that it has not generated', async () => {
  const own = join(ROOT, 'main.ts');
  writeFileSync(own, 'run();');
  expect((await types([], '--out', own)).exitCode).toBe(1);
  expect(readFileSync(own, 'utf8')).toBe('run();');
});

it.each([
  [
    'hitPolicy="FIRST"',
    'hitPolicy="COLLECT"',
    'output: ReadonlyArray<{ group: "finance" | "none"; needsReview: boolean; }>;',
  ],
  ['<text>-', '<text>1', 'needsReview: boolean; } | null;'],
  ['in.owner=', 'in.owner.id="=1" in.owner.name=', 'owner: { id: number; name: string; };'],
  [
    'out.verdict=',
    'out.case.verdict=',
    'case?: { verdict: "approve" | "reject"; [name: string]: unknown; };',
  ],
  ['out.verdict=', 'out.reason="=reason" out.verdict=', 'reason?: string | null;'],
  ['header.shop=main', 'out.salary="=salary"', 'salary?: number; serials?'],
  ['formId=review', 'formId=elsewhere', 'verdict?: unknown; [name: string]: unknown;'],
])('follows the change from %s to %s', async (from, to, type) => {
  await types([from, to]);
  expect(generated().replace(/\s+/g, ' ')).toContain(type);
});
