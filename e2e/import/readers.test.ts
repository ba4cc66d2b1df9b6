// `grevy import read` with real dumps of Zeebe, and with the searches of a server that a proxy makes look like Camunda 8.8.
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { openBundle, readWhole } from '@grevy/import';
import { keyToText } from '@grevy/protocol';
import { CLIENT_ID, CLIENT_SECRET, OidcIssuer } from '@grevy/test-support/mocks/oidc-issuer';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-in-process';
import { HAS_RECORDED_ZEEBE, recordedFile } from '@grevy/test-support/repository/recorded-zeebe';
import { deployed } from '@grevy/test-support/rest/rest-calls';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { call, search } from './moves.js';

const EVENTUALLY = { timeout: 20_000, interval: 50 };
const directory = mkdtempSync(join(tmpdir(), 'grevy-readers-'));
let fileCount = 0;
afterAll(() => rmSync(directory, { recursive: true }));

const newPath = () => join(directory, String(fileCount++));

function fileWith(content: string): string {
  const path = newPath();
  writeFileSync(path, content);
  return path;
}

async function succeeded(args: readonly string[], env = {}): Promise<string> {
  const { exitCode, stdout, stderr } = await run('grevy', ['import', ...args], { env });
  expect(exitCode, `grevy import ${args.join(' ')}\n${stdout}${stderr}`).toBe(0);
  return stdout;
}

async function importInto(target, bundle: string, ...options: string[]): Promise<void> {
  for (const step of [['apply', bundle, ...options], ['verify', bundle, ...options], ['release']])
    await succeeded([...step, '--restAddress', target.restAddress]);
}

async function newTarget(partitionCount: number, timestamp: number) {
  const target = await startEmbeddedApi({ partitionCount, isClockAdjustable: true });
  onTestFinished(() => target.stop());
  await call(target, 'PUT', '/clock', { timestamp });
  return target;
}

const activated = async (server, type: string) =>
  (
    await call(server, 'POST', '/jobs/activation', {
      type,
      timeout: 1e9,
      maxJobsToActivate: 9,
      requestTimeout: 10_000,
    })
  ).jobs;
const stateOf = async (server, processInstanceKey: string) =>
  (await search(server, 'process-instances', { processInstanceKey }))[0]?.state;

describe.skipIf(!HAS_RECORDED_ZEEBE)('a real dump', () => {
  const positionsAt = (processedPosition: number) =>
    fileWith(JSON.stringify({ 1: { role: 'LEADER', streamProcessorPhase: 'PAUSED', processedPosition } }));

  test.each([
    ['8.3', 61],
    ['8.5', 61],
    ['8.7', 62],
    ['8.8', 152],
  ])(
    'given that of Zeebe %s is imported, then its job, its incident and its message go on under their keys',
    async (version, position) => {
      const out = newPath();
      await succeeded([
        'read',
        recordedFile(version, 'state'),
        '--positions',
        positionsAt(position),
        '--out',
        out,
      ]);
      const bundle = await openBundle(out);
      const [{ rootKey, entries }] = await readWhole(bundle, 'hierarchies');
      const keyOf = (type: string) => keyToText(entries.find((entry) => entry.type === type).value.key);
      const message = (await readWhole(bundle, 'messages')).at(-1).value;
      const target = await newTarget(1, message.createdMs + 5000);

      await importInto(target, out);

      await call(target, 'POST', `/jobs/${keyOf('JOB')}/completion`, {});
      await call(target, 'PUT', `/element-instances/${keyToText(rootKey)}/variables`, {
        variables: { foo: 3 },
      });
      await call(target, 'POST', `/incidents/${keyOf('INCIDENT')}/resolution`, {});
      const repaired = () => search(target, 'jobs', { elementId: 'incidentTask' });
      await expect.poll(repaired, EVENTUALLY).toHaveLength(1);
      const [job] = await activated(target, (await repaired())[0].type);
      expect(job.variables).toEqual({ bar: 3, foo: 3, var1: '1', var2: '12', var3: '123' });
      await call(target, 'POST', `/jobs/${job.jobKey}/completion`, {});
      await expect.poll(() => stateOf(target, keyToText(rootKey)), EVENTUALLY).toBe('COMPLETED');

      await deployed(
        target,
        modelToXml(
          `process waiter\n s: startEvent\n w: receiveTask message=msg12 correlationKey="=123"\n f: s -> w`,
        ),
      );
      const start = async () =>
        (await call(target, 'POST', '/process-instances', { processDefinitionId: 'waiter' }))
          .processInstanceKey;
      const [first, second] = [await start(), await start()];
      await expect
        .poll(() => search(target, 'message-subscriptions', { processInstanceKey: second }), EVENTUALLY)
        .toHaveLength(1);
      expect([await stateOf(target, first), await stateOf(target, second)]).toEqual(['COMPLETED', 'ACTIVE']);
      expect(await search(target, 'correlated-message-subscriptions')).toMatchObject([
        { messageKey: keyToText(message.key) },
      ]);
    },
  );

  test.each([
    ['no positions', () => [], 2, '--positions'],
    ['a later position', () => ['--positions', positionsAt(160)], 1, 'has processed up to 160'],
    [
      'an option of another reader',
      () => ['--rehearsal', '--progress', newPath()],
      2,
      '--progress applies to exported records',
    ],
  ])('given %s, then no bundle is written', async (_, options, expectedCode, message) => {
    const out = newPath();

    const { exitCode, stderr } = await run('grevy', [
      'import',
      'read',
      recordedFile('8.8', 'state'),
      '--out',
      out,
      ...options(),
    ]);

    expect([exitCode, stderr, existsSync(out)]).toEqual([
      expectedCode,
      expect.stringContaining(message),
      false,
    ]);
  });
});

