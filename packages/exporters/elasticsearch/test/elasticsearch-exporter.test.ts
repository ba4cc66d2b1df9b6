import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { ExporterConfiguration } from '@grevy/exporter-api';
import { exampleRecord, PlayedExporter, RecordedMetrics } from '@grevy/exporter-api/testing';
import { freePort } from '@grevy/test-support/network/free-port';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { ElasticsearchExporter } from '../src/elasticsearch-exporter.js';

interface Seen {
  readonly request: string;
  readonly headers: IncomingMessage['headers'];
  readonly body: string;
}

/** A server that answers as the test says, for what a healthy one never does. */
async function answering(answer: (seen: Seen) => { readonly status?: number; readonly body?: unknown }) {
  const seen: Seen[] = [];
  const listener: RequestListener = (request, response) => {
    void text(request).then((body) => {
      const each = { request: `${request.method} ${request.url}`, headers: request.headers, body };
      seen.push(each);
      const { status = 200, body: answered = { acknowledged: true, errors: false } } = answer(each);
      response
        .writeHead(status, { 'content-type': 'application/json' })
        .end(typeof answered === 'string' ? answered : JSON.stringify(answered));
    });
  };
  const server = createServer(listener).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  return { seen, host: `127.0.0.1:${port}`, url: `http://127.0.0.1:${port}` };
}

const POLICY = 'zeebe-record-retention-policy';
const withPolicy = (name?: string) => ({ settings: { index: { lifecycle: { name } } } });
const isBulk = ({ request }: Seen) => request.startsWith('POST /_bulk');
/** Templates take thirty requests, so there are none unless the arguments have an `index`. */
const start = (args: Record<string, unknown>, options = {}) =>
  PlayedExporter.start(new ElasticsearchExporter(), {
    args: { index: { createTemplate: false }, ...args },
    ...options,
  });
const timers = (count: number) =>
  Array.from({ length: count }, (_, index) => exampleRecord('TIMER', { position: index + 1 }));

describe('the first record', () => {
  test('given retention, then the policy comes first, and templates and indices name it', async () => {
    const { seen, url } = await answering(() => ({}));
    const exporter = await start({ url, index: {}, retention: { enabled: 'true', minimumAge: '7d' } });
    await exporter.play(timers(1));
    await exporter.play([exampleRecord('TIMER', { position: 2 })]);

    expect(seen[0]).toMatchObject({
      request: 'PUT /_ilm/policy/zeebe-record-retention-policy',
      body: '{"policy":{"phases":{"delete":{"min_age":"7d","actions":{"delete":{}}}}}}',
    });
    expect(seen[1]?.request).toBe('PUT /_component_template/zeebe-record');
    expect(JSON.parse(seen[1].body).template.settings).toEqual({
      number_of_shards: 1,
      number_of_replicas: 0,
      'index.queries.cache.enabled': false,
      'index.lifecycle.name': 'zeebe-record-retention-policy',
    });
    expect(exporter.messages).toEqual([]);
    const template = seen.find(({ request }) => request === 'PUT /_index_template/zeebe-record_timer_8.3.13');
    expect(JSON.parse(template?.body ?? '')).toMatchObject({
      index_patterns: ['zeebe-record_timer_8.3.13_*'],
      composed_of: ['zeebe-record'],
      template: {
        aliases: { 'zeebe-record-timer': {} },
        settings: { number_of_shards: 1, 'index.lifecycle.name': 'zeebe-record-retention-policy' },
        mappings: { properties: { value: { dynamic: 'strict', properties: { dueDate: { type: 'long' } } } } },
      },
    });
    expect(seen.filter(({ request }) => request.includes('_settings'))).toMatchObject([
      { body: '' },
      { body: '{"index":{"lifecycle":{"name":"zeebe-record-retention-policy"}}}' },
    ]);
    expect(seen.filter(isBulk)).toHaveLength(2);
  });

  test.each([
    ['accepts', 200, 0],
    ['refuses', 400, 2],
    ['finds no place for', 404, 0],
  ])(
    'given the format 8.9 and a server that %s new fields in existing indices, then they are offered before the first bulk',
    async (_, status, warnings) => {
      const isMapping = ({ request }: Seen) => request.includes('/_mapping');
      const { seen, url } = await answering((each) => (isMapping(each) ? { status } : {}));
      const exporter = await start({ url }, { recordFormat: '8.9' });
      await exporter.play(timers(1));

      expect(
        seen
          .filter(isMapping)
          .map(({ request }) => request)
          .sort(),
      ).toEqual([
        'PUT /zeebe-record_incident_8.9.0_*/_mapping?allow_no_indices=true',
        'PUT /zeebe-record_process-instance_8.9.0_*/_mapping?allow_no_indices=true',
      ]);
      expect(JSON.parse(seen.find(isMapping)?.body ?? '').properties.value.properties).toEqual({
        elementInstancePath: { type: 'long' },
        processDefinitionPath: { type: 'long' },
        callingElementPath: { type: 'long' },
      });
      expect(exporter.messages).toEqual(
        Array(warnings).fill(expect.stringMatching(/^warn Failed to add fields/)),
      );
      expect(seen.at(-1)?.request).toMatch(/^POST \/_bulk/);
    },
  );

  test('given a server that fails to add new fields, then no record is sent', async () => {
    const { seen, url } = await answering(() => ({ status: 500 }));
    const exporter = await start({ url }, { recordFormat: '8.9' });
    await expect(exporter.play(timers(1))).rejects.toThrow('Failed to add fields');
    expect(seen).toHaveLength(1);
  });

  test.each([
    [{ body: { acknowledged: false } }, /^warn The server has not acknowledged/],
    [{ status: 400 }, /^warn Retention is disabled, but/],
  ])('given the response %j to the end of retention, then it is only logged', async (response, message) => {
    const { url } = await answering(({ request }) =>
      request.startsWith('PUT') ? response : { body: { own: withPolicy(POLICY), errors: false } },
    );
    const exporter = await start({ url });
    await exporter.play(timers(1));
    expect(exporter.messages).toEqual([expect.stringMatching(message)]);
  });

  test('given createTemplate is off and shards are set, then no template is put', async () => {
    const { seen, url } = await answering(() => ({}));
    const exporter = await start({ url, index: { createTemplate: false, numberofshards: '2' } });
    await exporter.play(timers(1));
    expect(seen.map(({ request }) => request.split('?')[0])).toEqual([
      expect.stringMatching(/^GET \/zeebe-record_job_.*\/_settings$/),
      'POST /_bulk',
    ]);
  });
});

