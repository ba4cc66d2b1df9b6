// `grevy demo --cluster` with real servers: its kills, its figures, and what it leaves behind. Its mirror is a mock on loopback.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { GrevyClient } from '@grevy/client';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { archiveOf, mockMirror, PINNED_VERSION, programOf } from '@grevy/test-support/nats/mock-mirror';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import { ENTRIES, run } from '@grevy/test-support/processes/run-program';

const DEMO = [process.execPath, ENTRIES.grevy, 'demo', '--cluster'];
const FREE_PORTS = ['--port', '0', '--rest-port', '0'];
const WAIT = { timeout: 120_000, interval: 50 };
const hasTerminals = spawnSync('script', ['--version']).status === 0;
const hasNamespaces = spawnSync('unshare', ['-rn', 'ip', 'link', 'set', 'lo', 'up']).status === 0;

const pathOf = (program: string): string =>
  String(execFileSync('sh', ['-c', 'command -v "$0"', program])).trim();
/** A user without `nats-server`, whose mirror has a working one. */
const newUser = () => mockMirror(archiveOf(programOf(PINNED_VERSION, pathOf(NATS_SERVER))));

/** The processes that work in the directory, as all servers of a demo and their children do. */
function processesIn(directory: string): string[] {
  return readdirSync('/proc').filter((pid) => {
    try {
      return readlinkSync(`/proc/${pid}/cwd`).startsWith(directory);
    } catch {
      return false;
    }
  });
}

const remainsOf = ({ TMPDIR }) => [...processesIn(TMPDIR), ...readdirSync(TMPDIR)];

function start([command, ...args]: readonly string[], env) {
  const child = spawn(command, args, { env, cwd: env.HOME });
  const closed = once(child, 'close');
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await vi.waitUntil(() => processesIn(env.TMPDIR).length === 0, WAIT);
  });
  const printed = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr']) child[name].on('data', (text) => (printed[name] += text));
  const events = (name: string) =>
    printed.stdout
      .split('\n')
      .slice(0, -1)
      .map((line) => JSON.parse(line))
      .filter(({ event }) => event === name);
  /** Waits for a truthy result, and fails with the output if the demo ends first. */
  const awaited = async <T>(find: () => T): Promise<T> => {
    await vi.waitUntil(() => find() || child.exitCode !== null, WAIT).catch(() => undefined);
    return find() || expect.fail(`${find} is not met:\n${printed.stdout}${printed.stderr}`);
  };
  return { child, closed, printed, events, awaited };
}

