// A worker's report loses the values of secrets at a gateway that has not delivered the job (ADR 225).
import { DEFAULT_TENANT_ID, makeKey, VALUE_TYPES, type JobQueueValue } from '@grevy/protocol';
import { ScriptedBus } from '@grevy/test-support/gateway/scripted-bus';
import { describe, expect, it, onTestFinished } from 'vitest';
import { completeJob } from '../src/commands/complete-job.js';
import { failJob } from '../src/commands/fail-job.js';
import { throwError } from '../src/commands/throw-error.js';
import { openGateway } from '../src/gateway-core.js';
import { ReportMask } from '../src/secrets/report-mask.js';

const VALUE = 'p@ss wörd/+~1?&=';
const REFERENCE = 'camunda.secrets.KEY';
const jobKey = makeKey(1, 7);
const variables = JSON.stringify({ key: VALUE, own: 'production' });
const masked = JSON.stringify({ key: REFERENCE, own: 'production' });

function scene(answer: Partial<JobQueueValue> = { secretNames: ['KEY'] }, { hasStore = true } = {}) {
  const files = new Map([
    ['KEY', VALUE],
    ['STAGE', 'production'],
  ]);
  const bus = new ScriptedBus();
  bus.script = async ({ valueType, key, value }) => {
    if (valueType !== 'JOB_QUEUE')
      return { kind: 'accepted', record: { valueType, intent: 'COMPLETED', key, value } };
    const queried = { ...value, tenantId: DEFAULT_TENANT_ID, wasJobActivated: true, ...answer };
    return { kind: 'accepted', record: { valueType, intent: 'QUERIED', key, value: queried } };
  };
  const secretSource = {
    read: async (name) =>
      files.has(name) ? { kind: 'value', value: files.get(name) } : { kind: 'NOT_FOUND', reason: 'no file' },
    names: async () => [...files.keys()],
  };
  const gateway = openGateway({
    bus,
    settings: { secrets: { allowsUnprotectedApi: true } },
    secretSource: hasStore ? secretSource : undefined,
  });
  onTestFinished(() => gateway.close(0));
  const { services } = gateway;
  const caller = { access: services.tenants.accessOf({}), gone: false };
  const report = async (command, request) => {
    await command.execute({ jobKey, variables, ...request }, caller, services);
    return bus.commands.at(-1).value;
  };
  const queries = () => bus.sent.filter((sent) => sent.endsWith('#QUERY')).length;
  return { bus, files, services, report, queries };
}

describe('a gateway that has not delivered the job', () => {
  const failure = { retries: 1, retryBackoffMs: 0, errorMessage: `401 for ${VALUE}` };
  const error = { errorCode: VALUE, errorMessage: `401 for ${VALUE}` };

  it('masks the secrets of that job, and no others, in each kind of report', async () => {
    const { report } = scene();
    const errorMessage = `401 for ${REFERENCE}`;

    expect(await report(completeJob, {})).toMatchObject({ variables: masked });
    expect(await report(failJob, failure)).toMatchObject({ variables: masked, errorMessage });
    expect(await report(failJob, { ...failure, variables: '' })).toMatchObject({ errorMessage });
    expect(await report(throwError, error)).toMatchObject({ variables: masked, errorCode: REFERENCE });
  });

  it('masks the variables of the elements that a result activates', async () => {
    const result = { activateElements: [{ elementId: 'tool', variables }] };

    expect((await scene().report(completeJob, { variables: '', result })).result).toMatchObject({
      type: 'AD_HOC_SUB_PROCESS',
      activateElements: [{ elementId: 'tool', variables: masked }],
    });
  });

  it('sends no text for a job that has ended, because a rejected command is on the log too', async () => {
    const { report } = scene({ hasJobEnded: true });
    const result = { activateElements: [{ elementId: 'tool', variables }] };

    expect(JSON.stringify(await report(completeJob, { result, businessId: VALUE }))).not.toContain('p@ss');
    expect(await report(failJob, failure)).toMatchObject({ variables: '{}', errorMessage: '' });
    expect(await report(throwError, error)).toMatchObject({ variables: '{}', errorCode: '' });
  });

  it('keeps the other variables if the leader has never seen the job, since that leader may be deposed', async () => {
    const { report } = scene({ tenantId: '', wasJobActivated: false });
    expect(await report(completeJob, {})).toMatchObject({ variables: masked });
  });

  it('masks both values of a secret that has been changed since it was cached', async () => {
    const { report, files } = scene();
    await report(completeJob, {});
    files.set('KEY', 'the next value');

    expect(
      await report(completeJob, { variables: JSON.stringify({ a: [VALUE, 'the next value'] }) }),
    ).toMatchObject({
      variables: JSON.stringify({ a: [REFERENCE, REFERENCE] }),
    });
  });

  it("refuses a worker's report, but not an operator's, if it cannot read the secret", async () => {
    const { report, bus } = scene({ secretNames: ['MISSING'] });

    await expect(report(completeJob, {})).rejects.toThrow('cannot read a secret of the job');
    expect(bus.sent).toEqual(['1:JOB_QUEUE#QUERY']);
    expect(await report(completeJob, { ignoresLease: true })).toMatchObject({ variables });
  });
});