describe('the retention policy', () => {
  const matches = (pattern: string, index: string) =>
    new RegExp(`^${pattern.replaceAll('.', '\\.').replaceAll('*', '.*')}$`).test(index);

  test.each(['zeebe', 'a-prefix-as-long-as-people-make-them-'.repeat(4)])(
    'given the prefix %s, then it is attached to the indices of this exporter and to no others',
    async (prefix) => {
      const { seen, url } = await answering(() => ({}));
      const exporter = await start({
        url,
        index: { prefix, createTemplate: false },
        retention: { enabled: true },
      });
      await exporter.play(timers(1));

      const requests = seen.map(({ request }) => request).filter((request) => request.includes('/_settings'));
      const patterns = requests.flatMap((request) => request.split('/')[1]?.split(',') ?? []);
      const own = ['_job_8.3.13_2024-05-01', '_checkpoint_8.2.7_2023-01-31'];
      const foreign = [
        '-prod_job_8.3.13_2024-05-01',
        's',
        '_notes',
        '_job_archive',
        '_audit_8.3.13_2024-05-01',
      ];
      const attached = [...own, ...foreign].filter((name) =>
        patterns.some((each) => matches(each, prefix + name)),
      );
      expect(attached).toEqual(own);
      expect(Math.max(...requests.map(({ length }) => length))).toBeLessThan(4_096);
    },
  );
});

