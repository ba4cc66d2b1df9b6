// `grevy replay --all` and `grevy import read` read a real OpenSearch and a real Elasticsearch, which the exporters have filled.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { createServer } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PlayedExporter } from '@grevy/exporter-api/testing';
import { ElasticsearchExporter } from '@grevy/exporter-elasticsearch';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { makeCertificate } from '@grevy/test-support/network/certificates';
import { run } from '@grevy/test-support/processes/run-in-process';
import { startSearchServer, type SearchServer } from '@grevy/test-support/servers/search-server';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { OpensearchExporter } from '../../packages/exporters/opensearch/src/opensearch-exporter.js';

vi.setConfig({ testTimeout: 180_000 });

const DAY_MS = 86_400_000;
/** Its keys exceed 2^53. */
const PARTITION = 5;
/** More records than one page has. */
const ORDERS_PER_DAY = 20;

const ORDER = modelToXml(`process order
  start: startEvent
  charge: serviceTask type=charge
  f1: start -> charge`);

/** Three days from 1 May 2024 on. Each order ends on the day of its start. */
function threeDays() {
  const driver = new EngineDriver({ partitionId: PARTITION, environment: { partitionId: PARTITION } });
  const deployer = new EngineDriver();
  deployer.deploy([{ resourceName: 'order.bpmn', resource: Buffer.from(ORDER) }]);
  const created = deployer.records.find(({ valueType }) => valueType === 'PROCESS');
  driver.state.processDefinitions.put(created.key, { value: created.value, deleting: false });
  driver.state.commit();
  for (let day = 0; day < 3; day++) {
    for (let order = 0; order < ORDERS_PER_DAY; order++) {
      driver.send('PROCESS_INSTANCE_CREATION', 'CREATE', -1, {
        processDefinitionKey: created.key,
        variables: '{"id":9007199254740993}',
      });
    }
    for (const [key] of [...driver.state.jobs.entries()])
      driver.send('JOB', 'COMPLETE', key, { variables: '{"isPaid":true}' });
    driver.advance(DAY_MS);
  }
  return { 1: deployer.records, [PARTITION]: driver.records };
}

