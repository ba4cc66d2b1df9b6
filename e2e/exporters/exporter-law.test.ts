// The law of exporters: each gets every record, or it stops, fails /health and is listed as a problem until somebody accepts
// the gap. A single server and a cluster go through the same mishaps.
import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { GrevyClient } from '@grevy/client';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { shortenLog } from '@grevy/test-support/cluster/shorten-log';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-program';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { expect, it, onTestFinished } from 'vitest';

const MODEL = modelToXml('process short\n start: startEvent\n end: endEvent\n f1: start -> end');
const MODULE = fileURLToPath(new URL('listing-exporter.mjs', import.meta.url));
const EVENTUALLY = { timeout: 40_000, interval: 250 };
const MAX_LAG = 1_000;

type Variables = Readonly<Record<string, string>>;

interface Installation {
  /** Stops all servers, does something, and starts them with other settings. */
  restart(env: Variables, meanwhile?: () => void): Promise<readonly RunningServer[]>;
  /** Waits until old records have been deleted from the log. */
  compact(): Promise<void>;
}

function singleServer(): Installation {
  const data = directoryWith();
  let server: RunningServer | undefined;
  let firstSegment: string | undefined;
  onTestFinished(async () => void (await server?.stop('SIGKILL')));
  const segments = () =>
    readdirSync(join(data, 'partitions/1/log')).filter((name) => name.startsWith('segment'));
  return {
    async restart(env, meanwhile) {
      await server?.stop();
      meanwhile?.();
      server = await startServer(['--data', data], env);
      firstSegment ??= segments().sort()[0];
      return [server];
    },
    async compact() {
      const management = new ManagementCalls(server.managementAddress);
      const oldest = () =>
        management.post('/actuator/partitions/takeSnapshot').then(() => segments().sort()[0]);
      await expect.poll(oldest, EVENTUALLY).not.toBe(firstSegment);
      firstSegment = await oldest();
    },
  };
}

async function threeBrokers(): Promise<Installation> {
  let variables: Variables = {};
  const cluster = await RunningCluster.prepare({ size: 3, partitionsCount: 1, envOf: () => variables });
  onTestFinished(() => cluster.destroy());
  return {
    async restart(env, meanwhile) {
      await Promise.all(cluster.running.map((nodeId) => cluster.stopBroker(nodeId)));
      meanwhile?.();
      variables = env;
      return Promise.all([0, 1, 2].map((nodeId) => cluster.startBroker(nodeId)));
    },
    compact: () => shortenLog(cluster, 1),
  };
}

