// What `grevy env` prints. It connects to nothing.
import { expect, it } from 'vitest';
import { run } from '@grevy/test-support/processes/run-in-process';

const printed = (line: string, env = {}) => run('grevy', `env ${line}`.trim().split(' '), { env });

it('names the server on this machine, whichever server the shell names', async () => {
  const shell = {
    ZEEBE_ADDRESS: 'usual:1',
    ZEEBE_HOST: 'usual',
    CAMUNDA_CLIENT_GRPC_ADDRESS: 'http://usual:1',
  };

  const { stdout } = await printed('--json', shell);

  expect(stdout).not.toContain('usual');
  expect(JSON.parse(stdout)).toMatchObject({
    ZEEBE_ADDRESS: '127.0.0.1:26500',
    ZEEBE_INSECURE_CONNECTION: 'true',
    CAMUNDA_CLIENT_GRPC_ADDRESS: 'http://127.0.0.1:26500',
    CAMUNDA_REST_ADDRESS: 'http://127.0.0.1:8080',
  });
});

it.each([
  ['--address grevy.test', 'https://grevy.test:26500', 'https://grevy.test:8080'],
  ['--host grevy.test --insecure', 'http://grevy.test:26500', 'http://grevy.test:8080'],
  [
    '--address grpcs://[::1]:80 --rest-address https://[::1]:2/grevy/v2/',
    'https://[::1]:80',
    'https://[::1]:2/grevy',
  ],
  ['--port 1 --restAddress localhost:2', 'http://127.0.0.1:1', 'http://localhost:2'],
])('takes the options %s', async (flags, CAMUNDA_GRPC_ADDRESS, CAMUNDA_REST_ADDRESS) => {
  const { stdout } = await printed(`--json ${flags}`);

  expect(JSON.parse(stdout)).toMatchObject({ CAMUNDA_GRPC_ADDRESS, CAMUNDA_REST_ADDRESS });
});

it.each([
  ['--address localhost:1', 'Add --rest-address'],
  ['--rest-address http://localhost:2', 'Add --address'],
  ['--address a/b', 'needs an address'],
  ['--port 70000', 'needs an address'],
  ['--port 1 --rest-address http://', '--rest-address needs'],
  ['--shell tcl', 'Allowed choices'],
  ['--json java', 'take no command'],
])('rejects %s', async (flags, text) => {
  expect(await printed(flags)).toEqual({ exitCode: 2, stdout: '', stderr: expect.stringContaining(text) });
});

it.each([
  ['/bin/zsh', '', "export ZEEBE_PORT='26500'"],
  ['/usr/bin/fish', '', "set -gx ZEEBE_PORT '26500';"],
  ['/bin/tcsh', '', "setenv ZEEBE_PORT '26500';"],
  ['/usr/bin/pwsh', '', "$env:ZEEBE_PORT = '26500'"],
  ['/bin/zsh', '--shell cmd', 'set "ZEEBE_PORT=26500"'],
])('prints for %s %s', async (SHELL, flags, line) => {
  expect((await printed(flags, { SHELL })).stdout.split('\n')).toContain(line);
});