describe('what belongs to others', () => {
  const INDICES = { own: withPolicy(POLICY), held: withPolicy('ten-years'), bare: withPolicy() };

  test.each([
    [{}, ['/own/_settings']],
    [{ enabled: true }, [`/_ilm/policy/${POLICY}`, '/bare/_settings']],
    [{ enabled: true, 'manage-policy': 'false' }, ['/bare/_settings']],
    [{ managePolicy: false }, []],
  ])('given the retention %j, then only %j are changed', async (retention, changed) => {
    const { seen, url } = await answering(({ request }) =>
      request.startsWith('GET') ? { body: INDICES } : {},
    );
    const exporter = await start({ url, retention });
    await exporter.play(timers(1));
    expect(seen.flatMap(({ request }) => /^PUT ([^?]*)/.exec(request)?.[1] ?? [])).toEqual(changed);
    expect(exporter.messages.join().includes('keep the lifecycle policy ten-years')).toBe(changed.length > 0);
  });

  test(
    'given that others manage the policy, then a template keeps the one that it has',
    { tags: 'long' },
    async () => {
      const path = '/_index_template/zeebe-record_timer_8.3.13';
      const body = { index_templates: [{ index_template: { template: withPolicy('ten-years') } }] };
      const { seen, url } = await answering(({ request }) =>
        request.startsWith('GET') ? { body, status: request.endsWith(path) ? 200 : 404 } : {},
      );
      await (
        await start({ url, index: { templatePriority: 5 }, retention: { managePolicy: false } })
      ).play(timers(1));
      expect(seen.filter((each) => each.body.includes('lifecycle'))).toMatchObject([
        { request: `PUT ${path}`, body: expect.stringMatching(/ten-years.*"priority":5/) },
      ]);
    },
  );
});

