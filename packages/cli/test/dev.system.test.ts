// `grevy dev` in a project with sign-in and three partitions, whose files are saved as editors save them.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { GrevyClient } from '@grevy/client';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { ENTRIES } from '@grevy/test-support/processes/run-program';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';

const WAIT = { timeout: 60_000 };
const settings = (processes: string) => `
zeebe.broker.cluster.partitionsCount: 3
camunda.security:
  authentication.method: basic
  initialization:
    users:
      - { username: admin, password: '\${ADMIN_PASSWORD}' }
      - { username: application, password: '\${APPLICATION_PASSWORD}' }
    defaultRoles.admin.users: [admin]
grevy.security.readyRoles: [{ role: worker, processes: [${processes}], users: [application] }]`;
const worker = (handle: string) => `
import { GrevyClient } from '${pathToFileURL(join(ENTRIES.grevy, '../client/index.js'))}';
process.on('SIGTERM', () => {});
const client = new GrevyClient();
for (const type of ['payment', 'refund'])
  client.openWorker({ type, handler: async (job, context) => { console.log('took ' + type); ${handle} } });
console.log('alive');`;
const HANGING = worker('await new Promise(() => {});');
const COMPLETING = worker('await context.complete(); console.log("completed");');
/** Stands for a launcher such as Maven, which does not pass signals on. */
const LAUNCHER = `process.exit(require('child_process').spawnSync(process.execPath, ['src/worker.mjs'], { stdio: 'inherit' }).status)`;
const cleanUps: (() => Promise<void>)[] = [];

function startProject(files: Record<string, string>, ...args: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'grevy dev '));
  const save = (name: string, text: string) => {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(`${path}.tmp`, text);
    renameSync(`${path}.tmp`, path);
  };
  for (const [name, text] of Object.entries({ 'package.json': '{}', ...files })) save(name, text);
  const ports = ['--port', '0', '--rest-port', '0', '--management-port', '0'];
  const child = spawn(process.execPath, [ENTRIES.grevy, 'dev', ...ports, ...args], { cwd: folder });
  const closed = once(child, 'close');
  let unread = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (unread += text));
  cleanUps.push(async () => {
    child.kill();
    await closed;
    rmSync(folder, { recursive: true });
  });
  /** Waits for the next output that matches. */
  async function printed(pattern: RegExp) {
    await vi.waitFor(() => expect(unread).toMatch(pattern), WAIT);
    const match = pattern.exec(unread);
    unread = unread.slice(match.index + match[0].length);
    return match;
  }
  return { folder, child, closed, save, printed };
}