describe.each([
  ['opensearch', OpensearchExporter],
  ['elasticsearch', ElasticsearchExporter],
] as const)('%s', (kind, Exporter) => {
  const folder = mkdtempSync(join(tmpdir(), 'grevy-shadow-'));
  let server: SearchServer | string;
  const call = async (method: string, path: string, body?: string) => {
    const response = await fetch(`${server.url}/${path}`, {
      method,
      body,
      headers: { 'content-type': 'application/json' },
    });
    const text = await response.text();
    expect(response.status, text).toBeLessThan(300);
    return text;
  };
  const replay = (url: string, args: readonly string[] = [], env = {}, prefix = 'shop') =>
    run(
      'grevy',
      [
        'replay',
        '--all',
        url,
        '--index-prefix',
        prefix,
        '--json',
        '--report',
        join(folder, 'report.html'),
        ...args,
      ],
      { env },
    );
  const reportOf = async () => {
    const { stdout, stderr, exitCode } = await replay(server.url);
    expect(stderr).toBe('');
    const { total, findings } = JSON.parse(stdout);
    return {
      exitCode,
      total,
      findings: Object.fromEntries(findings.map(({ kind, reason }) => [kind, reason.split(': ').at(-1)])),
    };
  };

  beforeAll(async () => {
    server = await startSearchServer(kind);
    if (typeof server === 'string') return;
    for (const [partitionId, records] of Object.entries(threeDays())) {
      const args = { url: server.url, index: { prefix: 'shop', numberOfShards: 1 } };
      const exporter = await PlayedExporter.start(new Exporter(), { args, partitionId: Number(partitionId) });
      await exporter.play(records);
      await exporter.stop();
    }
    await call('POST', '_refresh');
  }, 400_000);
  afterAll(async () => {
    if (typeof server !== 'string') await server.stop();
    rmSync(folder, { recursive: true });
  });

  test('repeats every instance once, although an upgrade has exported records again', async (context) => {
    if (typeof server === 'string') return context.skip(server);
    const found = await call('POST', 'shop_job_*/_search?size=1000&filter_path=hits.hits._source');
    const documents = found
      .slice('{"hits":{"hits":[{"_source":'.length, -'}]}}'.length)
      .split('},{"_source":');
    expect(documents).toHaveLength(6 * ORDERS_PER_DAY);
    await call(
      'POST',
      'shop_job_8.4.0_2024-05-03/_bulk?refresh=true',
      documents.map((each) => `{"index":{}}\n${each}\n`).join(''),
    );

    expect(await reportOf()).toEqual({
      exitCode: 0,
      total: expect.objectContaining({
        alike: 3 * ORDERS_PER_DAY,
        different: 0,
        notRepeated: 0,
        incomplete: 0,
      }),
      findings: { 'missing-partitions': '2, 3, 4.' },
    });
    await call('DELETE', 'shop_job_8.4.0_2024-05-03');
  });

  test('is reached over TLS with a private CA and a password, and only searches', async (context) => {
    if (typeof server === 'string') return context.skip(server);
    const certificate = makeCertificate(join(folder, 'tls'), { host: 'IP:127.0.0.1' });
    const calls = new Set<string>();
    const proxy = createServer(certificate, (incoming, response) => {
      const { method, url, headers } = incoming;
      if (headers.authorization !== `Basic ${btoa('ann:secret')}`) return void response.writeHead(401).end();
      calls.add(`${method} ${url.split('?')[0]}`);
      incoming.pipe(
        request(server.url + url, { method, headers }, (reply) =>
          reply.pipe(response.writeHead(reply.statusCode, reply.headers)),
        ),
      );
    });
    await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => void proxy.close().closeAllConnections());
    writeFileSync(join(folder, 'ca.pem'), certificate.cert);
    const url = `https://127.0.0.1:${proxy.address().port}`;
    const trusted = ['--source-ca', join(folder, 'ca.pem')];

    expect((await replay(url)).stderr).toContain('--source-ca');
    expect((await replay(url, trusted)).stderr).toContain('--source-user');
    expect(
      (await replay(url, [...trusted, '--source-user', 'ann'], { GREVY_SOURCE_PASSWORD: 'secret' })).exitCode,
    ).toBe(0);
    expect([...calls]).toEqual(['POST /shop_*/_search']);
    expect((await replay(server.url, [], {}, 'other')).stderr).toContain(
      'no records in indices named other_*',
    );
  });

  test('names a missing index, and does not count its instances as alike', async (context) => {
    if (typeof server === 'string') return context.skip(server);
    await call('DELETE', 'shop_job_8.3.13_2024-05-02');
    expect(await reportOf()).toMatchObject({
      exitCode: 1,
      total: { alike: 2 * ORDERS_PER_DAY, different: 0, notRepeated: ORDERS_PER_DAY },
      findings: {
        'missing-indices': 'JOB on 2024-05-02.',
        'missing-records': 'JOB between 2024-05-01 and 2024-05-03.',
      },
    });
  });

  test('names a missing day', async (context) => {
    if (typeof server === 'string') return context.skip(server);
    await call('DELETE', 'shop_*_2024-05-02');
    expect(await reportOf()).toMatchObject({
      total: { alike: 2 * ORDERS_PER_DAY, notRepeated: 0 },
      findings: { 'missing-days': '2024-05-02.' },
    });
  });

  test('imports the running instances, and lets the check name a missing index and a missing day', async (context) => {
    if (typeof server === 'string') return context.skip(server);
    const driver = new EngineDriver();
    driver.deploy([{ resourceName: 'order.bpmn', resource: Buffer.from(ORDER) }]);
    for (let day = 0; day < 3; day++) {
      driver.create('order', '{"id":9007199254740993}');
      driver.advance(DAY_MS);
    }
    const args = { url: server.url, index: { prefix: 'open', numberOfShards: 1 } };
    const exporter = await PlayedExporter.start(new Exporter(), { args, partitionId: 1 });
    await exporter.play(driver.records);
    await exporter.stop();
    await call('POST', '_refresh');
    let bundles = 0;
    const checked = async (...options: string[]) => {
      const out = join(folder, `bundle-${bundles++}`);
      const read = [
        'read',
        server.url,
        '--index-prefix',
        'open',
        '--running-instances',
        '3',
        '--out',
        out,
        ...options,
      ];
      expect(await run('grevy', ['import', ...read])).toMatchObject({ exitCode: 0, stderr: '' });
      const { exitCode, stdout } = await run('grevy', ['import', 'check', out, '--json']);
      const { source, processes } = JSON.parse(stdout);
      const [{ exact, rejected }] = processes;
      return { exitCode, exact, rejected, kinds: source.map(({ kind }) => kind).sort() };
    };
    const whole = { exitCode: 0, exact: 3, rejected: 0, kinds: [] };
    const progress = ['--progress', join(folder, 'progress')];

    const found = await call('POST', 'open_job_*/_search?size=1&filter_path=hits.hits._source');
    const repeated = found.slice('{"hits":{"hits":[{"_source":'.length, -'}]}}'.length);
    await call('POST', 'open_job_8.4.0_2024-05-03/_doc?refresh=true', repeated);
    expect(await checked(...progress)).toEqual(whole);
    await call('DELETE', 'open_job_8.4.0_2024-05-03');

    await call('DELETE', 'open_job_8.3.13_2024-05-02');
    expect(await checked()).toEqual({
      exitCode: 1,
      exact: 0,
      rejected: 1,
      kinds: ['incomplete-source', 'missing-indices', 'missing-records'],
    });

    await call('DELETE', 'open_*_2024-05-02');
    expect(await checked()).toEqual({
      exitCode: 1,
      exact: 0,
      rejected: 0,
      kinds: ['incomplete-source', 'missing-days', 'missing-instances', 'missing-records'],
    });
    // The first reading has saved what retention has deleted since.
    expect(await checked(...progress)).toEqual(whole);
  });
});
