// Walks every route, event stream, download and gRPC call as another tenant and as a viewer, and looks for planted markers.
// A new route or call takes part by itself. If it needs a value that the scene lacks, a test fails and names it.
import { status } from '@grpc/grpc-js';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { Operation } from '../../src/operation.js';
import { OPERATIONS } from '../../src/operations/operations.js';
import { send } from '@grevy/test-support/rest/rest-calls';
import {
  plainRequestFor,
  requestsFor,
  searchableFields,
  type Body,
  type RouteRequest,
} from './route-requests.js';
import { signedIn, startSecuredApi } from './secured-api.js';
import { plant, type Known, type Tenant } from './tenant-scene.js';
import { callAll } from './grpc-calls.js';

const tenant = (marker: string, secret: string, ...more: string[]): Tenant => ({
  tenantId: `${marker}-tenant`,
  marker,
  secret,
  headers: signedIn({ sub: `${marker}-admin`, role: 'admin', tenants: [`${marker}-tenant`, ...more] }),
});
const OWNER = tenant('alpaca', 'NLxQUOKKAx91');
const OTHER = tenant('bison', 'DEyNUMBATy02', '<default>');
const VIEWER = signedIn({ sub: 'reader', role: 'viewer', tenants: [OWNER.tenantId] });
/** The part of the secret that survives when the digits of a message are replaced. */
const SECRET = 'QUOKKA';

/** Reads that tell about the server, or that repeat the request. The owner must find something through all others. */
const WITHOUT_TENANT_DATA = [
  ...['/status', '/topology', '/license', '/system/configuration', '/expression/evaluation', '/openapi.json'],
  ...['/grevy/sign-in', '/grevy/sign-out', '/grevy/events', '/grevy/cluster', '/grevy/backups', '/clock'],
  // The state can be read only during a hold. `import.system.test.ts` shows who may read it.
  ...['/grevy/import', '/grevy/import/hold', '/grevy/import/state', '/grevy/import/history'],
  // The scene has no stored names. `people.test.ts` shows who gets them.
  '/grevy/people/names/search',
  // The scene has no secrets. `e2e/security/secrets.test.ts` shows that each tenant has its own.
  '/secrets/list',
  // The definition that the walk names has no start timer.
  '/grevy/process-definitions/{processDefinitionKey}/start-timers',
  ...['/global-task-listeners/search', '/global-task-listeners/{id}'],
  // Documents have no tenant. `documents.test.ts` shows that their hash protects them.
  ...['/documents/{documentId}', '/documents/{documentId}/links'],
  // The scene has no documents. `erasure.test.ts` shows that another tenant does not find them.
  '/grevy/documents/search',
];

/** It belongs to no tenant. `identity.test.ts` shows who may read and change it. */
const IDENTITY_DATA =
  /^\/(setup|users|groups|roles|tenants|mapping-rules|(authentication\/me\/)?authorizations|grevy\/(identity|ready-roles|password|people\/search))\b/;

const isStream = ({ response }: Operation) => response.contentType === 'text/event-stream';
const READS = OPERATIONS.filter((operation) => !operation.writes && !isStream(operation));
/**
 * These routes take no key, and two walks that include them would differ: a denied export adds an entry to the audit log, and the lag
 * of an exporter shrinks whenever its position is stored.
 */
const REPEATABLE_READS = READS.filter(
  ({ path }) => !['/grevy/import/state', '/grevy/cluster'].includes(path),
);
/** An export of the history is audited too. Two walks are comparable if the first begins with the exports, and the second ends with them. */
const EXPORTS = READS.filter(({ path }) => path.startsWith('/grevy/history/export/'));
const withoutExports = (reads: readonly Operation[]) => reads.filter((each) => !EXPORTS.includes(each));
const exportsFirst = (reads: readonly Operation[]) => [...EXPORTS, ...withoutExports(reads)];
const exportsLast = (reads: readonly Operation[]) => [...withoutExports(reads), ...EXPORTS];
const WRITES = OPERATIONS.filter(({ writes }) => writes);

type Api = { readonly restAddress: string };
type Headers = Record<string, string>;
interface Visit {
  readonly operation: Operation;
  readonly request: string;
  readonly status: number;
  /** With what was encoded in it as base64: the files in records, and cursors. */
  readonly text: string;
}