describe('the partition is not asked', () => {
  it('without a store of secrets', async () => {
    const { report, queries } = scene(undefined, { hasStore: false });
    await report(completeJob, {});
    expect(queries()).toBe(0);
  });

  it('about a report without text', async () => {
    const { report, queries } = scene();
    await report(completeJob, { variables: '{}' });
    expect(queries()).toBe(0);
  });

  it('about a job without secrets that this gateway has delivered', async () => {
    const { report, queries, services, bus } = scene();
    const request = { jobType: 'a', worker: '', timeoutMs: 1000, fetchVariables: [], tenantIds: [] };
    services.jobStreams.serve(request, { gone: true, fail: () => undefined, onRoom: () => undefined });
    for (const { push } of bus.jobStreams)
      void push({ key: jobKey, job: VALUE_TYPES.JOB.value.create({}) }).catch(() => undefined);

    expect(await report(completeJob, {})).toMatchObject({ variables });
    expect(queries()).toBe(0);
  });
});

describe('an encoded value', () => {
  const mask = new ReportMask([
    ['KEY', VALUE],
    ['PIN', 's3cr3t'],
  ]);
  const base64 = (text: string, encoding: BufferEncoding = 'base64') => Buffer.from(text).toString(encoding);

  it.each([
    encodeURIComponent(VALUE),
    encodeURI(VALUE),
    new URLSearchParams({ k: VALUE }).toString().slice(2),
    encodeURIComponent(VALUE).replace(/%../g, (escape) => escape.toLowerCase()),
    encodeURIComponent(VALUE).replace('%2F', '/'),
  ])('is masked as %s', (encoded) => {
    expect(mask.string(`https://erp/%C3%A4?é=%zz&k=${encoded}&n=1+2`)).toBe(
      `https://erp/%C3%A4?é=%zz&k=${REFERENCE}&n=1+2`,
    );
  });

  it.each([base64(VALUE), base64(VALUE, 'base64url'), encodeURIComponent(base64(VALUE))])(
    'is masked as %s in an error, and in variables as a whole string',
    (encoded) => {
      expect(mask.message(`k=${encoded}&n=1`)).toBe(`k=${REFERENCE}&n=1`);
      expect([encoded, `k=${encoded}`].map((text) => mask.string(text))).toEqual([REFERENCE, `k=${encoded}`]);
    },
  );

  it.each(['&quot;&#39;', '&#34;&#x27;', `"'`])('is masked in HTML that writes quotes as %s', (quotes) => {
    const page = `<p>Bad key tok_Zq8x&amp;Lm4&lt;Rt2${quotes}Yw9</p>`;
    expect(new ReportMask([['KEY', `tok_Zq8x&Lm4<Rt2"'Yw9`]]).string(page)).toBe(
      `<p>Bad key ${REFERENCE}</p>`,
    );
  });

  it.each(['a:', 'an:', 'ann:'])('is masked in Basic credentials after the user %s', (user) => {
    const around = (name: string) => new RegExp(`^Basic [\\w+/]{0,7}camunda\\.secrets\\.${name}[\\w+/]?=*$`);

    expect(mask.string(`Basic ${base64(user + VALUE)}`)).toMatch(around('KEY'));
    expect(mask.message(`Basic ${base64(user + VALUE, 'base64url')}`)).toMatch(around('KEY'));
    expect(mask.string(`Basic ${base64(`${user}s3cr3t`)}`)).toMatch(around('PIN'));
  });

  it('is left alone if it is short, and part of other data', () => {
    const data = base64('a document with s3cr3t in it');
    expect(mask.string(data)).toBe(data);
  });
});

