// The log of the server may go to a file on the disk that is full.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const SERVER_LOG = new URL('../dist/logging/server-log.js', import.meta.url).href;

test.skipIf(process.platform !== 'linux').each(['text', 'json'])(
  'a log in the format %s goes on when its file can be written again',
  (format) => {
    const directory = mkdtempSync(join(tmpdir(), 'grevy-full-log-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const file = join(directory, 'server.log');
    const script = `
      import { execFileSync } from 'node:child_process';
      import { setImmediate } from 'node:timers/promises';
      import { serverLog } from '${SERVER_LOG}';
      const logger = serverLog({ format: '${format}', level: 'INFO', levels: [] }).logger('grevy');
      for (const limit of ['0', 'unlimited']) {
        execFileSync('prlimit', ['--pid=' + process.pid, '--fsize=' + limit + ':']);
        logger.error('limit ' + limit);
        await setImmediate();
      }`;

    const { status } = spawnSync(process.execPath, ['--input-type=module', '--eval', script], {
      stdio: ['ignore', openSync(file, 'w'), 'inherit'],
    });

    expect(status).toBe(0);
    expect(readFileSync(file, 'utf8')).toMatch(/limit 0.*limit unlimited/s);
  },
);
