import { exampleRecord, exampleRecords, PlayedExporter } from '@grevy/exporter-api/testing';
import { ElasticsearchExporter } from '@grevy/exporter-elasticsearch';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import {
  startSearchServer,
  type SearchServer,
  type SearchServerKind,
} from '@grevy/test-support/servers/search-server';
import { OpensearchExporter } from '../../packages/exporters/opensearch/src/opensearch-exporter.js';

const EXPORTERS = { elasticsearch: ElasticsearchExporter, opensearch: OpensearchExporter };

// New indices take these servers seconds on a busy machine.
vi.setConfig({ testTimeout: 120_000 });

interface Hit {
  readonly _index: string;
  readonly _id: string;
  readonly _routing: string;
  readonly _source: Record<string, unknown>;
}

describe.each(['opensearch', 'elasticsearch'] satisfies SearchServerKind[])('%s', (kind) => {
  const Exporter = EXPORTERS[kind];
  let server: SearchServer | string;
  beforeAll(async () => {
    server = await startSearchServer(kind);
    if (typeof server === 'string') console.warn(`Skipped: ${server}`);
  }, 400_000);
  afterAll(async () => {
    if (typeof server !== 'string') await server.stop();
  });

  async function ask(
    path: string,
    body?: object,
  ): Promise<{ readonly hits: { readonly hits: readonly Hit[] } }> {
    if (typeof server === 'string') throw new Error(server);
    const response = await fetch(`${server.url}${path}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    });
    return (await response.json()) as { readonly hits: { readonly hits: readonly Hit[] } };
  }

  async function put(path: string, body: object): Promise<void> {
    if (typeof server === 'string') throw new Error(server);
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(`${server.url}${path}`, {
      method: 'PUT',
      headers,
      body: JSON.stringify(body),
    });
    expect(response.status, await response.text()).toBe(200);
  }

  const everyValueType = Object.fromEntries(
    ['checkpoint', 'jobBatch', 'messageBatch', 'processEvent', 'processInstanceBatch'].map((name) => [
      name,
      true,
    ]),
  );

  test('given every value type with every field, then all are indexed under the strict templates', async (context) => {
    if (typeof server === 'string') return context.skip(server);
    const args = { url: server.url, index: { prefix: 'every', ...everyValueType } };
    const exporter = await PlayedExporter.start(new Exporter(), { args, partitionId: 3 });
    const records = exampleRecords(3);
    await exporter.play(records);
    expect(exporter.refused).toEqual([]);

    await ask('/every*/_refresh');
    const { hits } = (await ask('/every*/_search', { size: 100, sort: ['position'] })).hits;
    const unknown = ['PROCESS_INSTANCE_RESULT', 'PROCESS_INSTANCE_MIGRATION'];
    expect(hits.map(({ _source }) => _source['valueType'])).toEqual(
      records.map(({ valueType }) => valueType).filter((valueType) => !unknown.includes(valueType)),
    );
    expect(new Set(hits.map(({ _routing }) => _routing))).toEqual(new Set(['3']));
  });

  test('given the record format 8.9, then every value type is indexed with all its fields', async (context) => {
    if (typeof server === 'string') return context.skip(server);
    const args = { url: server.url, index: { prefix: 'newer', numberOfShards: 1, ...everyValueType } };
    const exporter = await PlayedExporter.start(new Exporter(), { args, recordFormat: '8.9' });
    const records = exampleRecords(1, '8.9').filter(
      ({ valueType }) => valueType !== 'PROCESS_INSTANCE_RESULT',
    );
    await exporter.play(records);
    expect(exporter.refused).toEqual([]);

    await ask('/newer*/_refresh');
    const { hits } = (await ask('/newer*_8.9.0_*/_search', { size: 100, sort: ['position'] })).hits;
    expect(hits.map(({ _source }) => _source['valueType'])).toEqual(
      records.map(({ valueType }) => valueType),
    );
  });

  test('given readers that ask by sequence, then they get all in order, and a repetition changes nothing', async (context) => {
    if (typeof server === 'string') return context.skip(server);
    const args = { url: server.url, bulk: { size: 7 }, index: { prefix: 'readers' } };
    const jobs = Array.from({ length: 50 }, (_, index) =>
      exampleRecord('JOB', { position: index + 1, operationReference: 7n }),
    );
    const exporter = await PlayedExporter.start(new Exporter(), { args });
    await exporter.play(jobs.slice(0, 30));
    const { last } = exporter;
    await exporter.play(jobs.slice(30, 40));
    // A crash: what came after the stored position comes again.
    const restarted = await PlayedExporter.start(new Exporter(), { args, last });
    await restarted.play(jobs);

    await ask('/readers*/_refresh');
    const { hits } = (
      await ask('/readers-job/_search?routing=1', {
        size: 100,
        query: { range: { sequence: { gt: 2 ** 51 + 10, lte: 2 ** 51 + 50 } } },
        sort: ['sequence'],
      })
    ).hits;
    expect(hits.map(({ _id }) => _id)).toEqual(jobs.slice(10).map(({ position }) => `1-${position}`));
    expect(hits[0]?._index).toBe('readers_job_8.3.13_2023-11-14');
  });

  test('given a record that the mapping refuses, then it alone is refused, with the reason', async (context) => {
    if (typeof server === 'string') return context.skip(server);
    const args = { url: server.url, index: { prefix: 'refused' } };
    const exporter = await PlayedExporter.start(new Exporter(), { args });
    const tooLong = { bpmnProcessId: 'x'.repeat(40_000) };
    await exporter.play([
      exampleRecord('TIMER', { position: 1 }),
      exampleRecord('INCIDENT', { position: 2, value: tooLong }),
      exampleRecord('INCIDENT', { position: 3 }),
    ]);
    expect(exporter.refused).toEqual([
      { position: 2, reason: expect.stringMatching(/immense term.*bpmnProcessId/s) as string },
    ]);
    await ask('/refused*/_refresh');
    expect((await ask('/refused*/_search')).hits.hits).toHaveLength(2);
  });

  test('given free text that is too long for a term, then its record is indexed', async (context) => {
    if (typeof server === 'string') return context.skip(server);
    const args = { url: server.url, index: { prefix: 'long' } };
    const exporter = await PlayedExporter.start(new Exporter(), { args });
    const text = 'x'.repeat(40_000);
    await exporter.play([
      exampleRecord('DECISION_EVALUATION', { position: 1, value: { evaluationFailureMessage: text } }),
      exampleRecord('MESSAGE', { position: 2, value: { name: text, messageId: text } }),
      exampleRecord('PROCESS_MESSAGE_SUBSCRIPTION', { position: 3, value: { correlationKey: text } }),
    ]);
    expect(exporter.refused).toEqual([]);
  });

  test('given a cluster at its shard limit, then records wait until the limit is raised', async (context) => {
    if (typeof server === 'string') return context.skip(server);
    const args = { url: server.url, index: { prefix: 'shards' } };
    const exporter = await PlayedExporter.start(new Exporter(), { args });
    await exporter.play([exampleRecord('TIMER', { position: 1 })]);
    const limitShards = (limit: number | null) =>
      put('/_cluster/settings', { persistent: { 'cluster.max_shards_per_node': limit } });
    await limitShards(1);

    const jobs = [exampleRecord('JOB', { position: 2 })];
    const reason = { elasticsearch: 'maximum shards open', opensearch: 'maximum LOCAL_ONLY shards open' }[
      kind
    ];
    await expect(exporter.play(jobs).finally(() => limitShards(null))).rejects.toThrow(reason);

    await exporter.play(jobs);
    expect(exporter).toMatchObject({ refused: [], last: { position: 2 } });
  });

  test('given an index with another mapping, then the reason names index and field', async (context) => {
    if (typeof server === 'string') return context.skip(server);
    const index = 'other_timer_8.3.13_2023-11-14';
    const mappings = { dynamic: 'strict', properties: { position: { type: 'long' } } };
    await put(`/${index}`, { mappings });
    const args = { url: server.url, index: { prefix: 'other', createTemplate: false } };
    const exporter = await PlayedExporter.start(new Exporter(), { args });
    await exporter.play([exampleRecord('TIMER', { position: 1 })]);
    expect(exporter.refused).toEqual([
      {
        position: 1,
        reason: expect.stringMatching(
          `^the index ${index} refuses it: strict_dynamic.*sourceRecord`,
        ) as string,
      },
    ]);
  });

  test('given indices that are blocked for want of disk, then records wait, and the reason says what to do', async (context) => {
    if (typeof server === 'string') return context.skip(server);
    const args = { url: server.url, index: { prefix: 'full' } };
    const exporter = await PlayedExporter.start(new Exporter(), { args });
    await exporter.play([exampleRecord('TIMER', { position: 1 })]);
    const block = (isOn: true | null) =>
      put('/full*/_settings', { 'index.blocks.read_only_allow_delete': isOn });
    await block(true);

    const second = [exampleRecord('TIMER', { position: 2 })];
    await expect(exporter.play(second)).rejects.toThrow(
      /cluster_block_exception.*read-only-allow-delete.*Free disk space on the server/s,
    );
    expect(exporter.last.position).toBe(1);

    await block(null);
    await exporter.play(second);
    expect(exporter.last.position).toBe(2);
  });
});