describe('the searches of Camunda 8.8', () => {
  const START_MS = Date.UTC(2030, 0, 1);
  const MINUTE_MS = 60_000;
  const LONG = 'ü'.repeat(20_000);
  const MODELS = [
    `process order
      start: startEvent
      fork: parallelGateway
      pack: serviceTask type=pack loop.inputCollection="=[1,2,3]" loop.inputElement=item
      sign: userTask assignee=ann
      remind: boundaryEvent attachedTo=sign cancelActivity=false timeCycle=R3/PT10M
      free: task
      join: parallelGateway
      f1: start -> fork
      f2: fork -> pack
      f3: fork -> sign
      f4: fork -> free
      f5: pack -> join
      f6: sign -> join
      f7: free -> join`,
    `process pause
      start: startEvent
      wait: intermediateCatchEvent timeDuration="=delay"
      f1: start -> wait`,
    `process loop
      start: startEvent
      again: exclusiveGateway
      fork: parallelGateway
      work: serviceTask type=work
      check: serviceTask type=check
      join: parallelGateway
      f1: start -> again
      f2: again -> fork
      f3: fork -> work
      f4: fork -> check
      f5: work -> join
      f6: check -> join
      f7: join -> again`,
    `process offer
      start: startEvent
      either: eventBasedGateway
      yes: intermediateCatchEvent onMessage=yes correlationKey="=id"
      no: intermediateCatchEvent onMessage=no correlationKey="=id + 1"
      file: userTask native=true formId=filing
      f1: start -> either
      f2: either -> yes
      f3: either -> no
      f4: yes -> file
      f5: no -> file`,
  ];
  let source, proxy, onVariablesSearch, url: string, signJobKey: string;
  const keys: Record<string, string> = {};
  const requests: { line: string; authorization: string | undefined }[] = [];

  /** It has no wait states, returns short pages, is sometimes busy, has Tasklist beside it, and has two reported faults. */
  async function respond(method: string, path: string, body: string): Promise<readonly [number, string]> {
    if (path === '/v1/tasks/search')
      return [
        200,
        JSON.stringify(
          body.includes('searchAfter') ? [] : [{ id: signJobKey, assignee: 'bob', sortValues: ['1'] }],
        ),
      ];
    if (path === '/v2/variables/search') await onVariablesSearch?.();
    if (path.includes('wait-states')) return [404, '{}'];
    if (path === '/v2/jobs/search' && requests.filter(({ line }) => line.endsWith(path)).length === 1)
      return [503, '{}'];
    const init =
      method === 'GET'
        ? {}
        : {
            method,
            body: body.replace('"limit":1000', '"limit":4'),
            headers: { 'content-type': 'application/json' },
          };
    const response = await fetch(`http://${source.restAddress}${path}`, init);
    if (method === 'GET' || !response.ok) return [response.status, await response.text()];
    const { items, page } = await response.json();
    // camunda/camunda#48857
    if (path.includes('authorizations')) delete page.endCursor;
    // camunda/camunda#39944
    const shown = path.includes('message-subscriptions')
      ? items.filter(({ elementId }) => elementId !== 'no')
      : items;
    page.totalItems -= items.length - shown.length;
    return [200, JSON.stringify({ items: shown, page })];
  }

  beforeAll(async () => {
    source = await startEmbeddedApi({ isClockAdjustable: true });
    await call(source, 'PUT', '/clock', { timestamp: START_MS });
    for (const model of MODELS) expect((await deployed(source, modelToXml(model))).status).toBe(200);
    for (const id of ['order', 'pause', 'loop', 'offer']) {
      const create = () =>
        call(source, 'POST', '/process-instances', {
          processDefinitionId: id,
          variables: { delay: 'PT1H', note: LONG, id: 7 },
        });
      keys[id] = (await vi.waitFor(create, EVENTUALLY)).processInstanceKey;
    }
    for (const type of ['pack', 'work', 'check', 'check'])
      await call(source, 'POST', `/jobs/${(await activated(source, type))[0].jobKey}/completion`, {});
    await call(source, 'PUT', '/clock', { timestamp: START_MS + 11 * MINUTE_MS });
    await vi.waitFor(
      async () =>
        expect(
          await search(source, 'element-instances', { elementId: 'remind', state: 'COMPLETED' }),
        ).toHaveLength(1),
      EVENTUALLY,
    );
    await vi.waitFor(
      async () =>
        expect(
          await search(source, 'element-instances', { elementId: 'check', state: 'COMPLETED' }),
        ).toHaveLength(2),
      EVENTUALLY,
    );
    [{ jobKey: signJobKey }] = await search(source, 'jobs', { elementId: 'sign' });
    proxy = createServer((request, response) => {
      requests.push({
        line: `${request.method} ${request.url}`,
        authorization: request.headers.authorization,
      });
      void text(request).then(async (body) => {
        const [status, content] = await respond(request.method, request.url, body);
        response.writeHead(status, { 'content-type': 'application/json' }).end(content);
      });
    }).listen(0, '127.0.0.1');
    await once(proxy, 'listening');
    url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  });

  afterAll(async () => {
    proxy?.close().closeAllConnections();
    await source?.stop();
  });

  async function findingsOf(out: string) {
    const hierarchies = await readWhole(await openBundle(out), 'hierarchies');
    return Object.fromEntries(hierarchies.map(({ bpmnProcessId, findings }) => [bpmnProcessId, findings]));
  }

  test('given a password, then only searches are sent, and what they do not show is named', async () => {
    const out = newPath();
    const env = {
      GREVY_SOURCE_PASSWORD: 'secret',
      ZEEBE_CLIENT_ID: 'of-the-target',
      ZEEBE_CLIENT_SECRET: 'of-the-target',
    };

    const printed = await succeeded(['read', `${url}/v2`, '--source-user', 'demo', '--out', out], env);

    expect(requests.filter(({ line }) => !/^GET |^POST .*\/search$/.test(line))).toEqual([]);
    expect(new Set(requests.map(({ authorization }) => authorization))).toEqual(
      new Set([`Basic ${btoa('demo:secret')}`]),
    );
    expect(printed).toContain('not-in-searches: Searches do not show buffered messages');
    expect(await findingsOf(out)).toMatchObject({
      order: [{ kind: 'derived-timer', reason: expect.stringContaining('2030-01-01T00:20:00.000Z') }],
      pause: [{ kind: 'unknown-due-date', verdict: 'rejected' }],
      loop: [{ kind: 'unsearchable-state', reason: expect.stringContaining("'join'") }],
      offer: [{ kind: 'derived-subscription', reason: expect.stringContaining("key '8'") }],
    });
    const identity = await readWhole(await openBundle(out), 'identity');
    expect(identity.filter(({ type }) => type === 'AUTHORIZATION')).toHaveLength(
      (await call(source, 'POST', '/authorizations/search', {})).page.totalItems,
    );
    expect((await run('grevy', ['import', 'check', out])).stdout).toContain(
      "The bundle lacks the form 'filing' for 'file' of 'offer'.",
    );
  });

  test('given an OAuth client, Tasklist and a due date, then the instances go on in another server', async () => {
    const issuer = await OidcIssuer.start();
    onTestFinished(() => issuer.stop());
    const [{ elementInstanceKey }] = await search(source, 'element-instances', { elementId: 'wait' });
    const dueDates = fileWith(
      `\uFEFF# From the old monitor\r\n${elementInstanceKey};wait;2030-01-01T02:00:00+01:00\r\n`,
    );
    const oauth = [
      '--source-client-id',
      CLIENT_ID,
      '--source-token-url',
      `${issuer.url}/token`,
      '--source-scope',
      'zeebe',
    ];
    const audiences = ['--source-audience', 'zeebe-api', '--tasklist-audience', 'tasklist-api'];
    const out = newPath();
    requests.length = 0;
    writeFileSync(join(directory, 'filing.form'), '{"id":"filing","type":"default","components":[]}');

    await succeeded(
      [
        'read',
        `${url}/v2/`,
        ...oauth,
        ...audiences,
        '--models',
        directory,
        '--tasklist',
        url,
        '--due-dates',
        dueDates,
        '--out',
        out,
      ],
      { GREVY_SOURCE_CLIENT_SECRET: CLIENT_SECRET },
    );

    const audienceOf = (token: string) =>
      JSON.parse(Buffer.from(token.split('.')[1], 'base64url').toString()).aud;
    expect(
      new Set(
        requests.map(({ line, authorization }) => `${line.split('/')[1]} ${audienceOf(authorization)}`),
      ),
    ).toEqual(new Set(['v1 tasklist-api', 'v2 zeebe-api']));
    const target = await newTarget(2, START_MS + 12 * MINUTE_MS);
    await importInto(
      target,
      out,
      '--accept',
      'not-in-searches,derived-timer,derived-subscription',
      '--skip',
      fileWith(keys.loop),
    );

    await expect
      .poll(() => search(target, 'user-tasks'), EVENTUALLY)
      .toMatchObject([{ userTaskKey: signJobKey, assignee: 'bob' }]);
    const [note] = await search(target, 'variables', { processInstanceKey: keys.order, name: 'note' });
    expect((await call(target, 'GET', `/variables/${note.variableKey}`)).value).toBe(`"${LONG}"`);
    await call(target, 'PUT', '/clock', { timestamp: START_MS + 60 * MINUTE_MS });
    await expect.poll(() => stateOf(target, keys.pause), EVENTUALLY).toBe('COMPLETED');
    for (const { jobKey } of await search(source, 'jobs', {
      processInstanceKey: keys.order,
      state: 'CREATED',
    }))
      await call(target, 'POST', `/jobs/${jobKey}/completion`, {});
    await expect.poll(() => stateOf(target, keys.order), EVENTUALLY).toBe('COMPLETED');
    expect(await search(target, 'element-instances', { elementId: 'join' })).toHaveLength(1);
    await call(target, 'POST', '/messages/publication', { name: 'no', correlationKey: '8' });
    await expect
      .poll(() => search(target, 'user-tasks', { elementId: 'file' }), EVENTUALLY)
      .toMatchObject([{ formKey: expect.any(String) }]);
  });

  test('given an instance that moves on during the reading, then it is not exact', async () => {
    const out = newPath();
    onVariablesSearch = async () => {
      onVariablesSearch = undefined;
      await call(source, 'POST', '/messages/publication', { name: 'yes', correlationKey: '7' });
      await expect
        .poll(() => search(source, 'element-instances', { elementId: 'file' }), EVENTUALLY)
        .toHaveLength(1);
    };

    expect(await succeeded(['read', `${url}/v2`, '--out', out])).toContain(
      `during the reading: ${keys.offer}.`,
    );
    expect((await openBundle(out)).source.evidence.unverifiedKeys.map(keyToText)).toEqual([keys.offer]);
  });

  test('given a line of due dates without an offset, then the file and the line are named', async () => {
    const dueDates = fileWith('2251799813685260,wait,2030-01-01T02:00');

    const { exitCode, stderr } = await run('grevy', [
      'import',
      'read',
      `${url}/v2`,
      '--due-dates',
      dueDates,
      '--out',
      newPath(),
    ]);

    expect([exitCode, stderr]).toEqual([1, expect.stringContaining(`Line 1 of ${dueDates}`)]);
  });
});
