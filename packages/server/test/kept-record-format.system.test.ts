// An exporter keeps its record format until somebody sets another one (ADR 11).
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed } from '@grevy/test-support/rest/rest-calls';
import { startServer } from '@grevy/test-support/server/running-server';

const PASSWORDS = {
  CAMUNDA_SECURITY_INITIALIZATION_USERS_0_USERNAME: 'demo',
  CAMUNDA_SECURITY_INITIALIZATION_USERS_0_PASSWORD: 'demo',
  CAMUNDA_SECURITY_INITIALIZATION_DEFAULTROLES_ADMIN_USERS_0: 'demo',
};
const DEMO = { authorization: `Basic ${btoa('demo:demo')}` };

test('passwords change the format of a new exporter only', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-formats-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const exporter = (id: string) => ({
    [`ZEEBE_BROKER_EXPORTERS_${id}_CLASSNAME`]: 'io.grevy.exporter.JsonlExporter',
    [`ZEEBE_BROKER_EXPORTERS_${id}_ARGS_PATH`]: join(directory, id),
  });
  /** Only the newer formats have the deployment key of a process. */
  const formatOf = (id: string, processId: string) => {
    const line = readFileSync(join(directory, id), 'utf8')
      .split('\n')
      .find((each) => each.includes('"valueType":"PROCESS"') && each.includes(`"${processId}"`));
    return line && (line.includes('"deploymentKey"') ? '8.9' : '8.3');
  };
  const expectFormats = async (processId: string, env: object, formats: Record<string, string>) => {
    const args = ['--data', join(directory, 'data'), '--records', join(directory, 'RECORDS')];
    const server = await startServer(args, { ...exporter('OLD'), ...env });
    onTestFinished(() => server.stop('SIGKILL'));
    const headers = processId === 'first' ? {} : DEMO;
    await deployed(server, modelToXml(`process ${processId}\n s: startEvent`), 'process.bpmn', headers);
    for (const [id, format] of Object.entries(formats))
      await expect.poll(() => formatOf(id, processId), { timeout: 20_000 }).toBe(format);
    // The format is stored before the first record leaves, so it survives a crash.
    await server.stop('SIGKILL');
  };

  await expectFormats('first', {}, { OLD: '8.3', RECORDS: '8.3' });
  await expectFormats(
    'second',
    { ...PASSWORDS, ...exporter('NEW') },
    { OLD: '8.3', RECORDS: '8.3', NEW: '8.9' },
  );
  await expectFormats(
    'third',
    { ...PASSWORDS, GREVY_EXPORTING_RECORDFORMAT: '8.9' },
    { OLD: '8.9', RECORDS: '8.9' },
  );
});
