import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { garbled } from '@grevy/test-support/network/garbled-bytes';
import { openRecordSource, SortedSpill, type RecordSource } from '../../src/index.js';

const DAY_MS = 86_400_000;

function line(position: number, fields: object = {}): string {
  const record = {
    position,
    partitionId: 1,
    key: -1,
    timestamp: 0,
    recordType: 'EVENT',
    valueType: 'SIGNAL',
  };
  return JSON.stringify({ ...record, intent: 'BROADCASTED', value: {}, ...fields });
}

function folderWith(files: Record<string, string | Buffer>): string {
  const folder = mkdtempSync(join(tmpdir(), 'grevy-records-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'more'));
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  return folder;
}

async function open(locations: string[], options = {}): Promise<RecordSource> {
  const source = await openRecordSource(locations, options);
  onTestFinished(() => source.close());
  return source;
}

async function positionsOf(source: RecordSource, partitionId = 1, selection = {}): Promise<number[]> {
  const positions = [];
  for await (const { position } of source.read(partitionId, selection)) positions.push(position);
  return positions;
}

async function findingsOf(...lines: string[]): Promise<string[]> {
  const source = await open([folderWith({ a: lines.join('\n') })]);
  for (const { partitionId } of source.partitions) await positionsOf(source, partitionId);
  return source.findings().map(({ kind, reason }) => `${kind}:${reason.split(':').at(-1)}`);
}

describe('files of records', () => {
  tableTest([
    ['lines', `${line(1)}\n${line(2)}\n`],
    ['a list', `[${line(1)},${line(2)}]`],
    ['gzip', gzipSync(`${line(1)}\n${line(2)}\n`)],
  ])('are read or named in the error if they are garbled: %s', async (_, valid) => {
    const read = async (content) => positionsOf(await open([folderWith({ content })]));
    for (const copy of await garbled(valid))
      await read(copy).catch((error: unknown) =>
        expect(error.message).toMatch(/grevy-records-|^The record at position/),
      );

    expect(await read(valid)).toEqual([1, 2]);
  });

  it('give each partition in order and without repeats, whatever has written them', async () => {
    const source = await open([
      folderWith({
        'dump.gz': gzipSync([9, 2].map((at) => `{"_index":"i","_source":${line(at)}}\n`).join('')),
        'more/kcat': `${JSON.stringify({ topic: 't', payload: line(5) })}\n{"position":2}\t${line(2)}\n`,
        'windows.jsonl': Buffer.from(`\uFEFF${line(1)}\r\n\r\n${line(4, { partitionId: 2 })}\r\n`, 'utf16le'),
        'list.json': `[\n${line(7, { value: { signalName: '],"\\' } })},\n${line(3)}\n]\n`,
        'cut.jsonl': `${line(8)}\n${line(10).slice(0, 30)}`,
        'README.md': '# Our records\n',
      }),
    ]);
    expect(source.partitions).toEqual([
      { partitionId: 1, lastPosition: 9 },
      { partitionId: 2, lastPosition: 4 },
    ]);
    expect(await positionsOf(source)).toEqual([1, 2, 3, 5, 7, 8, 9]);
    expect(await positionsOf(source, 1, { afterPosition: 5 })).toEqual([7, 8, 9]);
    expect(await positionsOf(source, 1, { valueTypes: ['JOB'] })).toEqual([]);
    expect(source.findings().map(({ kind }) => kind)).toEqual(['truncated-file', 'skipped-file']);
  });

  it('of zdb belong to the partition of their keys', async () => {
    const entry = `{"position":1,"key":${2n * 2n ** 51n + 1n},"recordType":"EVENT","valueType":"MESSAGE","intent":"EXPIRED","recordValue":{}}`;
    const source = await open([
      folderWith({ log: `{ "records" : [ {"index":1,"term":1}, {"index":2,"entries":[${entry}]} ] }` }),
    ]);
    expect(await positionsOf(source, 2)).toEqual([1]);
  });

  it.each([
    [`${line(1)}\n{"oops\n${line(2)}\n`, /line 2 is no record/],
    [gzipSync(line(1)).subarray(0, 40), /compressed data breaks off/],
    [`[${line(1)},`, /breaks off behind item 1/],
    ['', /There are no records/],
  ])('that are damaged are named with the cause (%#)', async (content, message) => {
    await expect(open([join(folderWith({ a: content }), 'a')])).rejects.toThrow(message);
  });

  it('may be the indented pages of a search, of which none may be missing', async () => {
    const page = (at: number) =>
      JSON.stringify({ hits: { total: { value: 2 }, hits: [{ _source: JSON.parse(line(at)) }] } }, null, 2);
    expect(await positionsOf(await open([folderWith({ a: `${page(1)}\n${page(2)}` })]))).toEqual([1, 2]);
    expect(await findingsOf(page(1), page(2))).toEqual([]);
    expect(await findingsOf(page(1))).toEqual([
      expect.stringContaining('found 2 records, but the files have only 1'),
    ]);
  });

  it('with rounded keys are rejected with that cause', async () => {
    const lines = ['SEQUENCE_FLOW_TAKEN', 'ELEMENT_ACTIVATING'].map((intent, index) =>
      line(index + 1, { partitionId: 4, valueType: 'PROCESS_INSTANCE', intent, key: 2 ** 53 + (5 + index) }),
    );
    await expect(findingsOf(...lines)).rejects.toThrow('has rounded the keys');
  });

  it('of two installations are not mixed', async () => {
    await expect(findingsOf(line(1), line(1, { timestamp: 5 }))).rejects.toThrow(
      /two different records at position 1/,
    );
  });
});

describe('findings', () => {
  const task = {
    valueType: 'PROCESS_INSTANCE',
    intent: 'ELEMENT_ACTIVATED',
    value: { bpmnElementType: 'SERVICE_TASK' },
  };
  const job = { valueType: 'JOB', intent: 'CREATED' };
  const on = (day: number, fields = {}) => ({ timestamp: day * DAY_MS, ...fields });

  it('name a value type that is missing, on one day or always', async () => {
    expect(await findingsOf(line(1, task))).toEqual(['missing-value-types: JOB.']);
    expect(await findingsOf(line(1, task), line(2, job), line(3, on(1, task)))).toEqual([
      'missing-indices: JOB on 1970-01-02.',
    ]);
  });

  it('name an empty day, unless positions or sequence numbers prove that the source was idle', async () => {
    expect(await findingsOf(line(1), line(5, on(2)))).toEqual(['missing-days: 1970-01-02.']);
    expect(await findingsOf(line(1), line(2, on(2)))).toEqual([]);
    expect(
      await findingsOf(line(1, { sequence: 2 ** 51 + 1 }), line(5, on(2, { sequence: 2 ** 51 + 2 }))),
    ).toEqual([]);
  });

  it('name missing partitions and unknown records, but not the bookkeeping of Zeebe', async () => {
    const unknown = [
      line(1, { partitionId: 2, valueType: 'WEATHER' }),
      line(2, { partitionId: 2, valueType: 'USAGE_METRIC' }),
    ];
    expect(await findingsOf(...unknown)).toEqual(['missing-partitions: 1.', 'unknown-records: WEATHER.']);
  });
});

describe('a search server', () => {
  async function serverWith(responses: [number, string][]) {
    const requests: string[] = [];
    const server = createServer((request, response) => {
      requests.push(`${request.url?.split('?')[0]} ${request.headers.authorization}`);
      const [status, body] = responses.shift() ?? [404, ''];
      request.resume().on('end', () => response.writeHead(status).end(body));
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => void server.close().closeAllConnections());
    return { url: `http://127.0.0.1:${server.address().port}`, requests };
  }
  const PARTITIONS =
    '{"_shards":{},"aggregations":{"partitions":{"buckets":[{"key":1,"position":{"value":2.0},"timestamp":{"value":0}}]}}}';
  const page = (failed: number, ...positions: number[]) =>
    `{"_shards":{"failed":${failed}},"hits":{"hits":[${positions.map((at) => `{"_source":${line(at)},"sort":[${at}]}`)}]}}`;

  it('is asked again while it is overloaded or a shard fails', async () => {
    const { url, requests } = await serverWith([
      [200, PARTITIONS],
      [429, ''],
      [200, page(1, 2)],
      [200, page(0, 1, 2)],
    ]);
    const source = await open([`${url}/es/`], { apiKey: 'k', indexPrefix: 'mine', retryDelayMs: 1 });
    expect(await positionsOf(source)).toEqual([1, 2]);
    expect(requests).toEqual(Array(4).fill('/es/mine_*/_search ApiKey k'));
  });

  it('is asked for more after a short page', async () => {
    const { url } = await serverWith([
      [200, PARTITIONS],
      [200, page(0, 1)],
      [200, page(0, 2)],
    ]);
    expect(await positionsOf(await open([url]))).toEqual([1, 2]);
  });

  it('that rejects the password is named without it', async () => {
    const { url, requests } = await serverWith([[401, '{"error":{"reason":"unable to authenticate"}}']]);
    await expect(open([url.replace('//', '//ann:s%40cret@')])).rejects.toThrow(
      `${url} responded with status 401 (unable to authenticate). Pass --source-user`,
    );
    expect(requests).toEqual([`/zeebe-record_*/_search Basic ${btoa('ann:s@cret')}`]);
  });
});

it('sorts more lines than fit into memory, and keeps the order of equal ones', () => {
  const spill = new SortedSpill(10);
  onTestFinished(() => spill.close());
  const lines = Array.from({ length: 900 }, (_, index) => ({
    order: (index * 37) % 101,
    text: `ä ${index}`,
  }));
  for (const { order, text } of lines) spill.add(1, order, text);
  expect([...spill.read(1)]).toEqual(lines.toSorted((one, other) => one.order - other.order));
});