it.for([
  ['a single server', singleServer],
  ['a cluster', threeBrokers],
] as const)(
  'no exporter skips a record in silence on %s',
  { timeout: 280_000 },
  async ([, install], test) => {
    test.skip(install === threeBrokers && NATS_SERVER === undefined);
    const installation = await install();
    const targets = directoryWith();
    /** For each exporter, how many gaps somebody has accepted. */
    const accepted = new Map<string, number>();
    let servers: readonly RunningServer[];
    let configured: readonly string[];

    async function restartWith(ids: readonly string[], meanwhile?: () => void): Promise<void> {
      const exporters = ids.flatMap((id) =>
        Object.entries({
          JARPATH: MODULE,
          CLASSNAME: id === 'restored' ? 'ByTarget' : 'ByServer',
          ARGS_FILE: join(targets, id),
        }).map(([name, value]) => [`ZEEBE_BROKER_EXPORTERS_${id.toUpperCase()}_${name}`, value]),
      );
      const env = {
        ...Object.fromEntries(exporters),
        MANAGEMENT_ENDPOINT_PARTITIONS_ENABLED: 'true',
        ZEEBE_BROKER_DATA_LOGSEGMENTSIZE: '5MB',
        GREVY_EXPORTING_MAXLAG: String(MAX_LAG),
      };
      configured = ids;
      servers = await installation.restart(env, meanwhile);
    }

    /** Each instance writes about 17 records. */
    async function work(instances: number, megabytes: number): Promise<void> {
      const client = new GrevyClient({ address: servers[0].address, environment: {} });
      await client.deployResource({ resources: [{ name: 'short.bpmn', content: Buffer.from(MODEL) }] });
      for (let count = 0; count < instances; count++) {
        const text = randomBytes(Math.ceil((megabytes * 2 ** 20) / instances)).toString('base64');
        await client.createProcessInstanceWithResult({ bpmnProcessId: 'short', variables: { text } });
      }
      await client.close();
    }

    const askAll = (path: string) =>
      Promise.all(servers.map(({ managementAddress }) => new ManagementCalls(managementAddress).get(path)));
    const isHealthy = async () => (await askAll('/health')).every(({ status }) => status === 204);
    const grevy = (args: readonly string[]) =>
      run('grevy', [...args, '--management-address', servers.at(-1).managementAddress]);
    const output = () => servers.map((server) => server.output()).join('');

    async function problemsOf(id: string): Promise<readonly string[]> {
      const { problems } = await (await fetch(`http://${servers[0].restAddress}/v2/grevy/cluster`)).json();
      return problems.filter((message) => new RegExp(`['‘]${id}['’]`).test(message));
    }

    async function runCommandOfProblem(id: string): Promise<void> {
      const [command] = (await problemsOf(id)).flatMap((message) => /`grevy (.*?)`/.exec(message)?.[1] ?? []);
      expect(await grevy(command.split(' '))).toMatchObject({ exitCode: 0 });
      await expect.poll(() => problemsOf(id), EVENTUALLY).toEqual([]);
    }

    /** The oracle. It gives the exporters that have stopped, and fails if one has neither stopped nor got every record. */
    async function stoppedExporters(): Promise<readonly string[]> {
      const partitions = await askAll('/actuator/partitions');
      const end = Math.max(...partitions.map(({ body }) => body[1].processedPosition));
      const stopped: string[] = [];
      for (const id of configured) {
        const file = join(targets, id);
        const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
        const positions = new Set(lines.map(Number));
        const gaps = [...positions].filter((position) => position > 1 && !positions.has(position - 1));
        expect(gaps, `the records of '${id}' that follow a gap`).toHaveLength(accepted.get(id) ?? 0);
        if (positions.has(end)) continue;
        expect([id, await isHealthy(), (await problemsOf(id)).length]).toEqual([id, false, 1]);
        stopped.push(id);
      }
      return stopped;
    }

    async function expectAllRecords(): Promise<void> {
      await expect.poll(stoppedExporters, EVENTUALLY).toEqual([]);
      await expect.poll(isHealthy, EVENTUALLY).toBe(true);
    }

    async function expectStopUntilAccepted(id: string): Promise<void> {
      await expect.poll(stoppedExporters, EVENTUALLY).toEqual([id]);
      await work(1, 0);
      await expect.poll(stoppedExporters, EVENTUALLY).toEqual([id]);
      accepted.set(id, 1);
      await runCommandOfProblem(id);
      await expectAllRecords();
    }

    await restartWith(['restored', 'absent', 'overdue', 'retired']);
    await work(2, 0);
    await expectAllRecords();
    const backup = readFileSync(join(targets, 'restored'));
    await work(12, 6);
    await expectAllRecords();
    await installation.compact();

    // One target is restored from a backup that is older than the log, and the other exporters are missing from the settings.
    await restartWith(['restored'], () => writeFileSync(join(targets, 'restored'), backup));
    await expectStopUntilAccepted('restored');
    expect(output()).toMatch(/WARN .*'absent' is missing from the settings/);
    const scrapes = async () => (await askAll('/actuator/prometheus')).map(({ text }) => text).join('');
    await expect.poll(scrapes, EVENTUALLY).toMatch(/^grevy_exporter_missing\{.*exporter="absent".*\} 1$/m);
    await work(12, 6);
    await expectAllRecords();
    for (const { managementAddress } of [...servers, ...servers])
      await new ManagementCalls(managementAddress).post('/actuator/partitions/takeSnapshot');
    for (const id of ['restored', 'misspelt'])
      expect(await grevy(['exporter', 'remove', id])).toMatchObject({ exitCode: 1 });
    await runCommandOfProblem('retired');

    // One comes back in time. Another stays away for more than maxLag records, which stops neither commands nor compaction.
    await restartWith(['restored', 'absent']);
    await expectAllRecords();
    expect([await problemsOf('retired'), await problemsOf('overdue')]).toEqual([[], [expect.any(String)]]);
    for (let round = 0; round < 3; round++) {
      await work(MAX_LAG / 40, 2);
      await expectAllRecords();
    }
    await installation.compact();

    accepted.set('late', 1);
    await restartWith(['restored', 'absent', 'overdue', 'late']);
    await expectStopUntilAccepted('overdue');
    const [first] = readFileSync(join(targets, 'late'), 'utf8').split('\n');
    expect(output()).toContain(`The exporter 'late' begins at position ${first}`);
  },
);