describe("a worker's result", () => {
  const BASE = 'https://erp.example.com/api/v2';
  const HOOK = 'https://hooks.example.com/services/T01/B02/Zq8Xv3Lm4Rt2Yw9K';
  const secrets = {
    CLIENT_ID: 'shop-backend-4711',
    CLIENT_SECRET: 'Zq8x-Lm4Rt2-Yw9',
    ERP: BASE,
    ERP_HOST: 'erp.internal:8443',
    CHAT: HOOK,
    DB_URL: 'postgres://ann:pw-4711@db/shop',
    SECRET_ID: 'f3a9c0d17be24c55',
    WORD: 'sunshine',
    PIN: '4711',
    CUSTOMER_ID: '4711471147114711',
  };
  const mask = new ReportMask(Object.entries(secrets));
  const base64 = (text: string) => Buffer.from(text).toString('base64url');
  const shown = (value: unknown) => JSON.parse(mask.variables(JSON.stringify({ value }))).value;

  it.each([
    ...['', 'x', 'xy'].map((pad) =>
      ['{"alg":"RS256"}', `{"a":"${pad}","azp":"${secrets.CLIENT_ID}"}`, 'signature'].map(base64).join('.'),
    ),
    base64(`A file that has ${secrets.CLIENT_SECRET} in it`),
    `${BASE}/orders?page=2`,
    `https://erp.internal:8443/clients/${secrets.CLIENT_ID}`,
    'A day of sunshine',
    'Basic plan',
    { amount: 4711, sunshine: true },
    { customer: 4711471147114711 },
  ])('keeps %j', (value) => {
    expect(shown(value)).toEqual(value);
  });

  it.each([
    [BASE, 'camunda.secrets.ERP'],
    [`${BASE}/orders?key=${secrets.CLIENT_SECRET}`, `${BASE}/orders?key=camunda.secrets.CLIENT_SECRET`],
    [`Basic ${btoa(`${secrets.CLIENT_ID}:${secrets.CLIENT_SECRET}`)}`, 'Basic camunda.secrets.CLIENT_SECRET'],
    [btoa(`ann:${secrets.CLIENT_SECRET}`), 'camunda.secrets.CLIENT_SECRET'],
    [`POST ${HOOK} is done`, 'POST camunda.secrets.CHAT is done'],
    [`to ${secrets.DB_URL}`, 'to camunda.secrets.DB_URL'],
    [`as ${secrets.SECRET_ID}`, 'as camunda.secrets.SECRET_ID'],
    [
      'amqp://ann:sunshine@mq password=sunshine',
      'amqp://ann:camunda.secrets.WORD@mq password=camunda.secrets.WORD',
    ],
    [
      { pin: 4711, [secrets.CLIENT_SECRET]: 1 },
      { pin: 'camunda.secrets.PIN', 'camunda.secrets.CLIENT_SECRET': 1 },
    ],
  ])('loses the secret in %j', (value, expected) => {
    expect(shown(value)).toEqual(expected);
  });

  it('keeps a long token that only begins as the secret one does, while an error loses that beginning', () => {
    const head = Array.from({ length: 200 }, (_, index) => index).join('/');
    const long = new ReportMask([['TOKEN', `${head}-old`]]);

    expect(long.string(`Bearer ${head}-new`)).toBe(`Bearer ${head}-new`);
    expect(long.string(`k=${encodeURIComponent(`${head}-old`)}&`)).toBe('k=camunda.secrets.TOKEN&');
    expect(long.message(`Bearer ${head.slice(0, 256)}…`)).toBe('Bearer camunda.secrets.TOKEN…');
  });
});
