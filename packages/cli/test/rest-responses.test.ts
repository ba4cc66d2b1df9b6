// Failures of the REST API, and the download of `grevy history export`, against a mock of the transport.
import { readdirSync, readFileSync } from 'node:fs';
import { GatewayError, RestTransport } from '@grevy/client';
import { describe, expect, it } from 'vitest';
import { RestClient } from '../src/rest/rest-client.js';
import { containing, grevy } from './mock-api.js';
import { inFolderWith, onTerminal, progressOf, stub } from './mock-process.js';

const response = (text: string, status = 200) => ({
  status,
  body: Buffer.from(text),
  error: status === 200 ? undefined : {},
});
const lost = (code: string, cause?: Error) => new GatewayError('call', code, 'Lost', [], false, { cause });

it.each([
  [lost('DEADLINE_EXCEEDED'), 'Lost.\nAllow more time with --requestTimeout'],
  [lost('OUT_OF_RANGE'), 'Lost; request fewer rows with --limit.'],
  [lost('UNAVAILABLE', Object.assign(new Error('Reset'), { code: 'ECONNRESET' })), 'at here (ECONNRESET).'],
  [lost('UNAVAILABLE', new Error('Reset')), 'not reachable at here (Reset).'],
  [response('<html>'), 'is not a Grevy server'],
  [response('null', 502), 'is not a Grevy server'],
  [response('{"title":"UNAUTHORIZED","detail":"Who"}', 401), /^Who \(UNAUTHORIZED\)\n./],
])('says what to do about a failed request (%#)', async (outcome, text) => {
  const send = async () => (outcome instanceof Error ? Promise.reject(outcome) : outcome);
  await expect(new RestClient({ root: 'here', send }).send('GET', '/a')).rejects.toThrow(text);
});

it('warns that a change may have been made when its response is lost', async () => {
  const rest = new RestClient({ root: 'here', send: () => Promise.reject(lost('DEADLINE_EXCEEDED')) });
  await expect(rest.send('POST', '/signals/broadcast')).rejects.toThrow('Check before you repeat it.');
});

it('takes an empty response, and reads the clock of the server from it', async () => {
  stub(Date, 'now', () => 1_000);
  const rest = new RestClient({
    send: async () => ({ ...response(''), date: new Date(5_000).toUTCString() }),
  });
  expect([await rest.send('GET', '/a'), rest.clockAheadMs]).toEqual([undefined, 4_000]);
});

describe('grevy history export', () => {
  const CSV = ['', 'key\n"a\n', 'b"\n', '2\n'];
  function serve(pieces, contentType = 'text/csv', health = {}) {
    inFolderWith();
    async function* bytes() {
      for (const piece of pieces) yield piece instanceof Error ? Promise.reject(piece) : Buffer.from(piece);
    }
    return stub(RestTransport.prototype, 'send', async ({ isStreamed }) =>
      isStreamed ? { ...response(''), contentType, stream: bytes() } : response(JSON.stringify(health)),
    ).mock.calls;
  }

  it('writes the file, and counts neither the header nor a line break in a value', async () => {
    onTerminal();
    const calls = serve(CSV);
    const result = await grevy(
      'history export instances process:order -o a.CSV --variables a,b --variables c',
    );
    expect([result.lines, readFileSync('a.CSV', 'utf8')]).toEqual([
      ['Wrote 2 instances to a.CSV'],
      CSV.join(''),
    ]);
    expect(progressOf(result)).toEqual(['0 instances', '1 instance', '2 instances', '']);
    expect(JSON.parse(calls[1][0].body)).toEqual({
      filter: { processDefinitionId: 'order' },
      variableNames: ['a', 'b', 'c'],
      format: 'csv',
    });
  });

  it.each([
    ['- --format jsonl', '"\\""\n2\n', expect.stringMatching(/^The history of this server has gaps/)],
    ['a.jsonl --json', containing('"rows": 2'), ''],
  ])('shows no progress with -o %s, and tells people of gaps', async (flags, stdout, stderr) => {
    onTerminal();
    serve(['"\\""\n2\n'], 'application/x-ndjson', { missingHistory: [{}] });
    expect(await grevy(`history export event-log -o ${flags} --requestTimeout 1m`)).toMatchObject({
      exitCode: 0,
      stdout,
      stderr,
    });
  });

  it.each([
    ['a.csv', /^grevy: The export broke off after 2 events \(Cut\), so a.csv was not written/],
    ['-', /so the output is incomplete/],
    ['none/a.csv', /^grevy: Cannot write none/],
    ['a.jsonl', /is not a Grevy server/],
    ['a.xlsx', /An export is CSV or JSON lines/],
  ])('leaves no file when the export to %s fails', async (file, message) => {
    serve([...CSV, new Error('Cut')]);
    expect((await grevy(`history export event-log -o ${file}`)).stderr).toMatch(message);
    expect(readdirSync('.')).toEqual([]);
  });
});