describe('grevy dev', () => {
  let project: ReturnType<typeof startProject>, client: GrevyClient, port: string;
  const create = async (bpmnProcessId: string) =>
    (await client.createProcessInstance({ bpmnProcessId })).processInstanceKey;
  const types = () => readFileSync(join(project.folder, 'grevy-types.d.ts'), 'utf8');

  beforeAll(async () => {
    const files = {
      'config/application.yaml': settings('payment'),
      'models/payment.bpmn': chargeProcess('payment'),
      'src/worker.mjs': HANGING,
      'tsconfig.json': '{}',
    };
    project = startProject(files, process.execPath, '-e', LAUNCHER);
    [, port] = await project.printed(/gRPC\): 127.0.0.1:(\d+)\n/);
    const [, password] = await project.printed(/Sign in as admin with the password (\S+)\n/);
    const environment = { CAMUNDA_BASIC_AUTH_USERNAME: 'admin', CAMUNDA_BASIC_AUTH_PASSWORD: password };
    client = new GrevyClient({ address: `127.0.0.1:${port}`, environment });
    await project.printed(/Deployed process payment, version 1[^]*Ctrl-C/);
  });
  afterAll(async () => {
    await client?.close({ deadlineMs: 0 });
    await Promise.all(cleanUps.map((cleanUp) => cleanUp()));
  });

  it('warns of what a saved model breaks for a running instance', async () => {
    const model = (type) => modelToXml(`process p\ns: startEvent\nt: serviceTask type=${type}\nf: s -> t`);
    const { printed, save } = startProject({ 'models/p.bpmn': model('old') });
    const [, address] = await printed(/gRPC\): (127.0.0.1:\d+)\n[^]*Ctrl-C/);
    const starter = new GrevyClient({ address });
    await starter.createProcessInstance({ bpmnProcessId: 'p' }).finally(() => starter.close());
    save('models/p.bpmn', model('new'));
    await printed(/p, version 1, 1 instance .*warning: .*job type 'old'[^]*Deployed process p, version 2/);
  });

  it('masks the messages that it prints', async () => {
    const { printed } = startProject({
      'config/application.yaml': 'grevy.rest.maskedVariables: [iban]',
      'models/p.bpmn': modelToXml(
        'process p\ns: startEvent\nt: serviceTask type=t in.x="=assert(1, false, iban)"\nf: s -> t',
      ),
    });
    const [, address] = await printed(/gRPC\): (127.0.0.1:\d+)\n[^]*Ctrl-C/);
    const starter = new GrevyClient({ address });
    await starter
      .createProcessInstance({ bpmnProcessId: 'p', variables: { iban: 'DE0212030000' } })
      .finally(() => starter.close());

    const [line] = await printed(/1 incident at 't'.*\n/);
    expect(line).toContain('(hidden)');
    expect(line).not.toContain('DE02');
  });

  it('releases the jobs of the worker that it restarts, and not those of another program', async () => {
    let finish;
    const other = client.openWorker({
      type: 'payment-review',
      autoComplete: true,
      handler: () => new Promise((resolve) => (finish = resolve)),
    });
    await client.createProcessInstance({
      bpmnProcessId: 'payment',
      startInstructions: [{ elementId: 'review' }],
    });
    await expect.poll(() => finish, WAIT).toBeDefined();
    for (let count = 0; count < 3; count++) await create('payment');
    await project.printed(/(took payment[^]*){3}/);

    project.save('src/worker.mjs', COMPLETING);

    await project.printed(/Released 3 jobs[^]*keeps its jobs.*'payment-review'([^]*completed){3}/);
    finish();
    await other.close();
  });

  it('goes on after a crash, and prints failures and incidents with a link', async () => {
    project.save('src/worker.mjs', worker('process.exit(3);'));
    await project.printed(/alive/);
    const key = await create('payment');
    await project.printed(/ended with exit code 3[^]*Released 1 job /);

    project.save(
      'src/worker.mjs',
      worker('await (job.retries === 3 ? context.fail({ errorMessage: "Once" }) : context.complete());'),
    );
    await project.printed(
      RegExp(`1 failed job .*'charge'.*: Once\n  http://localhost:\\d+/operate/processes/${key}`),
    );
    project.save('src/worker.mjs', worker('await context.fail({ errorMessage: "For good", retries: 0 });'));
    await project.printed(/alive/);

    await project.printed(RegExp(`1 incident.*'charge'.*For good\n.*/${await create('payment')}`));
    await create('payment');
    await project.printed(/2 incidents.*\n.*processes\?process=payment&q=/);
  });

  it('deploys a new model once it is whole, and names its job without a worker', async () => {
    const model = chargeProcess('paymnet');
    project.save('models/more/new.bpmn', model.slice(0, 500));
    await project.printed(/new.bpmn:\d+: error[^]*Nothing was deployed/);

    project.save('models/more/new.bpmn', model);

    await project.printed(/Deployed process paymnet, version 1[^]*Wrote/);
    expect(types()).toContain('paymnet');
    await create('paymnet');
    await project.printed(/1 job without a worker of the type 'paymnet'.*similar type 'payment'/);
  });

  it('drops the types of a deleted model', async () => {
    rmSync(join(project.folder, 'models/more'), { recursive: true });

    await project.printed(/paymnet is no longer among the models[^]*Wrote/);
    expect(types()).not.toContain('paymnet');
  });

  it('applies saved settings, and keeps the previous ones if they cannot work', async () => {
    project.save('models/refund.bpmn', chargeProcess('refund'));
    await project.printed(/Deployed process refund/);
    await create('refund');
    await project.printed(/needs the permission UPDATE_PROCESS_INSTANCE/);
    project.save('config/application.yaml', settings('['));
    await project.printed(/not valid YAML[^]*previous settings stay/);
    project.save('config/application.yaml', settings('payment').replace('Count: 3', 'Count: 1'));
    await project.printed(/previous settings stay[^]*alive/);

    project.save('config/application.yaml', settings('payment, refund'));

    await project.printed(RegExp(`127.0.0.1:${port}[^]*took refund`));
  });

  it('checks a saved contract, and writes its types', async () => {
    project.save('models/contract.yaml', 'jobs: { payment: { retruns: {} } }');
    await project.printed(/contract.yaml:1: error.*retruns/);

    const payment = { returns: { properties: { receipt: { type: 'string' } } }, throws: { DECLINED: {} } };
    project.save('models/contract.yaml', JSON.stringify({ jobs: { payment } }));

    await project.printed(/Wrote/);
    expect(types()).toContain('receipt');
  });

  it('ends with advice when its port is taken', async () => {
    const second = startProject({}, '--port', port);

    expect((await second.closed)[0]).toBe(1);
    await second.printed(/Is another server running\?.*--port/);
  });

  it('waits in an empty project whose program does not exist', async () => {
    const empty = startProject({}, 'no-such-program');
    await empty.printed(/has no files[^]*"no-such-program" was not found/);

    empty.save('first.bpmn', chargeProcess('first'));

    await empty.printed(/Deployed process first/);
  });

  it('runs connectors behind its sign-in, and gives them and the application each saved .env', async () => {
    const paths: string[] = [];
    const service = createServer((request, response) => response.end(String(paths.push(request.url))));
    await once(service.listen(0, '127.0.0.1'), 'listening');
    cleanUps.push(async () => void service.close());
    const host = `127.0.0.1:${service.address().port}`;
    const files = {
      'config/application.yaml': settings('ping'),
      '.env': 'SECRET_SHOP=one',
      'ping.bpmn': modelToXml(`process ping
        start: startEvent timeCycle=R/PT1S
        call: serviceTask type=io.camunda:http-json:1 in.method=GET in.url="http://${host}/{{secrets.SHOP}}"
        f: start -> call`),
    };
    const shop = startProject(
      files,
      '--connectors',
      '--allow',
      host,
      process.execPath,
      '-p',
      '"shop " + process.env.SECRET_SHOP',
    );
    await shop.printed(/shop one/);
    await expect.poll(() => paths, WAIT).toContain('/one');

    shop.save('.env', 'SECRET_SHOP=two');

    await shop.printed(/shop two/);
    await expect.poll(() => paths, WAIT).toContain('/two');
    shop.child.kill('SIGINT');
    expect((await shop.closed)[0]).toBe(0);
  });

  it('keeps an application that loads .env at this server, which has the secrets of that file', async () => {
    const env = (password: string) =>
      [
        ...['ZEEBE_GRPC_ADDRESS', 'ZEEBE_ADDRESS', 'CAMUNDA_CLIENT_GRPC_ADDRESS'].map(
          (name) => `${name}=127.0.0.1:${port}`,
        ),
        `ZEEBE_PORT=${port}`,
        'ENGINE=${ZEEBE_ADDRESS}',
        'GREVY_SECRETS_READENVIRONMENT=true',
        'SECRET_SHOP=one',
        `APPLICATION_PASSWORD=${password}`,
      ].join('\n');
    const files = {
      'config/application.yaml': settings('payment'),
      '.env': env('the first password'),
      'payment.bpmn': modelToXml(`process payment
        start: startEvent timeCycle=R/PT1S
        pay: serviceTask type=payment in.token="=camunda.secrets.SHOP"
        f: start -> pay`),
      'main.mjs': `process.loadEnvFile();
        console.log('misled:', Object.keys(process.env).filter((name) => process.env[name].endsWith(':${port}')));
        ${worker('console.log(JSON.stringify(job.variables)); await context.complete();')}`,
    };
    const shop = startProject(files, process.execPath, 'main.mjs');
    await shop.printed(/misled: \[\][^]*token\W+one/);

    shop.save('.env.local', 'SECRET_SHOP=two');
    await shop.printed(/token\W+two/);

    shop.save('.env', env('the second password'));
    await shop.printed(/'application' keeps an earlier password.*delete \.dev\/data/);
    shop.child.kill('SIGINT');
    await shop.closed;
  });

  it('leaves no process after Ctrl-C, although the worker ignores signals', async () => {
    project.save('src/worker.mjs', HANGING);
    await project.printed(/Restarting the application[^]*alive/);

    project.child.kill('SIGINT');

    // The worker shares the output, which therefore closes only when the worker has ended too.
    expect((await project.closed)[0]).toBe(0);
  });
});
