// `grevy env` with a real shell and real programs.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { expect, it } from 'vitest';
import { run, startProgram } from '@grevy/test-support/processes/run-program';

it('prints lines that a shell reads back unchanged', async () => {
  const restAddress = "http://localhost:2/it's$HOME;";
  const env = { 'zeebe.client.broker.gateway-address': 'usual:1' };
  const { stdout } = await run('grevy', ['env', '--port', '1', '--rest-address', restAddress], { env });

  const read = execFileSync('sh', ['-ec', 'eval "$0"; printenv ZEEBE_REST_ADDRESS', stdout]);

  expect(String(read)).toBe(`${restAddress}\n`);
});

it.each([[['--']], [[]]])(
  'gives a program its arguments, its input and the variables (%j)',
  async (dashes) => {
    const script = 'read -r line; echo "$line $0 $1 $ZEEBE_ADDRESS $OWN"; exit 7';
    const options = { input: 'typed\n', env: { ZEEBE_ADDRESS: 'usual:1', OWN: 'kept' } };

    const finished = await run(
      'grevy',
      ['env', ...dashes, 'sh', '-c', script, '--json', '--restAddress'],
      options,
    );

    expect(finished).toEqual({
      exitCode: 7,
      stdout: 'typed --json --restAddress 127.0.0.1:26500 kept\n',
      stderr: '',
    });
  },
);

it.each(['SIGTERM', 'SIGINT'] as const)('passes %s on, and waits for the program', async (signal) => {
  const program = `process.on('${signal}', () => process.exit(5)); console.log('up'); process.stdin.resume()`;
  const child = startProgram('grevy', ['env', '--', process.execPath, '-e', program]);
  await once(child.stdout, 'data');

  child.kill(signal);

  expect(await once(child, 'exit')).toEqual([5, null]);
});

it('reports a program that is killed or missing', async () => {
  expect((await run('grevy', ['env', 'sh', '-c', 'kill -9 $$'])).exitCode).toBe(137);
  expect(await run('grevy', ['env', 'no-such-program'])).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining('"no-such-program" cannot be run'),
  });
});
