// Camunda's command line, unmodified, as somebody uses it who repairs an instance.
import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { c8ctl } from '@grevy/test-support/clients/toolchains';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';

const program = await c8ctl();
const run = promisify(execFile);

// Every command is a program that starts.
describe.skipIf(program === undefined)('c8ctl', () => {
  let server: RunningServer;
  let directory: string;
  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'grevy-c8ctl-'));
    server = await startServer(['--ephemeral']);
  });
  afterAll(async () => {
    await server.stop();
    await rm(directory, { recursive: true, force: true });
  });

  /** What a command prints, as JSON if it is a list or an entity. */
  async function c8<RestResponse>(...words: readonly string[]): Promise<RestResponse> {
    const { command, args } = program ?? { command: '', args: [] };
    const env = {
      PATH: process.env['PATH'] ?? '',
      HOME: directory,
      C8CTL_DATA_DIR: directory,
      C8CTL_MODELER_DIR: directory,
      C8CTL_OUTPUT_MODE: 'json',
      CAMUNDA_BASE_URL: `http://${server.restAddress}/v2`,
      // Without it every command asks the registry for a newer version.
      CI: 'true',
    };
    const running = run(command, [...args, ...words], { env });
    // It reads what is piped to it.
    running.child.stdin?.end();
    const { stdout } = await running;
    return (stdout.trim() === '' ? undefined : JSON.parse(stdout)) as RestResponse;
  }
  type Listed = readonly { readonly Key: string }[];

  it('deploys, starts, finds the incident, repairs it, completes the job', async () => {
    const file = join(directory, 'order.bpmn');
    await writeFile(file, chargeProcess('order'));
    await c8('deploy', file);
    expect(await c8('list', 'pd')).toMatchObject([{ 'Process ID': 'order' }]);
    await c8('create', 'pi', '--id=order', '--variables={"amount":12}');
    const [instance] = await c8<Listed>('list', 'pi');
    const key = instance?.Key ?? '';

    const [job] = await c8<Listed>('activate', 'jobs', 'order');
    await c8('fail', 'job', job?.Key ?? '', '--retries=0', '--errorMessage=no card');
    const incidents = await c8<Listed>('list', 'inc', '--state=ACTIVE');
    expect(incidents).toMatchObject([
      { Type: 'JOB_NO_RETRIES', Message: 'no card', 'Process Instance': key },
    ]);

    await c8('set', 'variable', key, '--variables={"card":"new"}');
    await c8('update', 'job', job?.Key ?? '', '--retries=1');
    await c8('resolve', 'inc', incidents[0]?.Key ?? '');
    await c8('activate', 'jobs', 'order');
    await c8('complete', 'job', job?.Key ?? '', '--variables={"paid":true}');
    expect(await c8('get', 'pi', key, '--variables')).toMatchObject({
      state: 'COMPLETED',
      hasIncident: false,
      variables: expect.arrayContaining([
        expect.objectContaining({ name: 'paid', value: 'true' }),
      ]) as unknown,
    });
  });

  it('cancels an instance', async () => {
    await c8('create', 'pi', '--id=order');
    const [running] = await c8<Listed>('list', 'pi', '--state=ACTIVE');
    await c8('cancel', 'pi', running?.Key ?? '');
    expect(await c8('get', 'pi', running?.Key ?? '')).toMatchObject({ state: 'TERMINATED' });
  });
});
