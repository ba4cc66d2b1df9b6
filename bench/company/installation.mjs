// One running server of the company, with its workers and the ways in which its people call it.
import { Buffer } from 'node:buffer';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runGrevy } from '@grevy/cli';
import { GrevyClient } from '@grevy/client';
import { startServer } from '../harness/server.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { POLICY_TOKEN } from './services.mjs';

const EVERYTHING = fileURLToPath(new URL('everything.yaml', import.meta.url));
/** The password is fixed, because a data directory may be kept for a later run. The server listens only on this machine. */
export const PASSWORD = 'the-password-of-a-benchmark';

/** A bare server runs on a copy of the data, which has stored these rules of `everything.yaml`. */
const WITHOUT_RULES = {
  CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'none',
  GREVY_RULES_USEDEFAULTS: [
    'camunda.secrets.stores.file.default.path',
    'grevy.documents.deleteWithHistory',
    'grevy.jobs.defaultBackoff',
    'grevy.readModel.retention',
    'grevy.readModel.retentionWhileRunning',
    'grevy.rest.maskedVariables',
  ].join(),
};

const WORKERS = {
  'send-mail': () => ({}),
  'screen-fraud': () => ({ score: Math.random() }),
  'write-letter': ({ variables }) => ({ letter: { to: variables.to, amount: variables.amount } }),
  reconcile: () => ({}),
};

const signInOf = (username) => ({
  CAMUNDA_BASIC_AUTH_USERNAME: username,
  CAMUNDA_BASIC_AUTH_PASSWORD: PASSWORD,
});

/** A bare server has only what the application and its data need: the connectors, the partitions and a store for backups. */
export async function startInstallation({ data, services, isBare, env }) {
  const [secrets, output] = [temporaryDirectory(), temporaryDirectory()];
  writeFileSync(join(secrets, 'POLICY_TOKEN'), POLICY_TOKEN);
  const connectors = ['--connectors', '--listed-only', '--allow', services, '--secrets', secrets];
  const server = await startServer({
    args: ['start', '--data', data, ...connectors, ...(isBare ? [] : ['--config', EVERYTHING])],
    env: {
      ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: 3,
      ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
      ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: join(output, 'backups'),
      MANAGEMENT_ENDPOINT_BACKUPS_ENABLED: true,
      ...(isBare && WITHOUT_RULES),
      ...(!isBare && {
        ...signInOf('connectors'),
        PASSWORD,
        SECRETS: secrets,
        RECORDS: join(output, 'records-{partition}.jsonl'),
        WEBHOOK: `http://${services}/notifications`,
      }),
      ...env,
    },
  });
  return new Installation(server, isBare);
}

class Installation {
  #isBare;
  #workers;

  constructor(server, isBare) {
    this.server = server;
    this.#isBare = isBare;
    this.application = new GrevyClient({
      address: server.address,
      restAddress: `http://${server.restAddress}`,
      requestTimeoutMs: 60_000,
      ...(!isBare && { basicAuth: { username: 'application', password: PASSWORD } }),
    });
    this.#workers = Object.entries(WORKERS).map(([type, work]) =>
      this.application.openWorker({
        type,
        tenantIds: ['<default>'],
        autoComplete: true,
        handler: (_job, context) => work(context),
      }),
    );
  }

  /** A request below `/v2`. Without a body it is a GET. */
  request(username, path, body, headers) {
    return this.#send(body === undefined ? 'GET' : 'POST', username, path, body, headers);
  }

  put(username, path) {
    return this.#send('PUT', username, path);
  }

  async #send(method, username, path, body, headers) {
    const isForm = body instanceof FormData;
    const response = await fetch(`http://${this.server.restAddress}/v2${path}`, {
      method,
      headers: {
        ...(!this.#isBare && {
          authorization: `Basic ${Buffer.from(`${username}:${PASSWORD}`).toString('base64')}`,
        }),
        ...(body !== undefined && !isForm && { 'content-type': 'application/json' }),
        ...headers,
      },
      body: isForm ? body : JSON.stringify(body),
    });
    const text = await response.text();
    if (!response.ok) {
      const error = new Error(`${method} ${path} as ${username} has failed with ${response.status}: ${text}`);
      throw Object.assign(error, { code: /RESOURCE_EXHAUSTED/.exec(text)?.[0] });
    }
    return response.headers.get('content-type')?.startsWith('application/json') ? JSON.parse(text) : text;
  }

  /** Runs a command of `grevy` in this process, because starting a program would take longer than most commands. */
  async command(username, args, exitCodes = [0]) {
    const { address, restAddress, managementAddress } = this.server;
    const options =
      args[0] === 'backup' ? ['--management-address', managementAddress] : ['--requestTimeout', '2m'];
    const env = process.env;
    const { stdout, stderr } = process;
    const writes = [stdout.write, stderr.write];
    let output = '';
    stdout.write = stderr.write = (text, ...rest) => {
      output += text;
      rest.find((each) => typeof each === 'function')?.();
      return true;
    };
    process.env = {
      ZEEBE_ADDRESS: address,
      ZEEBE_REST_ADDRESS: `http://${restAddress}`,
      ...(!this.#isBare && signInOf(username)),
    };
    try {
      const exitCode = await runGrevy([...args, ...options]);
      if (!exitCodes.includes(exitCode))
        throw new Error(`grevy ${args.join(' ')} as ${username} has ended with ${exitCode}:\n${output}`);
      return output;
    } finally {
      [stdout.write, stderr.write] = writes;
      process.env = env;
    }
  }

  async stop() {
    await Promise.all(this.#workers.map((worker) => worker.close()));
    await this.application.close();
    await this.server.stop();
  }
}