describe('the filters', () => {
  const VARIABLES = [
    { name: 'order', value: '{}', bpmnProcessId: 'shop', scopeKey: 1 },
    { name: 'orderIban', value: '"DE"', bpmnProcessId: 'shop', scopeKey: 2 },
    { name: 'salary', value: '-1', bpmnProcessId: 'payroll', scopeKey: 1 },
  ];

  test.each([
    [
      { variableNameInclusionStartWith: ['order'], 'variable-name-exclusion-end-with': { 0: 'Iban' } },
      ['order'],
    ],
    [{ variableNameExclusionExact: 'order, salary' }, ['orderIban']],
    [{ variableValueTypeInclusion: ['Object', 'NUMBER'] }, ['order', 'salary']],
    [{ rootVariableNameInclusionExact: 'salary' }, ['orderIban', 'salary']],
    [{ exportLocalVariablesEnabled: false, bpmnProcessIdExclusion: ['payroll'] }, ['order']],
    [{ bpmnProcessIdInclusion: ['other'] }, undefined],
  ])('given %j, then the server gets %j', async (index, names) => {
    const { seen, url } = await answering(() => ({}));
    const exporter = await start({ url, index: { createTemplate: false, ...index } });
    await exporter.play(
      VARIABLES.map((value, at) =>
        exampleRecord('VARIABLE', { position: at + 1, value: { ...value, processInstanceKey: 1 } }),
      ),
    );
    expect(seen.find(isBulk)?.body.match(/(?<="name":")\w+/g)).toEqual(names);
  });

  test('given an unknown type, then the exporter does not start', async () => {
    await expect(start({ index: { variableValueTypeExclusion: 'Text' } })).rejects.toThrow("one is 'Text'");
  });
});

test('sends an API key, and follows its file', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-api-key-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const apiKeyFile = join(directory, 'key');
  const { seen, url } = await answering(() => ({}));
  await (await start({ url, authentication: { apiKey: 'id:key' } })).play(timers(1));
  const exporter = await start({ url, authentication: { apiKeyFile } });
  for (const position of [1, 2]) {
    writeFileSync(apiKeyFile, `\uFEFFkey${position}\r\n`);
    await exporter.play([exampleRecord('TIMER', { position })]);
  }
  expect(seen.filter(isBulk).map(({ headers }) => headers.authorization)).toEqual([
    'ApiKey aWQ6a2V5',
    'ApiKey key1',
    'ApiKey key2',
  ]);
});

describe('an item that fails', () => {
  async function exporterThatGets(error: object) {
    const body = { errors: true, items: [{ index: { status: 400, error } }] };
    return start({ url: (await answering((seen) => (isBulk(seen) ? { body } : {}))).url });
  }

  test.each([
    [
      'illegal_argument_exception',
      'Validation Failed: 1: this action would add [3] total shards, but this cluster',
    ],
    ['illegal_argument_exception', 'no write index is defined for alias [zeebe-record-timer]'],
    ['illegal_argument_exception', 'pipeline with id [enrich] does not exist'],
    ['illegal_argument_exception', 'Limit of total fields [10] has been exceeded'],
    ['mapper_parsing_exception', 'Failed to parse mapping: analyzer [words] has not been configured'],
    ['routing_missing_exception', 'routing is required'],
    ['index_closed_exception', 'closed'],
  ])('given %s: %s, then the records are retried', async (type, reason) => {
    const exporter = await exporterThatGets({ type, reason });
    await expect(exporter.play(timers(1))).rejects.toThrow(reason);
    expect(exporter.refused).toEqual([]);
  });

  test('given a parsing error that a limit of the index has caused, then the records are retried', async () => {
    const cause = {
      type: 'illegal_argument_exception',
      reason: 'Limit of total fields [10] has been exceeded',
    };
    const exporter = await exporterThatGets({
      type: 'document_parsing_exception',
      reason: 'failed',
      caused_by: cause,
    });
    await expect(exporter.play(timers(1))).rejects.toThrow(cause.reason);
  });

  test.each([
    ['illegal_argument_exception', 'Document contains at least one immense term in field="value.elementId"'],
    ['mapper_parsing_exception', 'failed to parse field [value.dueDate] of type [integer]'],
  ])('given %s: %s, then the record is refused', async (type, reason) => {
    const exporter = await exporterThatGets({ type, reason });
    await exporter.play(timers(1));
    expect(exporter.refused).toMatchObject([{ position: 1 }]);
  });

  test('given a cause in one of two documents, then only that one is refused, and the failure is counted', async () => {
    const error = { type: 'exception', caused_by: { type: 'mapper_parsing_exception', reason: 'no date' } };
    const body = { errors: true, items: [{ index: { status: 201 } }, { index: { error } }] };
    const exporter = await start({ url: (await answering(() => ({ body }))).url });
    await exporter.play(timers(2));
    expect(exporter.refused).toEqual([
      {
        position: 2,
        reason: 'the index zeebe-record_timer_8.3.13_2023-11-14 refuses it: exception:  (no date)',
      },
    ]);
    expect(exporter.metrics.value('zeebe_elasticsearch_exporter_failed_flush_total')).toBe(1);
  });

  test.each([
    { body: { ok: true } },
    { body: null },
    { body: { errors: true } },
    { body: { items: [{ index: { error: {} } }] } },
    { body: '<html>'.repeat(30) },
  ])(
    'given another service that answers 200 with $body, then nothing counts as exported',
    async (response) => {
      const exporter = await start({ url: (await answering(() => response)).url });
      await expect(exporter.play(timers(1))).rejects.toThrow(/^.{1,200}Check the argument 'url'/);
    },
  );
});

describe('documents', () => {
  test('given records around midnight in UTC, then each is sent once to the index of its day, and measured', async () => {
    const { seen, url } = await answering(() => (exporter.runtime.advance(500), {}));
    const exporter = await start({ url, bulk: { size: 2 } });
    await exporter.play(timers(3).map((record, ms) => ({ ...record, timestamp: 86_399_999 + ms })));
    expect(seen.map(({ body }) => body.match(/1970-01-\d\d/g))).toEqual([
      null,
      ['1970-01-01', '1970-01-02'],
      ['1970-01-02'],
    ]);
    const names = ['flush_duration_seconds', 'failed_flush_total', 'bulk_memory_size'];
    expect(names.map((name) => exporter.metrics.value(`zeebe_elasticsearch_exporter_${name}`))).toEqual([
      0.5,
      0,
      seen[2].body.length,
    ]);
  });

  test('given a partition whose sequences exceed 2^53, then they are exact, and only events are sent', async () => {
    const { seen, url } = await answering(() => ({}));
    const exporter = await start({ url }, { partitionId: 5 });
    await exporter.play([
      exampleRecord('JOB', { partitionId: 5, position: 7, recordType: 'COMMAND' }),
      exampleRecord('JOB', { partitionId: 5, position: 8 }),
      exampleRecord('JOB', { partitionId: 5, position: 9 }),
    ]);
    const bulk = seen.find(isBulk);
    expect(bulk?.headers['content-type']).toBe('application/x-ndjson');
    const lines = bulk?.body.split('\n') ?? [];
    expect(lines).toHaveLength(5);
    expect(lines[0]).toBe(
      '{"index":{"_index":"zeebe-record_job_8.3.13_2023-11-14","_id":"5-8","routing":"5"}}',
    );
    expect(lines[1]).toMatch(/^\{"position":8,.*,"sequence":11258999068426241\}$/);
    expect(lines[3]).toMatch(/,"sequence":11258999068426242\}$/);
    expect(Buffer.from(exporter.last.metadata ?? []).toString()).toBe(
      '{"recordCountersByValueType":{"JOB":2},"position":9,"floor":0}',
    );
  });
});

describe('a server that does not take records', () => {
  test('given several addresses, then a dead and a failing one are passed over', async () => {
    const failing = await answering(() => ({ status: 503, body: {} }));
    const healthy = await answering(() => ({}));
    const port = await freePort();
    const exporter = await start({ url: `http://127.0.0.1:${port},${failing.host}, ${healthy.url}/` });
    await exporter.play(timers(3));
    expect(exporter.last.position).toBe(3);
    expect(healthy.seen.filter(isBulk)).toHaveLength(1);
  });

  test('given two addresses, then they take turns, but one that has failed is left out for a minute', async () => {
    const [asked, statuses] = [[], []];
    const { url } = await answering((seen) => {
      if (isBulk(seen)) asked.push(seen.headers.authorization && atob(seen.headers.authorization.slice(6)));
      return { status: statuses.shift() };
    });
    const exporter = await start({
      url: ['ana:p%40', 'bob'].map((user) => url.replace('//', `//${user}@`)).join(),
      bulk: { size: 1 },
    });
    const [ANA, NOBODY] = ['ana:p@', undefined];
    const turnsUpTo = (position) => exporter.play(timers(position)).then(() => asked.splice(0));
    expect(await turnsUpTo(2)).toEqual([NOBODY, ANA]);
    statuses.push(503);
    expect(await turnsUpTo(6)).toEqual([NOBODY, ANA, ANA, ANA, ANA]);
    await exporter.pass(60_000);
    expect(await turnsUpTo(8)).toEqual([NOBODY, ANA]);
    // Each address is tried once, and none after an error that is the request's.
    statuses.push(502, 504, 429);
    for (const status of [504, 429]) await expect(turnsUpTo(9)).rejects.toThrow(`answered ${status}`);
    expect(await turnsUpTo(10)).toEqual([NOBODY, ANA, ANA, NOBODY, NOBODY]);
  });

  test('given a user, then requests carry it; a refusal says what to do', async () => {
    const server = await answering(() => ({
      status: 401,
      body: { error: { type: 'security', reason: 'no' } },
    }));
    const exporter = await start({
      url: server.url,
      index: {},
      authentication: { username: 'me', password: 123 },
    });
    await expect(exporter.play(timers(1))).rejects.toThrow(
      /^Failed to put component template: .*answered 401: security: no\. Check user, password/,
    );
    expect(server.seen[0]?.headers.authorization).toBe(`Basic ${Buffer.from('me:123').toString('base64')}`);
  });

  test.each([3, 4])(
    'given a request that is too large, then it goes in parts, and only the large record %i is refused',
    async (large) => {
      const server = await answering((seen) => ({
        status: seen.body.includes(`"position":${large},`) ? 413 : 200,
      }));
      const exporter = await start({ url: server.url });
      await exporter.play(timers(5));
      expect(exporter.refused).toMatchObject([{ position: large }]);
      const taken = server.seen.filter((seen) => isBulk(seen) && !seen.body.includes(`"position":${large},`));
      expect(taken.flatMap(({ body }) => body.match(/"_id":"[^"]+"/g))).toEqual(
        [1, 2, 3, 4, 5].filter((position) => position !== large).map((position) => `"_id":"1-${position}"`),
      );
    },
  );

  test('given a full disk, then nothing is refused for good, and the failure is counted', async () => {
    const error = { type: 'cluster_block_exception', reason: 'disk usage exceeded flood-stage watermark' };
    const blocked = {
      errors: true,
      items: [{ index: { status: 429, error } }, { index: { status: 429, error } }],
    };
    const server = await answering((seen) => (isBulk(seen) ? { body: blocked } : {}));
    const exporter = await start({ url: server.url });
    await expect(exporter.play(timers(2))).rejects.toThrow(
      'Failed to flush bulk request: [Failed to flush 2 item(s) of bulk request [type: cluster_block_exception, reason: disk usage exceeded flood-stage watermark]]. Free disk space',
    );
    expect(exporter.last.position).toBe(-1);
    expect(exporter.metrics.value('zeebe_elasticsearch_exporter_failed_flush_total')).toBe(1);
    expect(exporter.metrics.observations('zeebe_elasticsearch_exporter_bulk_size')).toEqual([2]);
  });

  test('given a server that never answers, then the request ends, and the reason names the time', async () => {
    const silent = createServer().listen(0, '127.0.0.1');
    await once(silent, 'listening');
    onTestFinished(() => {
      silent.closeAllConnections();
      silent.close();
    });
    const { port } = silent.address() as AddressInfo;
    const exporter = await start({ url: `http://127.0.0.1:${port}`, requestTimeoutMs: 50 });
    await expect(exporter.play(timers(1))).rejects.toThrow('cannot be reached: no response within 50 ms');
  });

  test('given no server at all, then the reason names address and cause', async () => {
    const port = await freePort();
    const exporter = await start({ url: `127.0.0.1:${port}` });
    await expect(exporter.play(timers(1))).rejects.toThrow(
      new RegExp(`http://127.0.0.1:${port} cannot be reached: connect ECONNREFUSED`),
    );
  });
});

test.each([
  [{ index: { prefix: 'a_b' } }, 'Elasticsearch prefix must not contain underscore. Current value: a_b'],
  [{ index: { prefix: 'logs*' } }, 'Elasticsearch prefix must not be empty, begin with - or +, or contain *'],
  [{ index: { numberOfShards: 0 } }, 'Elasticsearch numberOfShards must be >= 1. Current value: 0'],
  [{ index: { numberOfReplicas: '-1' } }, 'Elasticsearch numberOfReplicas must be >= 0. Current value: -1'],
  [
    { retention: { minimumAge: '1 day' } },
    "Elasticsearch minimumAge '1 day' must match pattern '^[0-9]+[dhms]$', but didn't.",
  ],
  [{ url: 'ftp://x' }, /addresses like http:\/\/localhost:9200 .* address 1 is not/],
  [{ url: 'http://a,,http://b' }, /address 2 is not/],
])('given the arguments %j, then the start fails and says why', async (args, message) => {
  await expect(start(args)).rejects.toThrow(message);
});

test.each([
  [{ index: { numberOfShards: 1, numberOfReplicas: 0 }, bulk: { memoryLimit: 104_857_600 } }, []],
  [{ bulk: { memoryLimit: 104_857_601 } }, ['bulk.memoryLimit']],
  [{ retention: { enabled: true } }, ['retention']],
])('given the arguments %j, then the start warns of %j', async (args, names) => {
  const { messages } = await start({ url: 'https://search.test', ...args });
  expect(messages.map((message) => message.split(' ')[2])).toEqual(names);
});

test('by default, a bulk has 1,000 records or five times as many, and waits for five seconds', () => {
  const [setBatchLimits, setFilter] = [vi.fn(), vi.fn()];
  const configuration = new ExporterConfiguration('search', {});
  new ElasticsearchExporter().configure({
    configuration,
    metrics: new RecordedMetrics(),
    setFilter,
    setBatchLimits,
  });
  expect(setBatchLimits).toHaveBeenCalledWith({
    records: 1000,
    waitingRecords: 5000,
    jsonLength: 10_485_760,
    delayMs: 5000,
  });
  expect(['JOB', 'JOB_BATCH'].filter(setFilter.mock.lastCall[0].acceptValue)).toEqual(['JOB']);
});

test('given a malformed address, then the error has its number and not its password', async () => {
  await expect(start({ url: 'a.test,http://ana:hu#sh@b.test' })).rejects.toThrow(
    /commas, but address 2 is not\.$/,
  );
});

test('given a server that takes two documents at a time, then each retry continues with the missing ones', async () => {
  const stored: string[] = [];
  const { url } = await answering((seen) => {
    if (!isBulk(seen)) return {};
    const documents = [...seen.body.matchAll(/"position":(\d+),.*"sequence":(\d+)}/g)];
    stored.push(...documents.slice(0, 2).map(([, position, sequence]) => `${position}:${sequence}`));
    const rejected = { status: 429, error: { type: 'es_rejected_execution_exception' } };
    const items = documents.map((_, place) => ({ index: place < 2 ? { status: 201 } : rejected }));
    return { body: { errors: documents.length > 2, items } };
  });
  const [exporter, records] = [await start({ url }), timers(5)];

  await expect(exporter.play(records)).rejects.toThrow('3 item(s)');
  await expect(exporter.play(records)).rejects.toThrow('1 item(s)');
  await exporter.play(records);

  expect(stored).toEqual([1, 2, 3, 4, 5].map((position) => `${position}:${2 ** 51 + position}`));
});
