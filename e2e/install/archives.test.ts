// What is in each archive, and whether the linters for packages find fault with it.
import { checkPackage, createPackageFromTarballData } from '@arethetypeswrong/core';
import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { publint } from 'publint';
import { beforeAll, describe, expect, it } from 'vitest';
import { readText } from '@grevy/test-support/repository/repository';
import { packed, PACKAGES } from '@grevy/test-support/install/archives';
import { sbomErrors } from '../../scripts/build/sbom.mjs';

const run = promisify(execFile);

describe.each(PACKAGES)('the archive of %s', (name) => {
  let archive = '';
  let bytes: Uint8Array<ArrayBuffer>;
  beforeAll(async () => {
    [archive = ''] = await packed(name);
    bytes = new Uint8Array(await readFile(archive));
  }, 300_000);

  it.each(['LICENSE', 'NOTICE'])('contains %s', async (file) => {
    const { stdout } = await run('tar', ['-xzOf', archive, `package/${file}`]);

    expect(stdout).toBe(readText(file));
  });

  it('has a valid SBOM that names every library whose licence it carries', async () => {
    const extract = async (pattern: string) =>
      (await run('tar', ['-xzOf', archive, '--wildcards', pattern], { maxBuffer: 2 ** 26 })).stdout;
    const files = (await run('tar', ['-tzf', archive])).stdout.split('\n');
    const sboms =
      name === 'grevy' ? ['package/dist/sbom.cdx.json'] : files.filter((file) => file.endsWith('.cdx.json'));
    const texts = await Promise.all(sboms.map(extract));
    const licences = await Promise.all(files.filter((file) => file.endsWith('licences.txt')).map(extract));

    const licensed = [...licences.join('').matchAll(/^(\S+) (\d+\.\d+\.\d\S*) \(.*\)$/gm)].map(
      ([, library, version]) => `pkg:npm/${library}@${version}`,
    );
    const bundled = texts
      .flatMap((text) => JSON.parse(text).components)
      .filter(({ properties }) => properties.some(({ value }) => value === 'bundled'))
      .map(({ purl }) => decodeURIComponent(purl));

    expect(texts).not.toEqual([]);
    for (const text of texts) expect(await sbomErrors(text)).toBeNull();
    expect(new Set(bundled)).toEqual(new Set(licensed));
  });

  it('passes publint', async () => {
    const { messages } = await publint({ pack: { tarball: bytes.buffer }, level: 'warning' });

    expect(messages).toEqual([]);
  });

  it('passes Are The Types Wrong', async () => {
    const result = await checkPackage(createPackageFromTarballData(bytes));

    expect(result).toHaveProperty('problems', []);
  });
});

it('ships the README of grevy with the pages that it links to', { timeout: 300_000 }, async () => {
  const [archive = ''] = await packed('grevy');

  const { stdout } = await run('tar', ['-tzf', archive]);

  expect(stdout.split('\n')).toEqual(
    expect.arrayContaining(['package/README.md', 'package/docs/guides/testing.md']),
  );
  expect(stdout).not.toContain('docs/adr');
});

it('lists the libraries of the server and the monitor, and native ones', { timeout: 300_000 }, async () => {
  const [archive = ''] = await packed('grevy');

  const { stdout } = await run('tar', ['-xzOf', archive, 'package/dist/sbom.cdx.json']);

  expect(JSON.parse(stdout).components.map(({ name }) => name)).toEqual(
    expect.arrayContaining(['pino', 'zod', 'bpmn-js', 'preact', 'msgpackr', 'lmdb-win32-x64']),
  );
});
