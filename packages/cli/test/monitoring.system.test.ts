// The commands that show what happens, against a started server.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Scene } from './scene.js';

let scene: Scene;
let failed: string;
let waiting: string;
beforeAll(async () => {
  scene = await Scene.start();
  failed = await scene.fail('card 17 refused\u001b[2J', { country: 'DE' });
  waiting = await scene.create({ country: 'FR', note: 'a\u009bb' });
  await scene.seen(waiting);
});
afterAll(() => scene.stop());

const rows = (table: string): readonly (readonly string[])[] =>
  table
    .trimEnd()
    .split('\n')
    .map((line) => line.split(/ {2,}/));

describe('the command line shows', () => {
  it('processes, with the instances that run', async () => {
    const { stdout } = await scene.grevy('processes');
    expect(rows(stdout)).toEqual([
      ['PROCESS', 'VERSION', 'RUNNING', 'WITH INCIDENT', 'KEY'],
      ['order', '1', '2', '1', expect.stringMatching(/^\d+$/)],
    ]);
    expect((await scene.grevy('processes', 'order')).stdout).toBe(stdout);
  });

  it.each([
    [['state:incident'], () => [failed]],
    [['state:active,incident'], () => [waiting, failed]],
    [['var.country=FR'], () => [waiting]],
    [['process:ord* error:card started:>2020-01-01'], () => [failed]],
    [['state:completed'], () => []],
  ])('the instances that %j finds', async (words, keys) => {
    const { stdout } = await scene.grevy('instances', ...words, '--json');
    const { items } = JSON.parse(stdout) as { items: readonly { processInstanceKey: string }[] };
    expect(items.map(({ processInstanceKey }) => processInstanceKey)).toEqual(keys());
  });

  it('incidents, whose text cannot do anything to the terminal', async () => {
    const { stdout } = await scene.grevy('incidents');
    expect(rows(stdout)[1]).toEqual([
      expect.stringMatching(/^\d+$/),
      failed,
      'order',
      'work',
      expect.stringMatching(/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d$/),
      'JOB_NO_RETRIES: card 17 refused\\u001b[2J',
    ]);
  });

  it('jobs that wait, and those of other states when asked', async () => {
    const { stdout } = await scene.grevy('jobs', `instance:${waiting}`);
    expect(rows(stdout)[1]?.slice(1, 7)).toEqual(['work', 'created', '3', '0', waiting, 'work']);
    const completed = await scene.grevy('jobs', 'work', 'state:completed');
    expect(completed).toEqual({ exitCode: 0, stdout: '', stderr: 'No jobs.\n' });
  });

  it('why an instance waits, found by any key in it', async () => {
    const { stdout } = await scene.grevy('instance', waiting);
    expect(stdout).toContain(`Process instance ${waiting} of order, version 1\nState: active\n`);
    expect(stdout).toContain('work      a worker for jobs of type "work"; polled by "till"');
    expect(stdout).toContain('note      "a\\u009bb"');
    const incident = /^(\d+)/m.exec((await scene.grevy('incidents')).stdout)?.[1] ?? '';
    const withIncident = await scene.grevy('instance', incident);
    expect(withIncident.stdout).toContain(`work      incident ${incident}: JOB_NO_RETRIES: card 17 refused`);
    expect(withIncident.stdout).toContain(`When the cause is fixed: grevy retry ${failed}\n`);
  });

  it('an instance until it ends', async () => {
    const key = await scene.create();
    const watching = scene.grevy('instance', key, '--watch', '--json');
    await scene.client.completeJob({ jobKey: await scene.jobOf(key) });
    const views = (await watching).stdout.trimEnd().split('\n');
    expect(JSON.parse(views.at(-1) ?? '')).toMatchObject({ instance: { state: 'COMPLETED' }, waitsFor: [] });
  });

  it.each([
    [['instances', 'sate:active'], 2, /Unknown search term "sate:active"; there are: .*state: /],
    [['instances', 'state:gone'], 2, /There is no state "gone"; there are: active/],
    [['instances', 'started:tomorrow'], 2, /started: needs a day such as 2026-12-24/],
    [['jobs', 'retries:few'], 2, /retries: needs a number/],
    [['incidents', '--limit', '0'], 2, /--limit needs a number from 1 to 10000/],
    [['instance', '2251799813685248'], 1, /\(NOT_FOUND\)\n$/],
    [['incidents', '--rest-address', 'http://['], 2, /--rest-address needs an address/],
  ])('what is wrong with %j', async (args, code, message) => {
    const { exitCode, stderr, stdout } = await scene.grevy(...args);
    expect(stderr).toMatch(message);
    expect({ exitCode, stdout }).toEqual({ exitCode: code, stdout: '' });
  });

  it('that another port is no API of Grevy', async () => {
    const { stderr } = await scene.grevy('processes', '--rest-address', scene.server.managementAddress);
    expect(stderr).toMatch(/is not a Grevy server\.\nStart a server .* --rest-address/);
  });
});
