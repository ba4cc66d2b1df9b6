// One untidy source with three partitions. Its records are repeated as a shadow run, and imported as history.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CHROMIUM, MonitorBrowser, NARROW, widerThanScreen } from '@grevy/test-support/browser/browser';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-in-process';
import { grevyArgumentsWith } from '@grevy/test-support/repository/pages';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { fillWithUntidyData } from '@grevy/test-support/untidy-data/fill.mjs';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';

vi.setConfig({ testTimeout: 240_000, hookTimeout: 240_000 });

const EVENTUALLY = { timeout: 60_000, interval: 250 };
const SETTINGS = { ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3', GREVY_EXPORTING_RECORDFORMAT: '8.9' };
const KINDS = [
  'process-instances',
  'element-instances',
  'variables',
  'incidents',
  'user-tasks',
  'decision-instances',
];

const RETIRED = modelToXml(`process retired
  start: startEvent
  loop: exclusiveGateway
  review: userTask assignee=ann
  again: exclusiveGateway default=done
  end: endEvent
  f1: start -> loop
  f2: loop -> review
  f3: review -> again
  back: again -> loop if "=isRejected"
  done: again -> end`);

const folder = mkdtempSync(join(tmpdir(), 'grevy-past-'));
const records = join(folder, 'records.jsonl');
const servers: RunningServer[] = [];
let source: RunningServer;
let retiredKey: string;

async function started(args: readonly string[], env = {}): Promise<RunningServer> {
  servers.push(await startServer(args, { ...SETTINGS, ...env }));
  return servers.at(-1);
}

async function call(server: RunningServer, method: string, path: string, body?: object) {
  const reply = await send(server, method, path, { body });
  expect(reply.status, `${path}: ${JSON.stringify(reply.body)}`).toBeLessThan(300);
  return reply.body;
}

const search = async (server: RunningServer, kind: string, filter = {}) =>
  (await call(server, 'POST', `/${kind}/search`, { filter, page: { limit: 10_000 } })).items;

const grevy = (server: RunningServer, ...args: string[]) =>
  run('grevy', [...args, '--restAddress', server.restAddress]);

async function succeeded(server: RunningServer, ...args: string[]): Promise<string> {
  const { exitCode, stdout, stderr } = await grevy(server, ...args);
  expect(exitCode, stdout + stderr).toBe(0);
  return stdout;
}

/** Every row of the searches as text, in one order. */
async function rowsOf(server: RunningServer, kind: string, filter = {}): Promise<string[]> {
  return (await search(server, kind, filter)).map((row) => JSON.stringify(row)).sort();
}

beforeAll(async () => {
  source = await started(['--data', join(folder, 'source'), '--records', records]);
  await fillWithUntidyData(`http://${source.restAddress}`, { miwg: false });
  const { deployments } = await (await deployed(source, RETIRED, 'retired.bpmn')).json();
  ({ processInstanceKey: retiredKey } = await call(source, 'POST', '/process-instances', {
    processDefinitionId: 'retired',
  }));
  for (const isRejected of [true, false]) {
    const request = {
      type: 'io.camunda.zeebe:userTask',
      timeout: 60_000,
      maxJobsToActivate: 100,
      requestTimeout: -1,
    };
    const { jobs } = await call(source, 'POST', '/jobs/activation', request);
    const { jobKey } = jobs.find(({ processInstanceKey }) => processInstanceKey === retiredKey);
    await call(source, 'POST', `/jobs/${jobKey}/completion`, {
      variables: { isRejected, password: 'hunter2', essay: 'ä'.repeat(20_000) },
    });
  }
  await call(
    source,
    'POST',
    `/resources/${deployments[0].processDefinition.processDefinitionKey}/deletion`,
    {},
  );
  const { incidentKey, jobKey } = await vi.waitUntil(
    async () => (await search(source, 'incidents', { errorType: 'JOB_NO_RETRIES' }))[0],
    EVENTUALLY,
  );
  await call(source, 'PATCH', `/jobs/${jobKey}`, { changeset: { retries: 1 } });
  await call(source, 'POST', `/incidents/${incidentKey}/resolution`, {});
  // From here on the source is on hold, so its records and its searches stay as they are.
  await succeeded(source, 'export', '--out', join(folder, 'bundle'));
  await vi.waitUntil(() => readFileSync(records, 'utf8').includes('"intent":"RESOLVED"'), EVENTUALLY);
});

afterAll(async () => {
  await Promise.all(servers.map((server) => server.stop()));
  rmSync(folder, { recursive: true });
});

describe('the shadow run', () => {
  const page = join(folder, 'report', 'shadow.html');

  test('replays the last thirty days with the command of the guide', async () => {
    const models = join(folder, 'models');
    mkdirSync(models);
    writeFileSync(join(models, 'retired.bpmn'), RETIRED);
    const [args] = grevyArgumentsWith('docs/guides/shadow-run.md', '--since', { models });
    const withFile = args.map((word) => word.replace(/^https?:.*/, records));

    expect(await run('grevy', [...withFile, '--report', page])).toMatchObject({
      exitCode: 0,
      stdout: expect.stringMatching(/\b([1-9]\d*) of \1 complete instances take the same path/),
    });
  });

  test('finds every instance alike, with and without commands', async () => {
    const roots = (await search(source, 'process-instances')).filter(
      ({ parentProcessInstanceKey }) => parentProcessInstanceKey === null,
    );
    const events = join(folder, 'events.jsonl');
    writeFileSync(events, readFileSync(records, 'utf8').replace(/^.*"recordType":"COMMAND.*\n/gm, ''));
    for (const file of [records, events]) {
      const { stdout, exitCode } = await run('grevy', ['replay', '--all', file, '--report', page]);
      expect(stdout).toContain(`${roots.length} of ${roots.length} complete instances take the same path`);
      expect(exitCode).toBe(0);
    }
  });

  test.skipIf(CHROMIUM === undefined)(
    'shows a changed record at its element, on a page for its owner',
    async () => {
      const changed = join(folder, 'changed.jsonl');
      const text = readFileSync(records, 'utf8');
      writeFileSync(
        changed,
        text
          .replaceAll('"isRejected":true', '"isRejected":false')
          .replace('"name":"isRejected","value":"true"', '"name":"isRejected","value":"false"')
          .replace(/("name":"item","value":")/, '$1[')
          .replace(/("name":"item","value":"\[.*?\})"/, '$1,\\"<img src=x>\\"]"'),
      );

      const { stdout, exitCode } = await run('grevy', ['replay', '--all', changed, '--report', page]);
      expect(stdout).toContain(
        "1 different at 'again': Grevy takes the sequence flow 'done' where the source takes the sequence flow 'back'",
      );
      expect(exitCode).toBe(1);
      expect(statSync(page).mode & 0o777).toBe(0o600);

      const browser = await MonitorBrowser.start('', undefined, 'file://');
      onTestFinished(() => browser.close());
      const shown = await browser.openAddress(page);
      const marked = (mark: string) =>
        shown
          .locator(`article:has(h2:text-is("retired")) .djs-element.${mark}`)
          .first()
          .getAttribute('data-element-id');
      expect([await marked('differs'), await marked('recorded'), await marked('replayed')]).toEqual([
        'again',
        'back',
        'done',
      ]);
      expect(await shown.locator('dd', { hasText: '<img src=x>' }).count()).toBe(1);
      if (process.env['GREVY_SCREENSHOTS'])
        await shown.screenshot({
          path: join(process.env['GREVY_SCREENSHOTS'], 'shadow-run.png'),
          fullPage: true,
        });
      await shown.setViewportSize(NARROW);
      expect(await widerThanScreen(shown)).toEqual([]);
      expect(browser.takeProblems()).toEqual([]);
    },
  );
});

describe('the import of history', () => {
  const sameAsSource = async (target: RunningServer, kinds = KINDS, filter = {}) => {
    for (const kind of kinds)
      await expect
        .poll(() => rowsOf(target, kind, filter), EVENTUALLY)
        .toEqual(await rowsOf(source, kind, filter));
  };

  test('makes the searches of the target equal to those of the source, however often it runs', async () => {
    const data = ['--data', join(folder, 'target')];
    let target = await started(data);
    await succeeded(target, 'import', 'apply', join(folder, 'bundle'));
    expect((await grevy(target, 'import', 'history', records)).stderr).toContain(
      'after "grevy import release"',
    );
    await succeeded(target, 'import', 'release');

    expect(await succeeded(target, 'import', 'history', records)).toMatch(
      /^Imported \d+ ended instances and the past of \d+ running ones/,
    );
    await succeeded(target, 'import', 'history', records);
    await target.stop();
    target = await started(data);
    await sameAsSource(target);

    for (const { processDefinitionKey: key } of await search(source, 'process-definitions')) {
      for (const [method, path] of [
        ['POST', `/process-definitions/${key}/statistics/element-instances`],
        ['GET', `/process-definitions/${key}`],
      ]) {
        expect(await call(target, method, path), path).toEqual(await call(source, method, path));
      }
    }
    const flowsOf = (server: RunningServer) =>
      call(server, 'GET', `/process-instances/${retiredKey}/sequence-flows`);
    expect(await flowsOf(target)).toEqual(await flowsOf(source));
    const period = 'startTime=2000-01-01T00:00:00Z&endTime=2100-01-01T00:00:00Z';
    expect(await call(target, 'GET', `/system/usage-metrics?${period}`)).toMatchObject({
      processInstances: 0,
      decisionInstances: 0,
      assignees: 0,
    });

    if (CHROMIUM !== undefined) {
      const browser = await MonitorBrowser.start(target.restAddress);
      onTestFinished(() => browser.close());
      const shown = await browser.open(`/processes/${retiredKey}`);
      await shown.locator('.djs-element.m-done[data-element-id="review"]').waitFor();
      if (process.env['GREVY_SCREENSHOTS'])
        await shown.screenshot({ path: join(process.env['GREVY_SCREENSHOTS'], 'imported-instance.png') });
      expect(browser.takeProblems()).toEqual([]);
    }

    await call(target, 'POST', `/process-instances/${retiredKey}/deletion`, {});
    await expect
      .poll(() => search(target, 'variables', { processInstanceKey: retiredKey }), EVENTUALLY)
      .toEqual([]);
  });

  test('reads the searches of another installation, and needs keys above those of the source', async () => {
    const api = `http://${source.restAddress}/v2`;
    const plain = await started(['--data', join(folder, 'plain')]);
    expect((await grevy(plain, 'import', 'history', records)).stderr).toContain('grevy.data.keysAbove');
    await plain.stop();

    const target = await started(['--data', join(folder, 'plain')], { GREVY_DATA_KEYSABOVE: retiredKey });
    await succeeded(target, 'import', 'history', api);
    const ended = (await search(source, 'process-instances')).filter(({ state }) => state !== 'ACTIVE');
    await expect.poll(() => rowsOf(target, 'process-instances'), EVENTUALLY).toHaveLength(ended.length);
    const order = ended.find(
      ({ processDefinitionId, state }) => processDefinitionId === 'order' && state === 'COMPLETED',
    );
    for (const processInstanceKey of [retiredKey, order.processInstanceKey])
      await sameAsSource(target, KINDS, { processInstanceKey });
  });

  test('says beforehand what retention would remove at once', async () => {
    const old = join(folder, 'old.jsonl');
    writeFileSync(
      old,
      readFileSync(records, 'utf8').replace(
        /"timestamp":(\d+)/g,
        (_, ms) => `"timestamp":${Number(ms) - 40 * 86_400_000}`,
      ),
    );
    const target = servers.at(-1);
    const plan = async (...args: string[]) =>
      JSON.parse(await succeeded(target, 'import', 'history', old, '--dry-run', '--json', ...args));
    const all = await plan();
    expect(all.expired).toBe(all.endedInstances);
    expect(all.warnings).toEqual([
      expect.stringContaining(`Retention will remove ${all.expired} of the ended instances`),
    ]);
    expect(await plan('--since', '30d')).toMatchObject({
      endedInstances: 0,
      expired: 0,
      endedEarlier: all.expired,
      warnings: [],
    });
  });
});
