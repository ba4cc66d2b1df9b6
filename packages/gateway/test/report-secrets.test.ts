// A worker's report loses the values of secrets at a gateway that has not delivered the job (ADR 225).
import {
  DEFAULT_TENANT_ID,
  makeKey,
  upgradeNotFinished,
  VALUE_TYPES,
  type JobQueueValue,
} from '@grevy/protocol';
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

function scene(
  answer: Partial<JobQueueValue> | 'old leader' = { secretNames: ['KEY'] },
  { hasStore = true } = {},
) {
  const files = new Map([
    ['KEY', VALUE],
    ['STAGE', 'production'],
  ]);
  const bus = new ScriptedBus();
  bus.script = async ({ valueType, key, value }) => {
    if (valueType !== 'JOB_QUEUE')
      return { kind: 'accepted', record: { valueType, intent: 'COMPLETED', key, value } };
    if (answer === 'old leader') return upgradeNotFinished();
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

  it('sends no text for a job that has ended, because a rejected command is on the log too', async () => {
    const { report } = scene({ hasJobEnded: true });
    const result = { activateElements: [{ elementId: 'tool', variables }] };

    expect(JSON.stringify(await report(completeJob, { result, businessId: VALUE }))).not.toContain('p@ss');
    expect(await report(failJob, failure)).toMatchObject({ variables: '{}', errorMessage: '' });
    expect(await report(throwError, error)).toMatchObject({ variables: '{}', errorCode: '' });
  });

  it('masks the long secrets of the tenant while the leader is too old to be asked', async () => {
    expect(await scene('old leader').report(completeJob, {})).toMatchObject({ variables: masked });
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
    base64(VALUE),
    encodeURIComponent(base64(VALUE)),
  ])('is masked as %s', (encoded) => {
    expect(mask.string(`https://erp/%C3%A4?é=%zz&k=${encoded}&n=1+2`)).toBe(
      `https://erp/%C3%A4?é=%zz&k=${REFERENCE}&n=1+2`,
    );
  });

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
