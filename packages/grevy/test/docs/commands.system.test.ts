// The commands that the manual gives for look-up, in blocks of `sh`: each is typed as it stands, at a server that has the example,
// and succeeds. What a comment below it shows is what it prints.
import { execFile } from 'node:child_process';
import { mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ENTRIES } from '../run-program.js';
import { startServer, type RunningServer } from '../running-server.js';

const run = promisify(execFile);
const DOCS = fileURLToPath(new URL('../../../../docs/', import.meta.url));
/** Those need a key that the reader has found before, or run until they are stopped. */
const TRIED_ELSEWHERE = /\bKEY\b|grevy start/;

interface Command {
  readonly text: string;
  readonly output: string | undefined;
}

async function commandsOf(page: string): Promise<readonly Command[]> {
  const blocks = (await readFile(join(DOCS, page), 'utf8')).matchAll(/^```sh\n(.*?)^```$/gms);
  const lines = [...blocks].flatMap(([, block = '']) => block.trimEnd().split('\n'));
  return lines.flatMap((text, index) => {
    if (text.startsWith('#') || TRIED_ELSEWHERE.test(text)) return [];
    return [{ text, output: /^# (.*)$/.exec(lines[index + 1] ?? '')?.[1] }];
  });
}

let server: RunningServer;
let directory: string;
beforeAll(async () => {
  server = await startServer(['--ephemeral']);
  directory = await mkdtemp(join(tmpdir(), 'grevy-commands-'));
  await writeFile(join(directory, 'application.yaml'), 'zeebe.log.level: info\n');
  await type('grevy example > order.bpmn && grevy deploy order.bpmn');
});
afterAll(() => server.stop());

async function type(command: string): Promise<string> {
  const functions = `grevy() { "${process.execPath}" "${ENTRIES.grevy}" "$@"; }; npx() { "$@"; }`;
  const text = command.replaceAll('localhost:8080', server.restAddress);
  const env = {
    PATH: process.env['PATH'],
    HOME: directory,
    ZEEBE_ADDRESS: server.address,
    ZEEBE_REST_ADDRESS: `http://${server.restAddress}`,
  };
  const { stdout } = await run('bash', ['-c', `${functions}\n${text}`], { cwd: directory, env });
  return stdout;
}

describe.each(['reference/cli.md', 'reference/rest.md', 'guides/production.md'])('docs/%s', async (page) => {
  const commands = await commandsOf(page);

  it.each(commands)('$text', { timeout: 60_000 }, async ({ text, output }) => {
    const printed = await type(text);
    if (output !== undefined) expect(printed.trimEnd()).toBe(output);
    // So the API begins a refusal.
    else expect(printed).not.toContain('"about:blank"');
  });
});
