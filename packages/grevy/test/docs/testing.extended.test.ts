// docs/guides/testing.md, followed by a newcomer: what the page has installed, in a new folder, with the examples saved as it says.
import { execFile } from 'node:child_process';
import { mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, it } from 'vitest';
import { copyOfClone } from '../install/archives.js';
import { run } from '../run-program.js';
import { startServer } from '../running-server.js';
import { consoleSteps, type ConsoleStep } from './console-session.js';

const PATH = fileURLToPath(new URL('../../../../docs/guides/testing.md', import.meta.url));
const PAGE = await readFile(PATH, 'utf8');

/** All blocks of a language, in order. */
function examples(language: string): readonly string[] {
  return [...PAGE.matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\`$`, 'gms'))].map(
    ([, code = '']) => code,
  );
}

const SESSIONS = await consoleSteps(PATH);

/** What a reader types into a terminal, and what that prints. */
function session(words: string): ConsoleStep {
  const step = SESSIONS.find(({ command }) => command.includes(words));
  if (step === undefined) throw new Error(`The page has no '${words}'`);
  return step;
}

describe('docs/guides/testing.md', { timeout: 120_000 }, () => {
  let folder: string;

  async function shell(command: string): Promise<string> {
    // What npm and vitest tell the scripts that run the tests is none of the newcomer's business.
    const kept = Object.entries(process.env).filter(([name]) => !/^(npm_|node_|vitest)/i.test(name));
    const env = { ...Object.fromEntries(kept), NO_COLOR: '1' };
    const finished = promisify(execFile)('bash', ['-ec', command], { cwd: folder, env });
    const { stdout } = await finished.catch((error: unknown) => {
      const { stdout: printed = '', stderr = '' } = error as { stdout?: string; stderr?: string };
      throw new Error(`${command}\n${printed}\n${stderr}`, { cause: error });
    });
    return stdout;
  }

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'grevy-testing-'));
    const [installation = ''] = examples('sh');
    await shell(installation.replaceAll('CLONE', await copyOfClone()));
  }, 600_000);

  it('has a first test that passes, and further ones for the same file', async () => {
    const tests = examples('ts');
    for (const file of [tests.slice(0, 1), tests]) {
      await writeFile(join(folder, 'order.test.ts'), file.join('\n'));
      expect(await shell('npx vitest run')).toContain(`${file.length} passed`);
    }
  });

  it('shows how a failed test looks', async () => {
    // Given
    const [first = '', large = ''] = examples('ts');
    const tooEarly = large.replace("toWaitAt('check')", 'toHaveCompleted()');
    await writeFile(join(folder, 'order.test.ts'), first + tooEarly);

    // When
    const run = shell('npx vitest run');

    // Then
    const [shown = ''] = examples('text');
    await expect(run).rejects.toThrow(shown.trimEnd().split('\n')[0]);
    await expect(run).rejects.toThrow(shown.trimEnd().split('\n').at(-1));
  });

  it('shows what the tests pass', async () => {
    // Given
    await writeFile(join(folder, 'order.test.ts'), examples('ts').join('\n'));
    const { command, output } = session('grevy coverage');

    // When
    const printed = await shell(command);

    // Then
    for (const line of output) expect(printed).toContain(line);
    expect(await readFile(join(folder, 'coverage/processes/index.html'), 'utf8')).toContain('order.bpmn');
  });

  it('finds what can go wrong, and makes a test of it that fails', async () => {
    // Given
    const [, change = ''] = examples('sh');
    const { command, output } = session('grevy simulate');
    await shell(change);

    // When
    const printed = await shell(`${command} || true`);

    // Then
    for (const line of output) expect(printed).toContain(line);
    await shell(`${command} ${/--seed \d+/.exec(printed)?.[0] ?? ''} --as-test`);
    await expect(shell('npx vitest run seed')).rejects.toThrow('not to have an incident');
  });

  it('makes a test of an instance that ran on a server', async () => {
    // Given
    const server = await startServer(['--ephemeral', '--records', join(folder, 'records.jsonl')]);
    const gateway = ['--address', server.address, '--insecure'];
    await run('grevy', ['deploy', join(folder, 'order.bpmn'), ...gateway]);
    await run('grevy', ['create', 'order', '--variables', '{"total":10}', ...gateway]);
    await server.stop();

    // When
    await shell(session('grevy replay').command);

    // Then
    expect(await shell('npx vitest run order-2')).toContain('1 passed');
  });

  it('has a test for the runner of Node.js', async () => {
    const [test = ''] = examples('js');
    await writeFile(join(folder, 'order-test.mjs'), test);
    expect(await shell('node --test --test-reporter tap order-test.mjs')).toContain('# pass 1');
  });
});
