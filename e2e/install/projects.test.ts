// The project that `grevy init` writes, and examples/order, installed and run as their READMEs say.
import { cp, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readText } from '@grevy/test-support/repository/repository';
import { applicationIn, applicationWith, type Application } from '@grevy/test-support/install/application';
import { packed, ROOT, trackedFiles } from '@grevy/test-support/install/archives';
import { outputUntil, stop, withServer } from './started-gateway.js';

/** Calls `use` while a server and the project's `src/main.ts` run. */
async function whileRunning(
  project: Application,
  use: (connected: Application) => Promise<void>,
): Promise<void> {
  await withServer(project, undefined, async ({ gateway }) => {
    const connected = applicationIn(project.directory, { ZEEBE_ADDRESS: gateway });
    const main = connected.start(undefined, 'tsx', 'src/main.ts');
    try {
      await outputUntil(main, 'Ctrl-C');
      await use(connected);
    } finally {
      expect(await stop(main)).toBe(0);
    }
  });
}

async function dependenciesOf({ directory }: Application): Promise<unknown> {
  const manifest = await readFile(join(directory, 'package.json'), 'utf8');
  return (JSON.parse(manifest) as { dependencies: unknown }).dependencies;
}

it('grevy init writes a project that passes its tests and runs', { timeout: 600_000 }, async () => {
  // Given
  const writer = await applicationWith(await packed('grevy'));
  onTestFinished(() => writer.remove());

  // When
  await writer.run(undefined, 'grevy', 'init', 'my shop');

  // Then it needs nothing of the Grevy that wrote it
  await rm(join(writer.directory, 'node_modules'), { recursive: true });
  const project = applicationIn(join(writer.directory, 'my shop'));
  expect(await dependenciesOf(project)).toEqual({ grevy: 'file:vendor/grevy-0.1.0.tgz' });
  await project.install();
  expect(await project.run(undefined, 'npm', 'test')).toMatch(/Tests +3 passed/);
  await project.run(undefined, 'npm', 'run', 'check');
  await whileRunning(project, async (connected) => {
    const create = ['create', 'order', '--variables', '{"total": 42}', '--with-result'];
    expect(await connected.run(undefined, 'grevy', ...create)).toMatch(/"charged": ?42/);
  });
});

it('examples/order passes its tests, covers its models and runs', { timeout: 600_000 }, async () => {
  // Given
  const copy = await mkdtemp(join(tmpdir(), 'grevy-example-'));
  onTestFinished(() => rm(copy, { recursive: true }));
  for (const file of await trackedFiles()) {
    if (file.startsWith('examples/order/')) await cp(join(ROOT, file), join(copy, file));
  }
  const example = applicationIn(join(copy, 'examples/order'));

  // When
  await example.install(...(await packed('grevy')));

  // Then
  expect(await example.run(undefined, 'grevy', 'coverage', '--min', '100', 'npm', 'test')).toMatch(
    /Tests +7 passed/,
  );
  await example.run(undefined, 'npm', 'run', 'check', '--', '--skipLibCheck', 'false');
  await whileRunning(example, async (connected) => {
    const [, shown = 'no output'] = /```text\n([^]*?)```/.exec(readText('examples/order/README.md')) ?? [];
    const printed = await connected.run(undefined, 'npm', 'run', '--silent', 'demo');
    expect(printed.slice(0, shown.length)).toBe(shown);
    await connected.run(undefined, 'sh', '-c', printed.slice(shown.length));
  });
});
