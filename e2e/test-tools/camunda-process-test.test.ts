// Camunda Process Test, the Java client and the Spring starter, as they are published.
import { execFile, spawn, spawnSync } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { camundaProcessTests } from '@grevy/test-support/clients/toolchains';
import { startProgram } from '@grevy/test-support/processes/run-program';
import {
  FREE_PORTS,
  startServer,
  whenReady,
  type RunningServer,
} from '@grevy/test-support/server/running-server';

const MAIN = fileURLToPath(new URL('../../packages/grevy/dist/main.js', import.meta.url));
const STARTER_VERSION = '8.8.14';
const VERSION = process.env['GREVY_PROCESS_TEST_VERSION'] ?? STARTER_VERSION;
const TIMEOUT_MS = 240_000;

const processTests = await camundaProcessTests(VERSION, 'ProcessTests');
const defaultAddresses = await camundaProcessTests(STARTER_VERSION, 'DefaultAddresses');
const hasNamespaces = spawnSync('unshare', ['-rn', 'ip', 'link', 'set', 'lo', 'up']).status === 0;

/** What the library sets for multi-tenancy when it starts a container. */
const MULTI_TENANCY = {
  CAMUNDA_SECURITY_MULTITENANCY_CHECKSENABLED: 'true',
  CAMUNDA_SECURITY_AUTHENTICATION_UNPROTECTEDAPI: 'false',
  CAMUNDA_SECURITY_AUTHORIZATIONS_ENABLED: 'true',
  CAMUNDA_SECURITY_INITIALIZATION_USERS_0_USERNAME: 'demo',
  CAMUNDA_SECURITY_INITIALIZATION_USERS_0_PASSWORD: 'demo',
  CAMUNDA_SECURITY_INITIALIZATION_USERS_0_NAME: 'Demo',
  CAMUNDA_SECURITY_INITIALIZATION_USERS_0_EMAIL: 'demo@example.com',
  CAMUNDA_SECURITY_INITIALIZATION_DEFAULTROLES_ADMIN_USERS_0: 'demo',
};

let directory: string;
let servers: RunningServer[];

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'grevy-process-test-'));
  servers = [];
});
afterEach(async () => {
  await Promise.all(servers.map((server) => server.stop()));
  await rm(directory, { recursive: true, force: true });
});

async function started(starting: Promise<RunningServer>): Promise<RunningServer> {
  const server = await starting;
  servers.push(server);
  return server;
}

function addressesOf(prefix: string, server: RunningServer) {
  return {
    [`${prefix}_GRPC`]: server.address,
    [`${prefix}_REST`]: server.restAddress,
    [`${prefix}_MANAGEMENT`]: server.managementAddress,
  };
}

async function run(command: string, args: readonly string[], env = {}) {
  const options = { cwd: directory, env: { PATH: process.env['PATH'], ...env }, timeout: TIMEOUT_MS };
  const { stdout, stderr } = await promisify(execFile)(command, args, options);
  return { results: stdout.match(/(?<=^RESULT ).*/gm), log: stderr.replaceAll(/^\tat .*\n/gm, '') };
}

describe.skipIf(processTests === undefined)('Camunda Process Test', () => {
  it(
    'isolates tests that share a process id, on the test engine and on a server with partitions and tenants',
    async () => {
      const engine = await started(whenReady(startProgram('grevy', ['test-engine', ...FREE_PORTS])));
      const settings = {
        ...MULTI_TENANCY,
        ZEEBE_CLOCK_CONTROLLED: 'true',
        ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3',
      };
      const server = await started(startServer(['--data', join(directory, 'data')], settings));

      const { results, log } = await run(processTests.command, processTests.args, {
        ...addressesOf('ENGINE', engine),
        ...addressesOf('SERVER', server),
      });

      const expected = [
        'completesAnOrderAndLeavesThingsBehind() SUCCESSFUL',
        expect.stringMatching(
          /^mustFailBecauseOnlyThePreviousTestCompletedAnOrder\(\) FAILED .* should be completed but was not created/,
        ),
        'findsNoJobMessageOrTimeOfEarlierTests() SUCCESSFUL',
      ];
      expect(results, log).toEqual([...expected, ...expected]);
      // The library only logs it when it cannot reset the clock or purge.
      // Version 8.10 runs without its module for coverage, which it says after each test and each class.
      const missingModule =
        /Failed to \w+( test)? process coverage, skipping\.\njava\.lang\.No(ClassDefFound|SuchMethod)Error/g;
      expect(log.replaceAll(missingModule, '')).not.toMatch(/Failed to/);
    },
    TIMEOUT_MS,
  );
});

describe.skipIf(defaultAddresses === undefined || !hasNamespaces)(
  'the default addresses of Java clients',
  () => {
    it(
      'reach a server without settings, in a network namespace that has nothing else',
      async () => {
        const inNamespace = ['-rn', 'sh', '-c', 'ip link set lo up && exec "$0" "$@"'];
        const options = { cwd: directory, env: { PATH: process.env['PATH'] } };
        const server = await started(
          whenReady(spawn('unshare', [...inNamespace, process.execPath, MAIN, 'start'], options)),
        );

        const besideServer = [
          '--target',
          String(server.process.pid),
          '--user',
          '--net',
          '--preserve-credentials',
        ];
        const { results, log } = await run('nsenter', [
          ...besideServer,
          defaultAddresses.command,
          ...defaultAddresses.args,
        ]);

        expect(results, log).toEqual([
          'http://0.0.0.0:8080 http://0.0.0.0:26500',
          'starter {"receipt":7}',
          'REST {"receipt":7}',
          'gRPC {"receipt":7}',
        ]);
      },
      TIMEOUT_MS,
    );
  },
);
