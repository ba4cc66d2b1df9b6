// The projects that `grevy init` writes, and the examples, installed and run as their READMEs say.
import { cp, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '@grevy/test-support/network/free-port';
import { readText } from '@grevy/test-support/repository/repository';
import { applicationIn, applicationWith, type Application } from '@grevy/test-support/install/application';
import { packed, ROOT, trackedFiles } from '@grevy/test-support/install/archives';
import { outputUntil, stop, withServer } from './started-gateway.js';
import { useSubscriptionsService } from './subscriptions-service.js';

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

it('grevy init writes a project that passes its tests and runs', { timeout: 900_000 }, async () => {
  // Given
  const writer = await applicationWith(await packed('grevy'));
  onTestFinished(() => writer.remove());

  // When
  expect(await writer.run(undefined, 'grevy', 'init', 'my shop')).toContain('  npm install');
  await writer.write({ 'other/pnpm-lock.yaml': '' });
  expect(await writer.run(undefined, 'grevy', 'init', 'other')).toContain('  pnpm install');

  // Then it needs nothing of the Grevy that wrote it
  await rm(join(writer.directory, 'node_modules'), { recursive: true });
  const project = applicationIn(join(writer.directory, 'my shop'));
  expect(await dependenciesOf(project)).toEqual({
    grevy: 'file:vendor/grevy-2.2.0.tgz',
    tsx: expect.any(String),
  });
  await project.install();
  expect(await project.run(undefined, 'npm', 'test')).toMatch(/Tests +3 passed/);
  await project.run(undefined, 'npm', 'run', 'check');
  await project.run(undefined, 'npm', 'ci', '--omit=dev');
  await whileRunning(project, async (connected) => {
    await connected.run(undefined, 'npm', 'run', 'deploy');
    const create = ['create', 'order', '--variables', '{"total": 42}', '--with-result'];
    expect(await connected.run(undefined, 'grevy', ...create)).toMatch(/"charged": ?42/);
  });
});

it(
  'grevy init writes an application that a colleague can clone, check and build',
  { timeout: 900_000 },
  async () => {
    // Given a project into which Grevy was installed from an archive outside of it
    const author = await applicationWith(await packed('grevy'));
    onTestFinished(() => author.remove());
    await author.run(undefined, 'grevy', 'init', '--template', 'expenses');
    await author.install();
    const identity = ['-c', 'user.name=Author', '-c', 'user.email=author@example.com'];
    for (const args of [['init'], ['add', '.'], [...identity, 'commit', '-m', 'Begin']])
      await author.run(undefined, 'git', ...args);

    // When
    const clone = applicationIn(await mkdtemp(join(tmpdir(), 'grevy-clone-')));
    onTestFinished(() => clone.remove());
    await clone.run(undefined, 'git', 'clone', author.directory, '.');

    // Then the steps of its workflow pass, and so does the build in its Dockerfile
    expect(await dependenciesOf(clone)).toEqual({
      grevy: 'file:vendor/grevy-2.2.0.tgz',
      tsx: expect.any(String),
    });
    const read = (file: string) => readFile(join(clone.directory, file), 'utf8');
    expect(await read('package-lock.json')).not.toMatch(/"file:(?!vendor\/)/);
    const steps = [...(await read('.github/workflows/ci.yml')).matchAll(/- run: (np.*)/g)].map(
      ([, step]) => step,
    );
    expect(steps).toHaveLength(3);
    const dockerfile = await read('Dockerfile');
    const build = /^RUN npm ci && (.*)/m.exec(dockerfile)[1];
    for (const step of [...steps, ...build.split(' && ')]) {
      const [program, ...args] = step.split(' ');
      await clone.run(undefined, program, ...args);
    }

    // And what remains for the image runs the server and the application, as compose.yaml does
    await rm(join(clone.directory, 'vendor'), { recursive: true });
    const [port, restPort, managementPort] = (await freePorts(3)).map(String);
    const container = applicationIn(clone.directory, {
      ...{ ADMIN_PASSWORD: 'first', APPLICATION_PASSWORD: 'second', PEOPLE_PASSWORD: 'third' },
      ...{ CAMUNDA_BASIC_AUTH_USERNAME: 'application', CAMUNDA_BASIC_AUTH_PASSWORD: 'second' },
      ZEEBE_ADDRESS: `127.0.0.1:${port}`,
    });
    const ports = ['--port', port, '--rest-port', restPort, '--management-port', managementPort];
    await expect(clone.run(undefined, 'grevy', 'start', ...ports)).rejects.toThrow('ADMIN_PASSWORD');
    const server = container.start(undefined, 'grevy', 'start', '--host', '127.0.0.1', ...ports);
    onTestFinished(async () => void (await stop(server)));
    await outputUntil(server, 'is ready!');
    const [program, ...args] = JSON.parse(/^CMD (.*)/m.exec(dockerfile)[1]);
    const main = container.start(undefined, program, ...args);
    onTestFinished(async () => void (await stop(main)));
    await outputUntil(main, 'Ctrl-C');
    await expect(container.run(undefined, 'grevy', 'deploy', 'models')).rejects.toThrow(/permission/i);
    const deployer = applicationIn(clone.directory, {
      ...{ CAMUNDA_BASIC_AUTH_USERNAME: 'admin', CAMUNDA_BASIC_AUTH_PASSWORD: 'first' },
      ZEEBE_ADDRESS: `127.0.0.1:${port}`,
    });
    await deployer.run(undefined, 'grevy', 'deploy', 'models');
    const again = await deployer.run(undefined, 'grevy', 'deploy', join(author.directory, 'models'));
    expect(again.match(/version \d+/g)).toEqual(Array(5).fill('version 1'));
  },
);

async function installedExample(folder: string) {
  const copy = await mkdtemp(join(tmpdir(), 'grevy-example-'));
  onTestFinished(() => rm(copy, { recursive: true }));
  for (const file of await trackedFiles()) {
    if (file.startsWith(`${folder}/`)) await cp(join(ROOT, file), join(copy, file));
  }
  const example = applicationIn(join(copy, folder));
  await example.install(...(await packed('grevy')));
  return example;
}

it('examples/order passes its tests, covers its models and runs', { timeout: 900_000 }, async () => {
  const example = await installedExample('examples/order');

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

it(
  'examples/subscriptions passes its tests and its checks, and runs with PostgreSQL',
  { timeout: 900_000 },
  async () => {
    const example = await installedExample('examples/subscriptions');

    expect(await example.run(undefined, 'npm', 'test')).toMatch(/Tests +6 passed/);
    await example.run(undefined, 'npm', 'run', 'check');
    await useSubscriptionsService(example);
  },
);
