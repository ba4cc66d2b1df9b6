// Follows the guide to workers in Java, Go and Python: saves its files, builds them with its commands, and runs them.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:http2';
import { get } from 'node:https';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { isInstalled } from '@grevy/test-support/clients/toolchains';
import { CLIENT_ID, CLIENT_SECRET, OidcIssuer } from '@grevy/test-support/mocks/oidc-issuer';
import { hasOpenssl, makeCertificate } from '@grevy/test-support/network/certificates';
import { delayedLineTo } from '@grevy/test-support/network/delayed-line';
import { ENTRIES, run, startProgram } from '@grevy/test-support/processes/run-program';
import { execute, maven } from '@grevy/test-support/processes/tool-cache';
import { CLIENTS_GUIDE, FILE_NAME } from '@grevy/test-support/repository/pages';
import { readText } from '@grevy/test-support/repository/repository';
import { send } from '@grevy/test-support/rest/rest-calls';
import {
  FREE_PORTS,
  startServer,
  whenReady,
  type RunningServer,
} from '@grevy/test-support/server/running-server';

/** By the column in the guide's table of variables. */
const LANGUAGES = {
  Java: { tools: ['java', 'mvn'], scheme: 'https://' },
  'Spring Boot': { tools: ['java', 'mvn'], scheme: 'https://' },
  Go: { tools: ['go'], scheme: '' },
  Python: { tools: ['python3'], scheme: '' },
};
const PASSWORD = 'a password of the tests';
const AUDIENCE = 'orchestration-api';
const GUIDE = readText(CLIENTS_GUIDE);

const root = mkdtempSync(join(tmpdir(), 'grevy-clients-guide-'));
const [certificate, key] = ['certificate', 'key'].map((name) => join(root, `tls/${name}.pem`));

