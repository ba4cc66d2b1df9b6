// The programs that `create worker` starts for its jobs.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { runHandler } from '../src/zbctl/job-handler-process.js';

const OBJECT = '{"city":"Köln"}';
const directory = mkdtempSync(join(tmpdir(), 'grevy-handler-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

it('a job handler that answers in a Windows code page fails its job', async () => {
  const script = join(directory, 'handler.cjs');
  writeFileSync(script, `process.stdin.resume(); process.stdout.write(Buffer.from('${OBJECT}', 'latin1'));`);
  expect(await runHandler(`${process.execPath} ${script}`, '{}')).toEqual({
    ok: false,
    errorMessage: expect.stringContaining('it is not saved as UTF-8') as string,
  });
});
