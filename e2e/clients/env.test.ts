// `grevy env` turns every supported client away from its usual server. The two servers differ in their number of partitions.
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Program } from '@grevy/test-support/clients/driver-process';
import * as tools from '@grevy/test-support/clients/toolchains';
import { ENTRIES } from '@grevy/test-support/processes/run-program';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';

const directory = mkdtempSync(join(tmpdir(), 'grevy-env-'));
let usual: RunningServer;
let wanted: RunningServer;

beforeAll(async () => {
  usual = await startServer(['--ephemeral']);
  wanted = await startServer(['--ephemeral'], { ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '2' });
});
afterAll(async () => {
  await Promise.all([usual.stop(), wanted.stop()]);
  rmSync(directory, { recursive: true });
});

/** A client's program, and the variables with which its user reaches the usual server. */
interface Client {
  readonly program: Program | undefined;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly input?: string;
}

const urlOf = (address: string): string => `http://${address}`;

/** A driver names the usual server in its code. Its input stays open until it has responded. */
function driver(program: Program | undefined, address: string, call: string, env = {}): Client {
  const script = 'mkfifo "$0"; { head -n 1; cat "$0"; } | "$@" | { head -n 1; : > "$0"; }';
  const fifo = join(mkdtempSync(join(directory, 'driver-')), 'responded');
  return {
    program: program && {
      command: 'sh',
      args: ['-c', `${script}; rm "$0"`, fifo, program.command, ...program.args],
    },
    args: [address],
    env,
    input: `${JSON.stringify({ id: 1, call, request: {} })}\n`,
  };
}

async function spring(
  artifact: string,
  version: string,
  client: string,
  prefix: string,
  more = '',
): Promise<Client> {
  const file = join(directory, `${version}.properties`);
  writeFileSync(
    file,
    `${prefix}.grpc-address=${urlOf(usual.address)}\n${prefix}.rest-address=${urlOf(usual.restAddress)}\n${more}`,
  );
  return {
    program: await tools.springStarter(artifact, version),
    args: [client],
    env: { SPRING_CONFIG_LOCATION: file },
  };
}

async function node(name: string, topology: string, env): Promise<Client> {
  const library = `const library = require(${JSON.stringify((await tools.javascriptRequire()).resolve(name))})`;
  const script = `${library}; ${topology}.then((topology) => { console.log(JSON.stringify(topology)); process.exit(); })`;
  return { program: { command: process.execPath, args: ['-e', script] }, args: [], env };
}

function python(program: Program | undefined, script: string, env): Client {
  return { program: program && { command: program.command, args: ['-c', script] }, args: [], env };
}

const ZEEBE_CLIENT = 'io.camunda.zeebe.client.ZeebeClient';
const PYZEEBE = `import asyncio, pyzeebe
async def main(): print(await pyzeebe.ZeebeClient(pyzeebe.create_insecure_channel()).topology())
asyncio.run(main())`;
const PYTHON_SDK = 'import camunda_orchestration_sdk as sdk; print(sdk.CamundaClient().get_topology())';
const SDK = 'new library.Camunda8().getZeebeGrpcApiClient().topology()';
const zeebeVariables = () => ({ ZEEBE_ADDRESS: usual.address, ZEEBE_INSECURE_CONNECTION: 'true' });
const restVariables = () => ({
  CAMUNDA_REST_ADDRESS: urlOf(usual.restAddress),
  CAMUNDA_AUTH_STRATEGY: 'NONE',
});
const sdkVariables = () => ({
  ZEEBE_ADDRESS: usual.address,
  CAMUNDA_SECURE_CONNECTION: 'false',
  CAMUNDA_OAUTH_DISABLED: 'true',
});

const CLIENTS: Readonly<Record<string, () => Promise<Client>>> = {
  'Java 8.3': async () => driver(await tools.javaDriver('8.3.22', false), usual.address, 'Topology'),
  'Java 8.5': async () => driver(await tools.javaDriver('8.5.25', true), usual.address, 'Topology'),
  'Java 8.9': async () => driver(await tools.javaRestDriver(), urlOf(usual.restAddress), 'topology'),
  'Spring starter 8.5': () =>
    spring(
      'spring-boot-starter-camunda-sdk',
      '8.5.14',
      ZEEBE_CLIENT,
      'zeebe.client.broker',
      'zeebe.client.security.plaintext=true',
    ),
  'Spring starter 8.7': () =>
    spring('spring-boot-starter-camunda-sdk', '8.7.15', ZEEBE_CLIENT, 'camunda.client.zeebe'),
  'Spring starter 8.8': () =>
    spring('camunda-spring-boot-starter', '8.8.14', 'io.camunda.client.CamundaClient', 'camunda.client'),
  Go: async () => driver(await tools.goDriver(), usual.address, 'Topology'),
  zbctl: async () => ({ program: await tools.zbctl('8.3.0'), args: ['status'], env: zeebeVariables() }),
  pyzeebe: async () => python(await tools.pythonDriver(), PYZEEBE, zeebeVariables()),
  'Python SDK 9': async () => python(await tools.pythonRestDriver(), PYTHON_SDK, restVariables()),
  'Python SDK 10': async () => python(await tools.pythonRest10Driver(), PYTHON_SDK, restVariables()),
  'zeebe-node': () => node('zeebe-node', 'new library.ZBClient().topology()', zeebeVariables()),
  '@camunda8/sdk 8.6': () => node('camunda8-sdk-8.6', SDK, sdkVariables()),
  '@camunda8/sdk 8.8': () => node('@camunda8/sdk', SDK, sdkVariables()),
  '@camunda8/orchestration-cluster-api': () =>
    node(
      '@camunda8/orchestration-cluster-api',
      'library.createCamundaClient().getTopology()',
      restVariables(),
    ),
};

/** Runs a command, and returns the numbers of partitions that it prints. */
async function partitionCounts(command: readonly string[], { env, input = '' }: Client): Promise<string[]> {
  const running = promisify(execFile)(command[0], command.slice(1), {
    env: { PATH: process.env['PATH'], HOME: directory, ...env },
  });
  running.child.stdin.on('error', () => undefined).end(input);
  const { stdout } = await running;
  const counts = [...stdout.matchAll(/partitions(?:[ _]?count)?"?[:=] ?(\d)/gi)].map(([, count]) => count);
  return counts.length === 0 ? [stdout] : [...new Set(counts)];
}

it.for(Object.keys(CLIENTS))('points %s at another server', { timeout: 900_000 }, async (name, { skip }) => {
  const client = await CLIENTS[name]();
  if (client.program === undefined) skip();
  const command = [client.program.command, ...client.program.args, ...client.args];
  const grevyEnv = [
    process.execPath,
    ENTRIES.grevy,
    'env',
    '--address',
    wanted.address,
    '--rest-address',
    urlOf(wanted.restAddress),
  ];

  expect(await partitionCounts(command, client)).toEqual(['1']);
  // The manual says that the Java client 8.3 reads no address from the environment.
  const expected = name === 'Java 8.3' ? '1' : '2';
  expect(await partitionCounts([...grevyEnv, '--', ...command], client)).toEqual([expected]);
});
