// What the command line says when something goes another way than people thought.
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { run } from '@grevy/test-support/processes/run-in-process';
import { startServer } from '@grevy/test-support/server/running-server';
import { GREVY_VERSION } from '../src/version.js';
import { Scene } from './scene.js';
import { ORDER_FILE } from '@grevy/test-support/models/order-file';

let scene: Scene;
let folder: string;
beforeAll(async () => {
  scene = await Scene.start(await startServer(['--ephemeral']));
  folder = await mkdtemp(join(tmpdir(), 'grevy-words-'));
});
afterAll(async () => {
  await scene.stop();
  await rm(folder, { recursive: true });
});

describe('grevy', () => {
  it('finds the command whose name was begun', async () => {
    const { stderr, exitCode } = await run('grevy', ['stat']);
    expect(stderr).toBe("grevy: unknown command 'stat'\nDid you mean status?\n");
    expect(exitCode).toBe(2);
  });

  it('has version and generate, as zbctl has them', async () => {
    expect((await run('grevy', ['version'])).stdout).toMatch(/^grevy \d+\.\d+\.\d+\n$/);
    const script = await run('grevy', ['generate', 'completion', '--shell', 'fish']);
    expect(script.stdout).toMatch(/^# Completion of grevy for fish/);
  });

  it('names the commands of a group before the flags for the connection', async () => {
    const { stdout } = await run('grevy', ['create', '--help-all']);
    expect(stdout.indexOf('\nCommands:')).toBeGreaterThan(0);
    expect(stdout.indexOf('\nConnection:')).toBeGreaterThan(stdout.indexOf('\nCommands:'));
    expect(stdout.indexOf('--cert-path')).toBeGreaterThan(stdout.indexOf('\nConnection:'));
  });
});

describe('grevy deploy', () => {
  it('takes the models of a folder and of those in it', async () => {
    await mkdir(join(folder, 'all', 'forms'), { recursive: true });
    await writeFile(join(folder, 'all', 'order.BPMN'), await readFile(ORDER_FILE));
    await writeFile(join(folder, 'all', 'notes.txt'), 'no model');
    await writeFile(join(folder, 'all', 'forms', 'a.form'), '{"id": "contact", "components": []}');
    const { stdout, stderr } = await scene.grevy('deploy', join(folder, 'all'));
    expect(stderr).toBe('');
    expect(stdout).toMatch(/^process order, version \d+, key \d+\nform contact, version 1, key \d+\n$/);
  });

  it('names what a model for a newer engine has that means nothing here, in the log of the server as well', async () => {
    const model = (await readFile(ORDER_FILE, 'utf8')).replace(
      '<bpmn:extensionElements>',
      '<bpmn:extensionElements><zeebe:userTask />',
    );
    const file = join(folder, 'newer.bpmn');
    await writeFile(file, model);
    const { stderr } = await scene.grevy('deploy', file);
    expect(stderr).toMatch(
      /^note: .*newer\.bpmn, line \d+, element '.+': zeebe:userTask has no effect here: .+\n$/,
    );
    const json = await scene.grevy('deploy', file, '--json');
    expect(JSON.parse(json.stdout)).toMatchObject({ warnings: [{ resourceName: file }] });
    expect((await scene.grevy('deploy', 'resource', file)).stderr).toBe(stderr);
    const resources = [{ name: 'of a client.bpmn', content: Buffer.from(model) }];
    await scene.client.deployResource({ resources });
    await expect
      .poll(() => scene.server.output())
      .toContain('Deployed with a warning: "of a client.bpmn, line');
  });

  it('shows all warnings of a deployment, also those that do not fit into the response', async () => {
    const unknown = Array.from({ length: 100 }, (_, index) => `<zeebe:unknown${index} />`).join('');
    const file = join(folder, 'many.bpmn');
    await writeFile(
      file,
      (await readFile(ORDER_FILE, 'utf8')).replace('<bpmn:extensionElements>', `$&${unknown}`),
    );
    expect((await scene.grevy('deploy', file)).stderr.match(/^note: .*zeebe:unknown\d+/gm)).toHaveLength(100);
  });

  it('says so when a folder has none', async () => {
    await mkdir(join(folder, 'none'));
    const { stderr, exitCode } = await scene.grevy('deploy', join(folder, 'none'));
    expect(stderr).toBe(`grevy: ${join(folder, 'none')} has no files .bpmn, .dmn, .form or .rpa\n`);
    expect(exitCode).toBe(1);
  });

  it('says which DMN file cannot be read, and where', async () => {
    const file = join(folder, 'discount.dmn');
    await writeFile(file, '<definitions/>');
    const { stderr } = await scene.grevy('deploy', file);
    expect(stderr).toContain(`'${file}': line 1: namespace "" is none of DMN 1.1 to 1.5`);
    expect(stderr).not.toContain('Exception');
  });
});

describe('a result that does not come', () => {
  it('leaves the key of the instance that goes on, and why it waits', async () => {
    const { stderr, exitCode } = await scene.grevy(
      'create',
      'order',
      '--with-result',
      '--request-timeout',
      '2s',
    );
    const [, key] = /Process instance (\d+) is still running\.\n/.exec(stderr) ?? [];
    expect(stderr).toContain(
      '\nIt waits at work for a worker for jobs of type "work"; no worker is polling for them\n',
    );
    expect(exitCode).toBe(1);
    await scene.client.cancelProcessInstance({ processInstanceKey: String(key) });
  });
});

describe('a worker whose handler fails', () => {
  it('says how it ended, what is left, and which incident comes of it', async () => {
    const key = await scene.create();
    const handler = `${process.execPath} -e process.exit(3)`;
    const worker = [
      'create',
      'worker',
      'work',
      '--handler',
      handler,
      '--concurrency',
      '1',
      '--max-jobs-handle',
      '3',
    ];
    const { stderr } = await scene.grevy(...worker);
    expect(stderr).toContain(`'${handler}' ended with exit code 3 and wrote no error`);
    expect(stderr).toMatch(/Job \d+ has 2 retries left\n/);
    const [, incident] = new RegExp(`incident (\\d+) stops instance ${key} at work\\.`).exec(stderr) ?? [];
    expect((await scene.grevy('incidents', key)).stdout).toContain(`\n${incident} `);
  });
});

it('status shows the cluster', async () => {
  const { stdout } = await scene.run(['status']);
  expect(stdout).toBe(`Cluster size: 1
Partitions count: 1
Replication factor: 1
Gateway version: 8.3.13
Brokers:
  Broker 0 - ${scene.address}
    Version: 8.3.13
    Partition 1 : Leader, Healthy
Grevy ${GREVY_VERSION} at ${scene.address}, which clients see as Camunda 8.3.13
`);
  expect((await scene.run(['status', '--json'])).stdout).not.toContain('grevyVersion');
});
