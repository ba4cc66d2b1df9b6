// The rehearsal and the cut-over of docs/guides/moving-from-camunda.md, with a state dump of a real Zeebe as the source.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { run } from '@grevy/test-support/processes/run-in-process';
import { grevyArgumentsWith } from '@grevy/test-support/repository/pages';
import { HAS_RECORDED_ZEEBE, recordedFile } from '@grevy/test-support/repository/recorded-zeebe';
import { send } from '@grevy/test-support/rest/rest-calls';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { call, search } from './moves.js';

const directory = mkdtempSync(join(tmpdir(), 'grevy-moving-'));
afterAll(() => rmSync(directory, { recursive: true }));

/** @param placeholder stands for the address of the server in the guide */
async function emptyServer(placeholder: string) {
  const server = await startEmbeddedApi({ partitionCount: 1 });
  onTestFinished(() => server.stop());
  const values = {
    [placeholder]: server.restAddress,
    SOURCE: recordedFile('8.8', 'state'),
    rehearsal: join(directory, 'rehearsal'),
    bundle: join(directory, 'bundle'),
  };
  const step = (part: string) => grevyArgumentsWith('docs/guides/moving-from-camunda.md', part, values);
  return { server, step };
}

async function succeed(...args: string[]): Promise<void> {
  const { exitCode, stdout, stderr } = await run('grevy', args);
  expect(exitCode, `grevy ${args.join(' ')}\n${stdout}${stderr}`).toBe(0);
}

async function jobOf(server, state: string): Promise<string> {
  const jobs = () => search(server, 'jobs', { state });
  await expect.poll(jobs).toHaveLength(1);
  return (await jobs())[0].jobKey;
}

describe.skipIf(!HAS_RECORDED_ZEEBE)('the guide to moving from Camunda', () => {
  test('rehearses with brokers that are not paused, and leaves the spare server on hold', async () => {
    const { server, step } = await emptyServer('SPARE');
    const accepted = ['--accept', 'unchecked-position'];

    const [read, check] = step('--out rehearsal');
    await succeed(...read, '--rehearsal');
    expect((await run('grevy', check)).stdout).toContain('unchecked-position');
    await succeed(...check, ...accepted);
    for (const args of step('apply rehearsal')) await succeed(...args, ...accepted);

    const jobKey = await jobOf(server, 'CREATED');
    const completion = await send(server, 'POST', `/jobs/${jobKey}/completion`, { body: {} });
    expect(completion.status).toBe(503);
  });

  test('cuts over from paused brokers, and the job continues after the import is released', async () => {
    const { server, step } = await emptyServer('GREVY');
    const positions = join(directory, 'broker-0.json');
    const leader = { role: 'LEADER', streamProcessorPhase: 'PAUSED', processedPosition: 152 };
    writeFileSync(positions, JSON.stringify({ 1: leader }));

    const [read, check] = step('--out bundle');
    await succeed(...read, '--positions', positions);
    for (const args of [check, ...step('apply bundle'), ...step('import release')]) await succeed(...args);

    // A worker had the job in Zeebe. Its deadline has passed, so the job times out as soon as the import is released.
    await call(server, 'POST', `/jobs/${await jobOf(server, 'TIMED_OUT')}/completion`, {});
  });
});
