// The image's start command with the environment of compose.yaml, in the directories of the image but without a container
// engine. `release.test.ts` builds the image.
import { execFile, spawn } from 'node:child_process';
import { copyFile, mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { packed, ROOT, trackedFiles } from '@grevy/test-support/install/archives';
import { gatewayOf } from './started-gateway.js';

const run = promisify(execFile);

interface ComposeFile {
  readonly services: Readonly<Record<string, { readonly environment: Readonly<Record<string, string>> }>>;
}

it('builds the image from every file of the repository', async () => {
  const ignored = (await readFile(join(ROOT, '.dockerignore'), 'utf8'))
    .split('\n')
    .filter((line) => line !== '')
    .map((line) =>
      line
        .replaceAll('.', '\\.')
        .replace(/^\*\*\//, '(?:.*/)?')
        .replaceAll(/(?<!\.)\*/g, '[^/]*'),
    );
  const leftOut = new RegExp(`^(?:${ignored.join('|')})(?:/|$)`);
  expect(leftOut.test('packages/feel/dist/index.js')).toBe(true);
  expect((await trackedFiles()).filter((file) => leftOut.test(file))).toEqual([]);
});

it('starts as the container does', { timeout: 600_000 }, async () => {
  // Given
  const root = await mkdtemp(join(tmpdir(), 'grevy-image-'));
  const image = join(root, 'zeebe');
  onTestFinished(() => rm(root, { recursive: true }));
  const [archive = ''] = await packed('grevy');
  await run('npm', [
    'install',
    '--global',
    '--prefix',
    image,
    '--no-audit',
    '--no-fund',
    '--prefer-offline',
    archive,
  ]);
  await copyFile(join(ROOT, 'container/broker'), join(image, 'bin/broker'));
  const [, folders = ''] =
    /^RUN (mkdir [^]*?)\\\n && chmod/m.exec(await readFile(join(ROOT, 'Dockerfile'), 'utf8')) ?? [];
  await run('sh', ['-c', folders.replaceAll('/usr/local', root)]);
  const compose = parse(await readFile(join(ROOT, 'compose.yaml'), 'utf8')) as ComposeFile;
  const ports = { SERVER_PORT: '0', ZEEBE_BROKER_GATEWAY_NETWORK_PORT: '0', GREVY_REST_PORT: '0' };
  const environment = {
    PATH: process.env['PATH'],
    ZB_HOME: image,
    ...compose.services['grevy']?.environment,
    ...ports,
  };

  // When
  const broker = spawn(join(ROOT, 'container/startup.sh'), { cwd: image, env: environment, stdio: 'pipe' });
  const ended = new Promise((resolve) => broker.once('close', resolve));
  const started = gatewayOf(broker);

  // Then
  await expect(started).resolves.toMatch(/:\d+$/);
  broker.kill();
  await expect(ended).resolves.toBe(0);
  expect(await readdir(join(image, 'data'))).toContain('partitions');
});
