// The sessions of the README and of the first hour, typed into a shell from top to bottom: each command prints what the page shows.
import { execFile } from 'node:child_process';
import { copyFile, mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { ENTRIES } from '../run-program.js';
import { startServer } from '../running-server.js';
import { consoleSteps, patternOf } from './console-session.js';

const run = promisify(execFile);
const ROOT = fileURLToPath(new URL('../../../../', import.meta.url));

describe.each(['README.md', 'docs/guides/getting-started.md'])('%s', (page) => {
  it('prints what it shows', { timeout: 300_000 }, async () => {
    // Given
    const steps = (await consoleSteps(join(ROOT, page))).filter(({ command }) => !isStart(command));
    expect(steps.length).toBeGreaterThan(0);
    const directory = await mkdtemp(join(tmpdir(), 'grevy-manual-'));
    // What the reader has drawn.
    await copyFile(join(ROOT, 'packages/grevy/test/models/greeting.bpmn'), join(directory, 'greeting.bpmn'));
    const server = await startServer(['--ephemeral']);
    const npx = `npx() { shift; "${process.execPath}" "${ENTRIES.grevy}" "$@"; }`;
    const env = {
      PATH: process.env['PATH'],
      HOME: directory,
      ZEEBE_ADDRESS: server.address,
      ZEEBE_REST_ADDRESS: `http://${server.restAddress}`,
    };

    try {
      for (const { command, output } of steps) {
        // When
        const { stdout } = await run('bash', ['-c', `${npx}\n${command}`], { cwd: directory, env });

        // Then
        const lines = stdout
          .trimEnd()
          .split('\n')
          .filter((line) => line !== '' || output.length > 0);
        expect(lines, command).toHaveLength(output.length);
        for (const [index, line] of output.entries()) expect(lines[index], command).toMatch(patternOf(line));
      }
    } finally {
      await server.stop();
    }
  });
});

/** Servers are started by the test, on free ports. */
function isStart(command: string): boolean {
  return /npm start|grevy start|git clone/.test(command);
}
