// What is in each archive, and whether the linters for packages find fault with it.
import { checkPackage, createPackageFromTarballData } from '@arethetypeswrong/core';
import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { publint } from 'publint';
import { beforeAll, describe, expect, it } from 'vitest';
import { readText } from '@grevy/test-support/repository/repository';
import { packed, PACKAGES } from '@grevy/test-support/install/archives';

const run = promisify(execFile);

describe.each(PACKAGES)('the archive of %s', { timeout: 120_000 }, (name) => {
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
});