/** Empty if the guide has no such heading. The comments in code blocks have only one `#`. */
function blocksOf(heading: string) {
  const section = GUIDE.split(/^###? /m).find((each) => each.startsWith(`${heading}\n`)) ?? '';
  return [...section.matchAll(/^```(.*)\n([^]*?)^```$/gm)].map(([, kind, text]) => ({ kind, text }));
}

const backgroundScriptOf = (heading: string): string =>
  blocksOf(heading).find(({ kind }) => kind === 'sh background').text;

const withPortsOf = (server: RunningServer, text: string): string =>
  text
    .replaceAll('localhost:26500', server.address)
    .replaceAll('localhost:8080', server.restAddress)
    .replaceAll('localhost:9600', server.managementAddress);

/** Saves the files of a section, and runs those of its commands that end. */
async function follow(heading: string, directory: string, server: RunningServer, environment = {}) {
  for (const { kind, text } of blocksOf(heading)) {
    const name = FILE_NAME.exec(text)?.[1];
    if (name !== undefined) {
      mkdirSync(dirname(join(directory, name)), { recursive: true });
      writeFileSync(join(directory, name), withPortsOf(server, text));
    } else if (kind === 'sh') {
      mkdirSync(directory, { recursive: true });
      const script = text.replaceAll('npx grevy', `"${process.execPath}" "${ENTRIES.grevy}"`);
      if (script.startsWith('mvn ')) await maven(script.trim().split(' ').slice(1), directory);
      else await execute('bash', ['-e', '-c', script], directory, environment);
    } else expect(kind, `a block of "${heading}"`).toBe('sh background');
  }
}

/** The variables that the guide's table names for these values, which are given by the first cell of their row. */
function variablesOf(language: string, values: Readonly<Record<string, string>>) {
  const rows = GUIDE.match(/^\|.*/gm).map((row) =>
    row.split('|').map((cell) => cell.replaceAll('`', '').trim()),
  );
  const column = rows[0].indexOf(language);
  const named = Object.entries(values).map(([label, value]) => [
    rows.find((row) => row[1] === label)[column],
    value,
  ]);
  return Object.fromEntries(named.filter(([name]) => name !== ''));
}

/** Starts a proxy for gRPC that answers the first completions with UNAVAILABLE, as a stopping gateway does. */
async function refusingCompletions(server: RunningServer, count: number) {
  const upstream = connect(`http://${server.address}`);
  const refusals = { left: count };
  const proxy = createServer().on('stream', (call, headers) => {
    call.on('error', () => undefined);
    if (headers[':path'].endsWith('/CompleteJob') && refusals.left > 0) {
      refusals.left -= 1;
      return call
        .resume()
        .respond({ 'content-type': 'application/grpc', 'grpc-status': 14 }, { endStream: true });
    }
    const passed = call.pipe(upstream.request(headers)).on('error', () => undefined);
    const trailers = new Promise((resolve) => passed.on('trailers', resolve));
    call.on('close', () => passed.close());
    call.on('wantTrailers', () => void trailers.then((each) => call.destroyed || call.sendTrailers(each)));
    passed.on('response', (response) => {
      if (call.destroyed) return;
      call.respond(response, {
        waitForTrailers: !('grpc-status' in response),
        endStream: 'grpc-status' in response,
      });
      passed.pipe(call);
    });
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    upstream.destroy();
    proxy.close();
  });
  return { refusals, address: `127.0.0.1:${proxy.address().port}` };
}

/** The program has to handle the job of its own instance, and to keep running afterwards. */
async function expectToWork(script: string, directory: string, variables = {}) {
  // The clients cache their tokens in the home directory, which Java does not take from HOME.
  const home = mkdtempSync(join(root, 'home-'));
  const JAVA_TOOL_OPTIONS = `-Duser.home=${home} -XX:TieredStopAtLevel=1 -XX:+UseSerialGC`;
  const env = { PATH: process.env['PATH'], HOME: home, JAVA_TOOL_OPTIONS, ...variables };
  const program = spawn('bash', ['-c', script.trim().replace(/.*$/, 'exec $&')], { cwd: directory, env });
  const closed = once(program, 'close');
  onTestFinished(async () => {
    program.kill('SIGKILL');
    await closed;
  });
  let output = '';
  for (const stream of [program.stdout, program.stderr]) stream.on('data', (text) => (output += text));

  const result = /"charged": ?true/;
  await vi.waitUntil(() => result.test(output) || program.exitCode !== null, { timeout: 120_000 });
  expect(output).toMatch(result);
  expect(output).toContain('Charging 10');
  if (directory.endsWith('Spring-Boot'))
    expect(output, 'the log').toMatch(/INFO .*io\.camunda|INFO .*i\.c\./);
  expect(program.exitCode, output).toBeNull();
}

describe.skipIf(!hasOpenssl)('the guide to workers in other languages', { timeout: 900_000 }, async () => {
  let issuer: OidcIssuer;
  const servers: Record<string, RunningServer> = {};

  /** The program has the roles that the guide names, for all processes. */
  function securedBy(
    method: 'basic' | 'oidc',
    kindOfMember: string,
    settings: Readonly<Record<string, string>>,
  ) {
    const roles = ['worker', 'starter', 'deployer'].flatMap((role, index) => [
      [`GREVY_SECURITY_READYROLES_${index}_ROLE`, role],
      [`GREVY_SECURITY_READYROLES_${index}_${kindOfMember}`, CLIENT_ID],
    ]);
    return startServer(['--ephemeral'], {
      CAMUNDA_SECURITY_AUTHENTICATION_METHOD: method,
      SERVER_SSL_CERTIFICATE: certificate,
      SERVER_SSL_CERTIFICATEPRIVATEKEY: key,
      ZEEBE_GATEWAY_SECURITY_ENABLED: 'true',
      ZEEBE_GATEWAY_SECURITY_CERTIFICATECHAINPATH: certificate,
      ZEEBE_GATEWAY_SECURITY_PRIVATEKEYPATH: key,
      ...Object.fromEntries(roles),
      ...settings,
    });
  }
  const credentialsOf = (method: string) =>
    method === 'password'
      ? { Username: CLIENT_ID, Password: PASSWORD }
      : {
          'Client ID': CLIENT_ID,
          'Client secret': CLIENT_SECRET,
          'Token URL': `${issuer.url}/token`,
          Audience: AUDIENCE,
        };

  beforeAll(async () => {
    makeCertificate(join(root, 'tls'), { host: 'IP:127.0.0.1' });
    issuer = await OidcIssuer.start();
    servers.open = await startServer(['--ephemeral']);
    servers.password = await securedBy('basic', 'USERS', {
      CAMUNDA_SECURITY_INITIALIZATION_USERS_0_USERNAME: CLIENT_ID,
      CAMUNDA_SECURITY_INITIALIZATION_USERS_0_PASSWORD: PASSWORD,
    });
    servers.token = await securedBy('oidc', 'CLIENTS', {
      CAMUNDA_SECURITY_AUTHENTICATION_OIDC_ISSUERURI: issuer.url,
      CAMUNDA_SECURITY_AUTHENTICATION_OIDC_AUDIENCES: AUDIENCE,
      CAMUNDA_SECURITY_AUTHENTICATION_OIDC_CLIENTIDCLAIM: 'client_id',
    });
    for (const [method, server] of Object.entries(servers)) {
      const isOpen = method === 'open';
      await follow('Start a server', root, server, {
        HOME: root,
        ZEEBE_ADDRESS: `${isOpen ? 'grpc' : 'grpcs'}://${server.address}`,
        ZEEBE_REST_ADDRESS: `${isOpen ? 'http' : 'https'}://${server.restAddress}`,
        // Grevy's command line reads the same variables as the Go program.
        ...(!isOpen &&
          variablesOf('Go', { 'PEM file of a private CA': certificate, ...credentialsOf(method) })),
      });
    }
  }, 300_000);
  afterAll(async () => {
    await Promise.all([...Object.values(servers).map((server) => server.stop()), issuer?.stop()]);
    rmSync(root, { recursive: true });
  });

  it.each(['token', 'password'])('has a server that lets nobody in without a %s', async (method) => {
    const options = { ca: readFileSync(certificate), agent: false };
    const [response] = await once(
      get(`https://${servers[method].restAddress}/v2/topology`, options),
      'response',
    );
    expect(response.resume().statusCode).toBe(401);
  });

  it('names roles with which a program deploys, starts an instance and publishes a message', async () => {
    const [roles, model] = ['roles.yaml', 'order.bpmn'].map((name) => join(root, name));
    writeFileSync(roles, blocksOf('Sign in').find(({ kind }) => kind === 'yaml').text);
    const server = await startServer(['--ephemeral', '--config', roles], {
      CAMUNDA_SECURITY_INITIALIZATION_USERS_0_USERNAME: 'payments',
      CAMUNDA_SECURITY_INITIALIZATION_USERS_0_PASSWORD: PASSWORD,
    });
    onTestFinished(async () => void (await server.stop()));
    const env = {
      ZEEBE_ADDRESS: server.address,
      ZEEBE_REST_ADDRESS: server.restAddress,
      ...variablesOf('Go', { Username: 'payments', Password: PASSWORD }),
    };
    const publish = (name: string) => ['publish', 'message', name, '--correlation-key', 'A-1'];

    for (const args of [['deploy', model], ['create', 'order'], publish('payment-received')])
      expect(await run('grevy', args, { env })).toMatchObject({ exitCode: 0 });
    expect((await run('grevy', publish('unlisted'), { env })).stderr).toContain('PERMISSION_DENIED');
  });

  for (const [language, { tools, scheme }] of Object.entries(LANGUAGES)) {
    const hasTools = (await Promise.all(tools.map(isInstalled))).every(Boolean);

    describe.skipIf(!hasTools)(language, () => {
      const heading = `${language} worker`;
      const directory = join(root, language.replace(' ', '-'));
      beforeAll(() => follow(heading, directory, servers.open), 900_000);

      it('starts an instance and completes its job', () =>
        expectToWork(withPortsOf(servers.open, backgroundScriptOf(heading)), directory));

      if (language !== 'Spring Boot') {
        it('resends a completion that fails with UNAVAILABLE', async () => {
          // Java gets more refusals than a retry policy of gRPC can cover, so that only the loop of the guide passes.
          const { address, refusals } = await refusingCompletions(servers.open, language === 'Java' ? 6 : 2);

          await expectToWork(
            withPortsOf({ ...servers.open, address }, backgroundScriptOf(heading)),
            directory,
          );

          expect(refusals.left).toBe(0);
        });
      }

      it.each(['token', 'password'])('signs in with a %s, over TLS', async (method) => {
        const server = servers[method];
        await follow(`${language} with a ${method}`, directory, server);

        await expectToWork(backgroundScriptOf(heading).replace(/^export .*\n/gm, ''), directory, {
          ...variablesOf(language, {
            'gRPC address': scheme + server.address,
            'REST address': scheme + server.restAddress,
            'PEM file of a private CA': certificate,
            ...credentialsOf(method),
          }),
          // Python's library asks for HTTPS, which an issuer on this machine does not have.
          OAUTHLIB_INSECURE_TRANSPORT: '1',
        });
      });

      if (language === 'Java') {
        it('starts one instance for an order, although the response to its first start is lost', async () => {
          const section = 'Start an instance exactly once';
          await follow(section, directory, servers.open);
          const line = await delayedLineTo(Number(servers.open.address.split(':')[1]), 1_000);
          const start = async (address: string, order: string) => {
            const script = backgroundScriptOf(section)
              .replace('localhost:26500', address)
              .replace('order-1042', order);
            const { stdout } = await promisify(execFile)('bash', ['-c', script], { cwd: directory });
            return /^Started (\d+)$/m.exec(stdout)[1];
          };

          const [resent] = await Promise.all([
            start(line.address, 'order-1'),
            line.holds('<default>').then(line.cut),
          ]);
          const next = await start(servers.open.address, 'order-2');

          const search = { body: { filter: { name: 'orderId' } } };
          const instances = async () =>
            (await send(servers.open, 'POST', '/variables/search', search)).body.items.map(
              ({ processInstanceKey }) => processInstanceKey,
            );
          await expect.poll(instances, { timeout: 30_000 }).toEqual([resent, next]);
        });
      }

      if (language !== 'Spring Boot') return;
      it('names its worker after the pod', async () => {
        const section = 'Name the worker after its pod';
        await expectToWork(backgroundScriptOf(section), directory, { HOSTNAME: 'payments-7' });

        const search = { body: { filter: { worker: 'payments-7' } } };
        const jobs = async () => (await send(servers.open, 'POST', '/jobs/search', search)).body.items;
        await expect
          .poll(jobs, { timeout: 30_000 })
          .toContainEqual(expect.objectContaining({ type: 'charge-card' }));
        await follow(section, directory, servers.open, {
          HOME: root,
          ZEEBE_ADDRESS: `grpc://${servers.open.address}`,
          ZEEBE_REST_ADDRESS: `http://${servers.open.restAddress}`,
        });
      });

      it('passes its test with Camunda Process Test', async () => {
        const section = 'Test with Camunda Process Test';
        const args = backgroundScriptOf(section).trim().split(' ').slice(2);
        const engine = await whenReady(startProgram('grevy', [...args, ...FREE_PORTS]));
        onTestFinished(async () => void (await engine.stop()));

        await follow(section, directory, engine);

        const report = readFileSync(
          join(directory, 'target/surefire-reports/example.PaymentsTest.txt'),
          'utf8',
        );
        expect(report).toContain('Tests run: 1, Failures: 0, Errors: 0, Skipped: 0');
      });
    });
  }
});