describe.skipIf(NATS_SERVER === undefined || process.platform !== 'linux')(
  'the cluster demo',
  { timeout: 600_000 },
  () => {
    it('without a terminal, survives kills unnoticed, serves a user, and leaves nothing behind', async () => {
      const { env } = await newUser();
      // Debian 12 has this version, and each of these settings would break the demo if it were read.
      writeFileSync(join(env.PATH, 'nats-server'), programOf('2.9.10'), { mode: 0o755 });
      const settings = {
        CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic',
        ZEEBE_BROKER_CLUSTER_NODEID: '7',
        ZEEBE_DEFAULT_TENANT_ID: 'other',
      };
      const { child, closed, printed, events, awaited } = start([...DEMO, ...FREE_PORTS, '--json'], {
        ...env,
        ...settings,
      });
      const { address, restAddress, clusterPage, directory, servers } = await awaited(
        () => events('ready')[0],
      );
      const latest = () => events('status').at(-1);
      expect(processesIn(directory)).toEqual(expect.arrayContaining(servers.map(({ pid }) => String(pid))));
      expect(servers.map(({ name }) => name)).toEqual(['broker-0', 'broker-1', 'broker-2', 'gateway']);
      expect((await fetch(clusterPage)).status).toBe(200);

      // The program of the guides needs no deployment, and gets the demo's load.
      const client = new GrevyClient({ address, restAddress, retry: false, environment: {} });
      onTestFinished(() => client.close());
      const charged = [];
      expect(events('worker')).toEqual([]);
      const worker = client.openWorker({
        type: 'charge-card',
        autoComplete: true,
        handler: ({ key }) => void charged.push(key),
      });
      await client.createProcessInstanceWithResult({ bpmnProcessId: 'order', variables: { total: 10 } });
      await awaited(() => latest()?.yourJobs > 1);
      expect(events('worker')).toMatchObject([{ isConnected: true }]);

      for (const round of [0, 1, 2]) {
        const reports = events('status').length;
        await awaited(() => events('status').length > reports && !latest().leaders.includes(null));
        const nodeId = latest().leaders[round];
        const { pid } = [...servers, ...events('back')].findLast((each) => each.nodeId === nodeId);
        process.kill(pid, 'SIGKILL');
        expect(await awaited(() => events('down')[round])).toMatchObject({ nodeId, pid });
        expect((await awaited(() => events('back')[round])).pid).not.toBe(pid);
      }
      const { started } = latest();
      await awaited(() => latest().started > started && latest().completed >= latest().started);
      await worker.close();
      await awaited(() => latest().yourJobs >= charged.length);
      expect(latest().yourJobs).toBe(charged.length);
      expect(events('notice')).toEqual([]);
      expect(latest()).toMatchObject({ failedCalls: 0, jobsRunTwice: 0 });
      expect(readFileSync(join(directory, 'records-0.jsonl'), 'utf8')).toContain('order-fulfillment');

      const grevy = (...args: string[]) =>
        run('grevy', [
          'env',
          '--address',
          address,
          '--rest-address',
          restAddress,
          '--',
          process.execPath,
          ENTRIES.grevy,
          ...args,
        ]);
      const model = join(env.HOME, 'order.bpmn');
      writeFileSync(model, (await grevy('example')).stdout);
      expect((await grevy('deploy', model)).stdout).toContain('process order, version 1');
      expect(await grevy('config', '--config', join(directory, 'broker-0.yaml'))).toMatchObject({
        exitCode: 0,
      });

      // The nats-server of a killed broker is still running when the demo ends.
      process.kill(events('back').at(-1).pid, 'SIGKILL');
      await awaited(() => events('down')[3]);
      child.kill('SIGINT');
      expect(await closed).toEqual([0, null]);
      expect(remainsOf(env)).toEqual([]);
      expect(JSON.parse(printed.stderr).message).toContain('Downloading nats-server');
    });

    it.skipIf(!hasTerminals)(
      'on a terminal, kills a leader, loses a machine and brings both back by keys, and ends at Ctrl-C',
      async () => {
        const { env } = await newUser();
        const command = `exec ${[...DEMO, ...FREE_PORTS].map((word) => `'${word}'`).join(' ')}`;
        const { child, closed, printed, awaited } = start(
          [pathOf('script'), '-qec', command, '/dev/null'],
          env,
        );
        const leader = () => [...printed.stdout.matchAll(/Leaders (\d)/g)].at(-1)?.[1];
        const press = (key: string, text: string) => {
          child.stdin.write(key);
          return awaited(() => printed.stdout.includes(text));
        };
        const first = await awaited(leader);
        expect(printed.stdout).toMatch(/npx grevy env --address 127\S+ --rest-address http\S+ -- COMMAND/);

        await press('k', `broker-${first} (process`);
        await awaited(() => leader() !== first);
        await press('k', `Press b first, to bring broker-${first} back.`);
        await press('b', `broker-${first} is back`);

        const directory = /Settings +(.*)\/\*\.yaml/.exec(printed.stdout)[1];
        const frozen = () =>
          processesIn(directory).filter((pid) =>
            /^State:\tT/m.test(readFileSync(`/proc/${pid}/status`, 'utf8')),
          );
        const done = () => Number([...printed.stdout.matchAll(/done (\d+)\//g)].at(-1)[1]);
        await press('m', 'Freezing');
        const [, lost] = /Freezing broker-(\d)/.exec(printed.stdout);
        await awaited(() => frozen().length === 2 && leader() !== lost);
        const doneBefore = done();
        await awaited(() => done() > doneBefore + 8);
        child.stdin.write('b');
        await awaited(() => printed.stdout.split('Freezing')[1].includes(`broker-${lost} is back`));
        expect(frozen()).toEqual([]);
        child.stdin.write('\u0003');

        expect(await closed).toEqual([0, null]);
        expect(printed.stdout).toMatch(
          /done \d+\/\d+ {2}failed 0 {2}twice 0 {2}max pause \S+ s {2}yours 0\s+$/,
        );
        expect(remainsOf(env)).toEqual([]);
      },
    );

    it('ends its servers and removes its files if it is killed itself', async () => {
      const { env } = await newUser();
      const { child, events, awaited } = start([...DEMO, ...FREE_PORTS, '--json'], env);
      const { servers } = await awaited(() => events('ready')[0]);
      process.kill(servers[0].pid, 'SIGKILL');
      await awaited(() => events('down')[0]);

      child.kill('SIGKILL');

      await expect.poll(() => remainsOf(env), WAIT).toEqual([]);
    });

    it('leaves nothing behind if it is stopped while its servers start', async () => {
      const { env } = await newUser();
      const { child, closed, awaited } = start([...DEMO, ...FREE_PORTS], env);
      // The fifth process is the first that a server has started.
      await awaited(() => processesIn(env.TMPDIR).length > 4);

      child.kill('SIGINT');

      expect(await closed).toEqual([0, null]);
      // A nats-server that was still starting ends by itself.
      await expect.poll(() => remainsOf(env)).toEqual([]);
    });

    it('leaves no nats-server behind that gets to run only after the others have been killed', async () => {
      const late = `#!/bin/sh
if [ "$1" = -c ]; then
  directory=$(pwd)
  : >"$HOME/spawned-$$"
  while [ -d "$directory" ]; do ${pathOf('sleep')} 0.01; done
  ${pathOf('sleep')} 0.1
fi
exec ${pathOf(NATS_SERVER)} "$@"`;
      const { env } = await newUser();
      writeFileSync(join(env.PATH, 'nats-server'), late, { mode: 0o755 });
      const { child, closed, awaited } = start([...DEMO, ...FREE_PORTS], env);
      await awaited(() => readdirSync(env.HOME).filter((name) => name.startsWith('spawned-')).length > 1);

      child.kill('SIGINT');

      expect(await closed).toEqual([0, null]);
      await expect.poll(() => remainsOf(env)).toEqual([]);
    });

    it.skipIf(!hasNamespaces)('takes the usual ports in a network in which they are free', async () => {
      const { env } = await newUser();
      await run('grevy', ['nats', 'install'], { env });
      const isolated = [
        pathOf('unshare'),
        '-rn',
        '/bin/sh',
        '-c',
        '"$0" link set lo up && exec "$@"',
        pathOf('ip'),
      ];
      const { printed, awaited } = start([...isolated, ...DEMO], env);

      await awaited(() => printed.stdout.includes('Leaders'));

      expect(printed.stdout).toContain('127.0.0.1:26500 (gRPC), http://127.0.0.1:8080 (REST)\n');
      expect(printed.stdout).toContain('npx grevy env -- COMMAND');
      expect(printed.stdout).toMatch(/Process IDs {2}broker-0 \d+, broker-1 \d+, broker-2 \d+, gateway \d+/);
    });

    it('says so if a port that the user names is taken', async () => {
      const { env } = await newUser();
      const holder = createServer().listen(0, '127.0.0.1');
      await once(holder, 'listening');
      onTestFinished(() => void holder.close());

      const { closed, printed } = start(
        [...DEMO, '--port', '0', '--rest-port', String(holder.address().port)],
        env,
      );

      expect(await closed).toEqual([1, null]);
      expect(printed.stderr).toContain('the demo finds free ports');
      expect(remainsOf(env)).toEqual([]);
    });

    it('shows the log of a server that does not start', async () => {
      const { env } = await mockMirror();

      const { closed, printed } = start([...DEMO, ...FREE_PORTS], env);

      expect(await closed).toEqual([1, null]);
      expect(printed.stderr).toMatch(/has ended during its start.*nats-server exited/s);
      expect(remainsOf(env)).toEqual([]);
    });
  },
);
