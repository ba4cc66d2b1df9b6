// The page about exporters of one's own, followed in an empty folder: its commands, its exporter with its test, and a server.
import { execFile, spawn } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../cluster/running-cluster.js';
import { run } from '../run-program.js';
import { startServer } from '../running-server.js';
import { consoleSteps } from './console-session.js';

const ROOT = fileURLToPath(new URL('../../../../', import.meta.url));
const PAGE = join(ROOT, 'docs/guides/custom-exporters.md');
const TEMPLATE = join(ROOT, 'packages/exporter-api/template');

it('shows the exporter of the template and its test', async () => {
  const page = await readFile(PAGE, 'utf8');
  const shown = [...page.matchAll(/^```js\n(.*?)^```$/gms)].map(([, code]) => code);
  expect(shown).toEqual([
    await readFile(join(TEMPLATE, 'audit-exporter.mjs'), 'utf8'),
    await readFile(join(TEMPLATE, 'audit-exporter.test.mjs'), 'utf8'),
  ]);
});

it('leads from an empty folder to an exporter that gets records', { timeout: 300_000 }, async () => {
  // Given
  const directory = await mkdtemp(join(tmpdir(), 'grevy-own-exporter-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const commands = (await consoleSteps(PAGE)).map(({ command }) => command.replaceAll('CLONE', ROOT));
  const untilTested = commands.slice(0, commands.indexOf('npm test') + 1);
  const env = {
    PATH: process.env['PATH'],
    HOME: directory,
    npm_config_audit: 'false',
    // The clone is built, and would be built again under the feet of other tests.
    npm_config_ignore_scripts: 'true',
  };

  // When
  const { stdout } = await promisify(execFile)('bash', ['-ec', untilTested.join('\n')], {
    cwd: directory,
    env,
  });
  const project = join(directory, 'audit-exporter');
  const [port] = await freePorts(1);
  const service = spawn('node', ['audit-service.mjs'], {
    cwd: project,
    env: { ...env, PORT: String(port) },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void service.kill());
  let printed = '';
  service.stdout.on('data', (text: Buffer) => (printed += text.toString()));
  const server = await startServer(['--ephemeral', '--config', join(project, 'application.yaml')], {
    // The file has the path as seen from the folder, and the usual port.
    ZEEBE_BROKER_EXPORTERS_AUDIT_JARPATH: join(project, 'audit-exporter.mjs'),
    ZEEBE_BROKER_EXPORTERS_AUDIT_ARGS_URL: `http://127.0.0.1:${port}`,
  });
  onTestFinished(async () => void (await server.stop()));
  const model = join(project, 'order.bpmn');
  await writeFile(model, (await run('grevy', ['example'])).stdout);
  await run('grevy', ['deploy', model, '--address', server.address]);
  await run('grevy', ['create', 'order', '--address', server.address]);

  // Then
  expect(stdout).toMatch(/^# pass 1$/m);
  await expect.poll(() => printed).toMatch(/^\d+ charge ELEMENT_ACTIVATED$/m);
});
