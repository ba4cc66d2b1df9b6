// The guide's exporter for PostgreSQL, as the page has it, writes each record once although server and database crash.
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { GrevyClient } from '@grevy/client';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { examplesOf } from '@grevy/test-support/repository/pages';
import { readText } from '@grevy/test-support/repository/repository';
import { startServer } from '@grevy/test-support/server/running-server';
import { hasPgBouncer, startPgBouncer } from '@grevy/test-support/servers/pgbouncer';
import { hasPostgres, startPostgres } from '@grevy/test-support/servers/postgres-server';
import { readFile, writeFile } from 'node:fs/promises';
import pg from 'pg';
import { expect, it, onTestFinished } from 'vitest';

const PAGE = 'docs/guides/custom-exporters.md';
const MODEL = modelToXml('process short\n start: startEvent\n end: endEvent\n f1: start -> end');
const POLLING = { timeout: 60_000 };

const fileOfPage = (name: string) => examplesOf(PAGE).find((example) => example.name === name).text;

it.skipIf(!hasPostgres || !hasPgBouncer)(
  'writes each record once behind PgBouncer, through a lost response, a crash and a failover of the database, and a crash of the server',
  async () => {
    const database = await startPostgres('grevy', 'secret', 'localhost');
    onTestFinished(() => database.stop());
    const url = `postgresql://grevy:secret@127.0.0.1:${database.port}/postgres`;
    const sql = async (text: string) => {
      const client = new pg.Client(url);
      await client.connect();
      return client.query(text).finally(() => client.end());
    };
    await sql(/^```sql\n([^]*?)^```/m.exec(readText(PAGE))[1]);
    const directory = directoryWith({
      'guide.mjs': fileOfPage('postgres-exporter.mjs'),
      // The first commit of each run succeeds, but the server hears of an error.
      'postgres-exporter.mjs': `import Exporter from './guide.mjs';
        export default class extends Exporter {
          async exportBatch(batch) {
            await super.exportBatch(batch);
            if (this.hasFailed) return;
            this.hasFailed = true;
            throw new Error('The response is lost');
          }
        }`,
    });
    symlinkSync(
      fileURLToPath(new URL('../../node_modules', import.meta.url)),
      join(directory, 'node_modules'),
    );
    const [config, data, records] = ['postgres.yaml', 'data', 'records.jsonl'].map((name) =>
      join(directory, name),
    );
    const port = await startPgBouncer(database.port, 'grevy', 'secret');
    await writeFile(
      config,
      fileOfPage('postgres.yaml').replace('5432', String(port)).replace('./', `${directory}/`),
    );
    const start = () => startServer(['--config', config, '--data', data, '--records', records]);
    let server = await start();
    onTestFinished(async () => void (await server.stop('SIGKILL')));
    let instances = 0;
    async function runInstances(): Promise<void> {
      const client = new GrevyClient({ address: server.address, environment: {} });
      await client.deployResource({ resources: [{ name: 'short.bpmn', content: Buffer.from(MODEL) }] });
      for (const end = instances + 20; instances < end; instances++)
        await client.createProcessInstanceWithResult({ bpmnProcessId: 'short' });
      await client.close();
    }
    const completed = `SELECT DISTINCT position FROM process_events WHERE element_id = 'short' AND intent = 'ELEMENT_COMPLETED'`;
    const untilExported = () =>
      expect.poll(async () => (await sql(completed)).rowCount, POLLING).toBe(instances);

    await runInstances();
    await untilExported();
    database.halt();
    await runInstances();
    database.resume();
    await untilExported();
    const failOver = database.copy();
    await runInstances();
    await untilExported();
    failOver();
    await runInstances();
    await untilExported();
    // The server's own position is older than that of the database, as it is in the second after each batch.
    const positions = join(data, 'partitions', '1', 'exporters.json');
    const older = await readFile(positions);
    await runInstances();
    await untilExported();
    await runInstances();
    await server.stop('SIGKILL');
    await writeFile(positions, older);
    server = await start();
    await runInstances();
    await untilExported();
    await expect
      .poll(async () => (await fetch(`http://${server.managementAddress}/health`)).ok, POLLING)
      .toBe(true);
    await server.stop();

    const logged = (await readFile(records, 'utf8'))
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    const events = logged.filter(
      ({ recordType, valueType }) => recordType === 'EVENT' && valueType === 'PROCESS_INSTANCE',
    );
    const { rows } = await sql('SELECT position::integer FROM process_events ORDER BY 1');
    expect(rows.map(({ position }) => position)).toEqual([
      ...new Set(events.map(({ position }) => position)),
    ]);
  },
);