let server: Awaited<ReturnType<typeof startSecuredApi>>;
let ofOwner: Awaited<ReturnType<typeof plant>>;
let ofOther: typeof ofOwner;
/** What the other tenant has read while it was alone. */
let whileAlone: readonly Visit[];
let heardByOther: Awaited<ReturnType<typeof listen>>[];
let heardByViewer: typeof heardByOther;

async function visit(
  api: Api,
  headers: Headers,
  operation: Operation,
  request: RouteRequest,
): Promise<Visit> {
  const { method, path, body } = request;
  const reply =
    body instanceof FormData
      ? await fetch(`http://${api.restAddress}/v2${path}`, { method, body, headers }).then(
          async (response) => ({
            status: response.status,
            body: await response.text(),
          }),
        )
      : await send(api, method, path, { headers, body });
  const text = typeof reply.body === 'string' ? reply.body : JSON.stringify(reply.body);
  const decoded = (text.match(/(?<=")[\w+/]{12,}={0,2}(?=")/g) ?? [])
    .map((each) => Buffer.from(each, 'base64').toString())
    .filter((each) => /^[<{[]/.test(each));
  const sent = body instanceof FormData ? body.get('tenantId') : JSON.stringify(body ?? '');
  return {
    operation,
    request: `${method} ${path} ${sent}`,
    status: reply.status,
    text: [text, ...decoded].join('\n'),
  };
}

/** `/grevy/answers` carries other requests, so it gets those of the routes that it can serve. */
function requestsOf(operation: Operation, known: Known): readonly RouteRequest[] {
  if (operation.path !== '/grevy/answers') return requestsFor(operation, known);
  return READS.filter((each) => each.isShared && each !== operation).map((each) => {
    const { method, path, body } = plainRequestFor(each, known);
    return {
      method: 'POST',
      path: operation.path,
      body: { questions: [{ method, path, body: JSON.stringify(body) }] },
    };
  });
}

async function walk(
  api: Api,
  headers: Headers,
  operations: readonly Operation[],
  known: Known,
): Promise<Visit[]> {
  const visits: Visit[] = [];
  for (const operation of operations) {
    // Connectors that have not reported for some seconds count as stopped.
    if (/\/(connectors|problems|answers)$/.test(operation.path))
      for (const scene of [ofOther, ofOwner]) await scene?.reportConnectors();
    visits.push(
      ...(await Promise.all(
        requestsOf(operation, known).map((each) => visit(api, headers, operation, each)),
      )),
    );
  }
  return visits.sort((a, b) => OPERATIONS.indexOf(a.operation) - OPERATIONS.indexOf(b.operation));
}

/** The visits whose response holds one of these texts, unless it merely repeats the request. */
function showing(visits: readonly Pick<Visit, 'request' | 'text'>[], texts: readonly string[]): string[] {
  return visits.flatMap(({ request, text }) => {
    const echoed = [...request.matchAll(/[\w-]+/g)]
      .map(([word]) => word)
      .filter((word) => texts.some((each) => word.includes(each)));
    const rest = echoed.reduce((left, word) => left.replaceAll(word, ''), text);
    return texts
      .filter((each) => rest.includes(each))
      .map((each) => `${request} shows ${each}: ${text.slice(0, 300)}`);
  });
}

const ownersMarks = () => [OWNER.marker, SECRET, ...ofOwner.keys];
const isEmpty = ({ text }: Visit) =>
  /^\[\]|"(items|entries|steps)":\[\]/.test(text) && !/"items":\[\{/.test(text);
/** The minutes of the job activity move with the clock, so their sums are compared. The scene's workers poll only once. */
const withSteadyActivity = (text: string) =>
  text
    .replace(/(?<="(completed|failed)":)\[[\d,]+\]/g, (counts) => JSON.parse(counts).reduce((a, b) => a + b))
    .replace(/,?\{"name":"[^"]*","activeJobs":0,[^}]*\}|"isPolling":\w+/g, '')
    .replaceAll('"workers":[,', '"workers":[');
const summary = (visits: readonly Visit[]) =>
  visits.map(
    ({ request, status, text }) =>
      `${request} ${status} ${withSteadyActivity(text).replace(/"now":"[^"]+"/, '')}`,
  );

/** Opens an event stream; `text` grows until the stream ends. */
async function listen(api: Api, headers: Headers, path = '/grevy/events') {
  const stop = new AbortController();
  const response = await fetch(`http://${api.restAddress}/v2${path}`, { headers, signal: stop.signal });
  const heard = { text: '', stop: () => stop.abort() };
  const collect = async () => {
    for await (const part of response.body ?? []) heard.text += Buffer.from(part).toString();
  };
  collect().catch(() => undefined);
  await vi.waitFor(() => expect(heard.text).toContain('data:'), { timeout: 30_000 });
  return heard;
}

beforeAll(async () => {
  server = await startSecuredApi();
  ofOther = await plant(server.plain, OTHER);
  whileAlone = await walk(server.plain, OTHER.headers, exportsFirst(READS), ofOther.known);
  const streams = OPERATIONS.filter(isStream).map(
    (operation) => plainRequestFor(operation, ofOther.known).path,
  );
  heardByOther = await Promise.all(streams.map((path) => listen(server.plain, OTHER.headers, path)));
  heardByViewer = await Promise.all(streams.map((path) => listen(server.masked, VIEWER, path)));
  ofOwner = await plant(server.plain, OWNER);
});
afterAll(() => server.stop());

describe('the owner', () => {
  it('finds its data through every read, so the requests of the walk are meaningful', async () => {
    const visits = await walk(server.plain, OWNER.headers, READS, ofOwner.known);
    expect(summary(visits.filter((each) => each.status === 400 || each.status >= 500))).toEqual([]);
    const fruitless = READS.filter(
      (operation) =>
        !IDENTITY_DATA.test(operation.path) &&
        !WITHOUT_TENANT_DATA.includes(operation.path) &&
        !visits.some((each) => each.operation === operation && each.status === 200 && !isEmpty(each)),
    );
    expect(fruitless.map(({ path }) => path)).toEqual([]);
    const routesWith = (text: string) =>
      new Set(visits.filter((each) => each.text.includes(text)).map((each) => each.operation.path));
    expect(routesWith(OWNER.marker).size).toBeGreaterThan(50);
    expect([...routesWith(SECRET)]).toEqual(
      expect.arrayContaining([
        ...[
          '/variables/search',
          '/incidents/search',
          '/jobs/search',
          '/user-tasks/search',
          '/grevy/incidents/groups',
          '/grevy/problems',
        ],
        ...['/message-subscriptions/search', '/decision-instances/{decisionEvaluationInstanceKey}'],
        '/grevy/process-instances/{processInstanceKey}/records',
        '/grevy/history/export/instances',
      ]),
    );
  });
});

describe('a viewer, where a variable is masked,', () => {
  it.each(['masked', 'cluster'] as const)('reads its value nowhere (%s)', async (api) => {
    const { correlationKey: _secret, ...known } = ofOwner.known;
    const visits = await walk(server[api], VIEWER, READS, known);
    expect(showing(visits, [SECRET])).toEqual([]);
    expect(summary(visits.filter((each) => each.status === 400 || each.status >= 500))).toEqual([]);
  });

  it('still reads what stands beside it', async () => {
    const read = async (path: string) => (await send(server.masked, 'GET', path, { headers: VIEWER })).body;
    expect(await read(`/incidents/${ofOwner.known['incidentKey']}`)).toMatchObject({
      errorMessage: 'alpaca cannot charge (hidden)',
    });
    expect(await read(`/decision-instances/${ofOwner.known['decisionEvaluationInstanceKey']}`)).toMatchObject(
      {
        evaluatedInputs: [
          { inputName: 'Bank account', inputValue: '"(hidden)"' },
          { inputValue: '"alpaca"' },
        ],
      },
    );
    const body = { filter: { errorMessage: { $like: '*cannot charge*' } } };
    expect(
      await send(server.masked, 'POST', '/process-instances/search', { headers: VIEWER, body }),
    ).toMatchObject({
      body: { items: [{ processInstanceKey: ofOwner.known['processInstanceKey'] }] },
    });
  });

  it('learns nothing about it from any filter or sort', async () => {
    const searches = async (
      api: Api,
      reads: readonly Operation[],
      bodiesOf: (fields: ReturnType<typeof searchableFields>, plain: Body) => Body[],
    ) => {
      const requests = reads
        .filter(({ path }) => path !== '/grevy/answers')
        .flatMap((operation) => {
          const plain = plainRequestFor(operation, ofOwner.known);
          return bodiesOf(searchableFields(operation), plain.body as Body).map((body) => ({
            operation,
            request: { ...plain, body },
          }));
        });
      return Promise.all(requests.map(({ operation, request }) => visit(api, VIEWER, operation, request)));
    };
    const answersToGuess = async (api: Api, comparison: object, reads = withoutExports(READS)) => {
      const visits = await searches(api, reads, ({ texts }, plain) =>
        texts.map((field) => ({ ...plain, filter: { ...(plain['filter'] as Body), [field]: comparison } })),
      );
      return visits.map(({ operation, text }, index) => `${index} ${operation.path} ${text}`);
    };
    for (const guess of [
      (text: string) => ({ $like: `*${text.slice(3, 8)}*` }),
      (text: string) => ({ $neq: text }),
    ]) {
      const [right, wrong] = [guess(OWNER.secret), guess('NLxWOMBATx91')];
      for (const reads of [EXPORTS, withoutExports(READS)])
        expect(await answersToGuess(server.masked, right, reads)).toEqual(
          await answersToGuess(server.masked, wrong, reads),
        );
    }
    expect(await answersToGuess(server.plain, { $like: `*${SECRET}*` })).not.toEqual(
      await answersToGuess(server.plain, { $like: '*WOMBAT*' }),
    );

    const byCopy = { $like: `*${SECRET}*` };
    for (const [path, filter] of [
      ['/variables/search', { name: 'account', value: byCopy }],
      ['/process-instances/search', { variables: [{ name: 'account', value: byCopy }] }],
    ] as const) {
      const total = async (api: Api) =>
        (
          (await send(api, 'POST', path, { headers: VIEWER, body: { filter } })).body as {
            page: { totalItems: number };
          }
        ).page.totalItems;
      expect([await total(server.masked), (await total(server.plain)) > 0]).toEqual([0, true]);
    }

    const sorted = (api: Api) =>
      searches(api, READS, ({ sorts }, plain) =>
        sorts.map((field) => ({ ...plain, sort: [{ field, order: 'DESC' }], page: { limit: 1 } })),
      );
    expect(showing(await sorted(server.masked), [SECRET])).toEqual([]);
  });
});

describe('another tenant', () => {
  // Hours and waiting times move with the clock, and health and cluster have the log positions of the whole server.
  const isSteady = ({ request }: Visit) =>
    !/(finished|slowest|busiest)-instances|heat-map|\/grevy\/(health|cluster|import)\b(?!-)/.test(request);

  it('reads exactly what it has read while it was alone: no row, count or date has changed', async () => {
    const now = await walk(server.plain, OTHER.headers, exportsLast(READS), ofOther.known);
    expect(showing(now, ownersMarks())).toEqual([]);
    expect(summary(now.filter(isSteady))).toEqual(summary(whileAlone.filter(isSteady)));
  });

  it.each(['plain', 'cluster'] as const)(
    'cannot tell the keys of the owner from unused ones (%s)',
    async (api) => {
      const unusedKey = (key: string) => key.replace(/^\d+/, (digits) => String(BigInt(digits) + 500_000n));
      const withUnusedKeys = (text: string) =>
        ofOwner.keys.reduce((all, key) => all.replaceAll(key, unusedKey(key)), text);
      const unused = JSON.parse(withUnusedKeys(JSON.stringify(ofOwner.known)));
      const visits = await walk(server[api], OTHER.headers, exportsFirst(REPEATABLE_READS), ofOwner.known);
      expect(showing(visits, ownersMarks())).toEqual([]);
      expect(visits.filter(({ status }) => status === 500)).toEqual([]);
      const shown = (all: readonly Visit[]) => summary(all).map((line) => line.replace(/\n.*/s, ''));
      expect(shown(visits).map(withUnusedKeys)).toEqual(
        shown(await walk(server[api], OTHER.headers, exportsLast(REPEATABLE_READS), unused)),
      );
    },
  );

  it('gets no response that was shared among the pages of the owner', async () => {
    const event = { 'grevy-event': /id: (\S+)/.exec(heardByOther[0]?.text ?? '')?.[1] ?? '' };
    const visits: Visit[] = [];
    for (const operation of READS.filter(({ isShared }) => isShared)) {
      await walk(server.plain, { ...OWNER.headers, ...event }, [operation], ofOwner.known);
      visits.push(...(await walk(server.plain, { ...OTHER.headers, ...event }, [operation], ofOwner.known)));
    }
    expect(showing(visits, ownersMarks())).toEqual([]);
  });

  it('hears that something has changed, but not what', async () => {
    await expect
      .poll(() => heardByOther[0]?.text.split('data:').length, { timeout: 30_000 })
      .toBeGreaterThan(2);
    for (const { text, stop } of [...heardByOther, ...heardByViewer]) {
      stop();
      expect(ownersMarks().filter((mark) => text.includes(mark))).toEqual([]);
    }
  });

  it('may change a global cluster variable only with access to the default tenant', async () => {
    const statusOf = async ({ headers }: typeof OWNER) => {
      const body = { name: 'region', value: 'eu' };
      return (await send(server.plain, 'POST', '/cluster-variables/global', { headers, body })).status;
    };
    expect([await statusOf(OWNER), await statusOf(OTHER)]).toEqual([403, 200]);
  });

  it('changes nothing of the owner and learns nothing through any write or gRPC call', async () => {
    const ownersView = async (inOrder: typeof exportsFirst) =>
      summary(
        (await walk(server.plain, OWNER.headers, inOrder(REPEATABLE_READS), ofOwner.known)).filter(isSteady),
      );
    const before = await ownersView(exportsFirst);
    // With access to the default tenant it may change global cluster variables, listeners and identity data, and the owner would see that.
    const writes = WRITES.filter(
      ({ path }) =>
        !/^\/(cluster-variables\/global|global-task-listeners)/.test(path) && !IDENTITY_DATA.test(path),
    );
    // Once in the name of the owner's tenant, and once with the owner's keys in the name of its own.
    for (const { tenantId } of [OWNER, OTHER]) {
      const known = { ...ofOwner.known, tenantId, tenantIds: [tenantId] };
      const calls = await callAll(server.gatewayAddress, () => OTHER.headers, known);
      const malformed = calls.filter(
        ({ code, text }) => code === status.INVALID_ARGUMENT && !text.startsWith('Command'),
      );
      if (tenantId === OTHER.tenantId) expect(malformed).toEqual([]);
      expect(showing(calls, ownersMarks())).toEqual([]);
      const visits = await walk(server.plain, OTHER.headers, writes, known);
      const hasValidRequest = (operation: Operation) =>
        visits.some((each) => each.operation === operation && each.status !== 400 && each.status < 500);
      expect(summary(visits.filter(({ operation }) => !hasValidRequest(operation)))).toEqual([]);
      expect(showing(visits, ownersMarks())).toEqual([]);
    }
    expect(await ownersView(exportsLast)).toEqual(before);
    const afterwards = await walk(server.plain, OTHER.headers, READS, ofOther.known);
    // Its own log and batch operations repeat the keys and names that it has sent.
    expect(
      showing(afterwards, [`${OWNER.marker}-admin`, `${OWNER.marker}-worker`, `${OWNER.marker} `]),
    ).toEqual([]);
  });
});

// It comes last, because attempts on identity data add entries to the audit log of the default tenant.
describe('a viewer who tries to change something', () => {
  it('may use no route and no gRPC call that changes something or hands out jobs', async () => {
    const visits = await walk(server.masked, VIEWER, WRITES, ofOwner.known);
    expect(summary(visits.filter((each) => each.status !== 403))).toEqual([]);
    const allowed = (await callAll(server.gatewayAddress, () => VIEWER, ofOwner.known)).filter(
      ({ code }) => code !== status.PERMISSION_DENIED,
    );
    expect(allowed.map(({ name }) => name)).toEqual(['Topology']);

    const audited = async (headers: Headers) => {
      const body = { filter: { actorId: 'reader' }, page: { limit: 1000 } };
      return (await send(server.plain, 'POST', '/audit-logs/search', { headers, body })).body.items;
    };
    const ofDefaultTenant = await audited(OTHER.headers);
    expect(ofDefaultTenant).not.toEqual([]);
    expect(ofDefaultTenant.filter(({ category }) => category !== 'ADMIN')).toEqual([]);
    expect(await audited(OWNER.headers)).not.toEqual([]);
  });
});
