// The help of `grevy`, and command lines that it refuses before it does anything.
import { expect, it } from 'vitest';
import { GREVY_VERSION } from '../src/version.js';
import { containing, grevy } from './mock-api.js';
import { inFolderWith } from './mock-process.js';

it.each([
  [
    '--help-all',
    /servers:.* dev .* demo .* connectors .* init .* grant .* import .*zbctl:.* completion .* help +Show help for a/s,
  ],
  ['help connectors', /--management-port.*--allow.*--address/s],
  ['create worker --help', /--rest-address/],
  ['activate jobs --help', /--address/],
  ['timers fire --help', /--rest-address/],
  ['documents delete --help', /--rest-address/],
  ['version', `grevy ${GREVY_VERSION}\n`],
])('answers "%s"', async (line, text) => {
  const { exitCode, stdout } = await grevy(line);
  expect(stdout).toMatch(text);
  expect(exitCode).toBe(0);
});

it.each([
  ['inst', "unknown command 'inst'\nDid you mean instances or instance?"],
  ['status --rest-adress a', 'Did you mean --rest-address?'],
  ['deplyo', 'Did you mean deploy?'],
  ['__comp', '"grevy --help-all" lists the commands.'],
  ['update', 'update what? There are: update retries, update timeout'],
  ['activate job', 'unknown command "activate job"; there are: activate jobs'],
  ['activate jobs', 'accepts 1 arg'],
  ['complete job seven', 'seven'],
  ['status --request-timeout soon', 'soon'],
  ['create order --version x', '--version needs a version number'],
  ['create 12 --version 1', '--version requires a process id'],
  ['create order --fetch-variables a', 'needs --with-result'],
  ['create order --business-id=', '--business-id needs a value'],
  ['create order --idempotency-key=', '--idempotency-key needs '],
  ['import', 'Usage: grevy import'],
  ['jobs --rest-address [', '--rest-address needs an address'],
  ['backup list --management-address [', '--management-address needs an address'],
  ['start --ephemeral --data d', 'cannot be used with --data'],
  ['start --allow erp --port many', '--allow has no effect without --connectors'],
  ['gateway --port many', 'many'],
  ['restore --backup-id 0', '--backup-id is a number'],
  ['history restore --data d', 'No backup store'],
  ['backup verify', 'No backup store'],
  ['log accept-loss', 'not the settings of a broker in a cluster'],
  ['config --config none.yaml', 'none.yaml'],
  ['postgresql schema --config none.yaml', 'none.yaml'],
  ['postgresql schema --schema pg_a', 'does not begin with pg_'],
  ['notifications test', 'No channel is switched on'],
  ['test-engine --port 65536 --control-port x', '--port needs a port'],
  ['test-engine --port 0x0 --control-port x', '--port needs a port'],
  ['coverage --min 101 tests', '--min needs a whole number'],
  ['coverage --min 1.5 tests', '--min needs a whole number'],
  ['simulate a --as-test', '--as-test needs --seed'],
  ['simulate a --paths 999999999', '--paths needs a whole number from 1 to'],
  ['simulate a --paths 1e2', '--paths needs'],
  ['simulate a --seed 0', '--seed needs a whole number from 1 on'],
  ['simulate a --message-ttl=-1h', '--message-ttl needs a duration'],
  ['replay a --since 1h', '--since needs --all'],
  ['dmn a --jsonl', 'takes no file'],
])('refuses "%s"', async (line, text) => {
  inFolderWith();
  expect(await grevy(line)).toMatchObject({
    exitCode: 2,
    stdout: '',
    stderr: containing(text),
    requests: [],
  });
});

it.each([
  ['deploy', "error: missing required argument 'files'\nRun it with --help to see how it is used.\n"],
  ['deploy --json', `{"error":{"message":"missing required argument 'files'"}}\n`],
])('prints the mistake in "%s" once', async (line, stderr) => {
  expect(await grevy(line)).toMatchObject({ exitCode: 2, stderr });
});
