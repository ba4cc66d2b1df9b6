// The commands that change everything a search finds, against a started server.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { Scene } from './scene.js';

let scene: Scene;
beforeAll(async () => {
  scene = await Scene.start();
});
afterAll(() => scene.stop());

async function stateOf(key: string): Promise<unknown> {
  const { stdout } = await scene.grevy('instances', key, '--json');
  const { items } = JSON.parse(stdout) as { items: readonly { state: string; hasIncident: boolean }[] };
  return items[0];
}

describe('grevy retry', () => {
  it('fixes a variable, and gives the failed job of an instance another try', async () => {
    const key = await scene.fail('no iban');
    await scene.seen(key);
    const retried = await scene.grevy(
      'retry',
      key,
      '--variables',
      '{"iban":12345678901234567890}',
      '--retries',
      '2',
    );
    expect(retried).toEqual({
      exitCode: 0,
      stdout: 'Resolved 1 incident.\nCreated iban in order.\n',
      stderr: '',
    });
    const { stdout } = await scene.grevy('jobs', `instance:${key}`, '--json');
    expect(JSON.parse(stdout)).toMatchObject({ items: [{ state: 'CREATED', retries: 2 }] });
    expect((await scene.grevy('instance', key)).stdout).toContain('iban      12345678901234567890');
    await scene.client.cancelProcessInstance({ processInstanceKey: key });
  });
});

describe('grevy suspend and grevy resume', () => {
  it('suspend one instance, and resume those that a search finds', async () => {
    const key = await scene.create();

    expect((await scene.grevy('suspend', key)).stdout).toBe(`Suspended process instance ${key}\n`);
    expect((await scene.grevy('instance', key)).stdout).toContain(`To let it go on: grevy resume ${key}`);
    expect((await scene.grevy('resume', 'state:suspended', '--yes')).stdout).toContain(
      'Resumed 1 process instance',
    );

    expect(await stateOf(key)).toMatchObject({ state: 'ACTIVE' });
    await scene.client.cancelProcessInstance({ processInstanceKey: key });
  });
});

describe('grevy resolve', () => {
  it('resolves the incidents that a search finds, and no others', async () => {
    const [fixed, other] = [await scene.fail('card service 503'), await scene.fail('no such customer')];
    await scene.seen(other);
    const asked = await scene.grevy('resolve', 'error:card service');
    expect(asked.exitCode).toBe(2);
    expect(asked.stderr).toBe('grevy: Resolve 1 incident? Confirm with --yes, or preview with --dry-run\n');
    const dry = await scene.grevy('resolve', 'error:card service', '--dry-run');
    expect(dry.stdout).toMatch(/card service 503\nThis would resolve 1 incident\.\n$/);
    expect(await stateOf(fixed)).toMatchObject({ hasIncident: true });
    const { stdout } = await scene.grevy('resolve', 'error:card service', '--yes', '--json');
    expect(JSON.parse(stdout)).toEqual({ selected: 1, changed: 1, failed: [] });
    expect(await stateOf(fixed)).toMatchObject({ hasIncident: false });
    expect(await stateOf(other)).toMatchObject({ hasIncident: true });
  });

  it('still has the command of zbctl', async () => {
    const { stderr } = await scene.grevy('resolve', 'incident', '2251799813685248');
    expect(stderr).toContain('Expected to resolve incident with key');
  });
});

describe('grevy cancel', () => {
  it('cancels the running instances that a search finds', async () => {
    const [german, french] = [await scene.create({ country: 'DE' }), await scene.create({ country: 'FR' })];
    await scene.seen(french);
    const { stdout } = await scene.grevy('cancel', 'process:order var.country=DE', '--yes');
    expect(stdout).toBe('Cancelled 1 process instance.\n');
    expect([await stateOf(german), await stateOf(french)]).toMatchObject([
      { state: 'TERMINATED' },
      { state: 'ACTIVE' },
    ]);
  });

  it('takes an empty variable of a shell for a mistake, not for everything', async () => {
    const { exitCode, stderr } = await scene.grevy('cancel', '', '--yes');
    expect(stderr).toBe('grevy: Name a key or what to search for; process:* stands for all\n');
    expect(exitCode).toBe(2);
  });
});

describe('grevy move', () => {
  it('fails when no token has moved', async () => {
    const key = await scene.fail('stuck');

    expect(await scene.grevy('move', key, 'start', 'end')).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('Nothing has moved: no token is at start.') as string,
    });
    await scene.client.cancelProcessInstance({ processInstanceKey: key });
  });

  it('ends an element of an instance, and starts another in its place', async () => {
    const key = await scene.fail('stuck');
    await scene.seen(key);
    const { stdout: before } = await scene.grevy('jobs', `instance:${key}`, '--json');
    const [job] = (JSON.parse(before) as { items: readonly { elementId: string; jobKey: string }[] }).items;
    const element = job?.elementId ?? '';
    expect(await scene.grevy('move', key, element, element)).toEqual({
      exitCode: 0,
      stdout: `Moved from ${element} to ${element}\n`,
      stderr: '',
    });
    const { stdout: after } = await scene.grevy('jobs', `instance:${key}`, '--json');
    const open = (JSON.parse(after) as { items: readonly { jobKey: string; state: string }[] }).items;
    expect(open.filter(({ state }) => state === 'CREATED')).toHaveLength(1);
    expect(open.find(({ state }) => state === 'CREATED')?.jobKey).not.toBe(job?.jobKey);
    await scene.client.cancelProcessInstance({ processInstanceKey: key });
  });
});

describe('grevy business-id', () => {
  it('assigns an id once', async () => {
    const key = await scene.create();
    expect(await scene.grevy('business-id', key, 'A-1')).toEqual({
      exitCode: 0,
      stdout: `Process instance ${key} has the business id A-1\n`,
      stderr: '',
    });
    expect((await scene.grevy('instances', 'businessId:A-1')).stdout).toContain(key);
    const completion = ['complete', 'job', await scene.jobOf(key), '--business-id', 'A-2'];
    expect(await scene.grevy(...completion)).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('it has another one already') as string,
    });
    await scene.client.cancelProcessInstance({ processInstanceKey: key });
  });
});

describe('grevy export and grevy import', () => {
  it('take the instances of a server through a bundle, and say at each step what comes next', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'grevy-bundle-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const key = await scene.create();
    async function step(line: string, text: string | RegExp) {
      const args = line.split(' ').map((word) => (word === 'BUNDLE' ? join(folder, 'bundle') : word));
      expect(await scene.run(args)).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(text) });
    }

    await step('export --out BUNDLE --yes', 'stays on hold');
    await step('export --lift-hold', 'The hold is lifted');
    await step('import check BUNDLE', 'All instances are exact. To check the server');
    expect(await scene.grevy('import', 'apply', join(folder, 'bundle'))).toMatchObject({
      exitCode: 1,
      stdout: expect.stringContaining('The server is unchanged'),
    });
    await scene.server.purge();
    await step('import apply BUNDLE', /messages.\nThe server is on hold. Next: .*bundle\n$/);
    await step('import status', /Next: grevy import verify.*\nBundle: /);
    await step('import verify BUNDLE', 'has what the bundle has');
    await step('import release --yes --json', /"isComplete": ?true/);
    expect(await stateOf(key)).toMatchObject({ state: 'ACTIVE' });
  });
});
