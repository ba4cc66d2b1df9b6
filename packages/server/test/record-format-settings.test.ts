import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished, expect, test } from 'vitest';
import { loadConfiguration } from '../src/configuration/load-configuration.js';

const load = (environment) => loadConfiguration({ environment, files: [], flags: {} }).server;

const TWO_EXPORTERS = {
  ZEEBE_BROKER_EXPORTERS_FIRST_CLASSNAME: 'io.grevy.exporter.JsonlExporter',
  ZEEBE_BROKER_EXPORTERS_SECOND_CLASSNAME: 'io.grevy.exporter.JsonlExporter',
};

test.each([
  [{ GREVY_COMPATIBILITY: '8.10' }, ['8.10', '8.10', '8.10']],
  [{ CAMUNDA_DATABASE_TYPE: 'none' }, ['8.9', '8.9', '8.9']],
  [{}, ['8.3', '8.3', '8.3']],
  [{ ZEEBE_BROKER_EXPORTERS_FIRST_RECORDFORMAT: '8.9' }, ['8.9', '8.3', '8.3']],
  [
    { ZEEBE_BROKER_EXPORTERS_FIRST_RECORDFORMAT: '8.3', GREVY_EXPORTING_RECORDFORMAT: '8.9' },
    ['8.3', '8.9', '8.9'],
  ],
])('given %j, then two exporters and the file of records have the formats %j', (settings, formats) => {
  const { exporters, recordsFileFormat } = load({ ...TWO_EXPORTERS, ...settings });
  expect([...exporters.map(({ recordFormat }) => recordFormat), recordsFileFormat]).toEqual(formats);
});

test('given a record format that does not exist, then the error names those that do', () => {
  expect(() => load({ ...TWO_EXPORTERS, ZEEBE_BROKER_EXPORTERS_FIRST_RECORDFORMAT: '8.6' })).toThrow(
    'has the unknown recordFormat "8.6": name one of 8.3, 8.9, 8.10',
  );
});

test('the record format of an exporter is not reported as an unknown setting', () => {
  const environment = {
    ...TWO_EXPORTERS,
    ZEEBE_BROKER_EXPORTERS_FIRST_RECORDFORMAT: '8.9',
    ZEEBE_BROKER_EXPORTERS_FIRST_TYPO: 'x',
  };
  const { notices } = loadConfiguration({ environment, files: [], flags: {} });
  expect(notices.filter((text) => text.startsWith('Unknown setting'))).toEqual([
    expect.stringMatching(/typo/i),
  ]);
});

test('8.10 without quotes in a file is not read as the number 8.1', () => {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-formats-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, 'application.yaml');
  writeFileSync(
    file,
    `grevy.compatibility: 8.10
grevy.exporting.recordFormat: 8.9
camunda.processing.engine.job.include-variables-in-job-completed-event: true
zeebe.broker.exporters.file: { className: io.grevy.exporter.JsonlExporter, recordFormat: 8.10 }
`,
  );
  const { server, notices } = loadConfiguration({ environment: {}, file, flags: {} });
  expect(notices).toEqual([]);
  expect(server.brokerVersion).toBe('8.10.0');
  expect(server.exporters).toMatchObject([{ recordFormat: '8.10', hasJobVariables: true }]);
});

test.each([
  [{}, '8.3.13', '8.10.0'],
  [{ CAMUNDA_DATABASE_TYPE: 'none' }, '8.9.0', '8.10.0'],
  [{ GREVY_COMPATIBILITY: '8.3' }, '8.3.13', '8.9.0'],
  [{ GREVY_COMPATIBILITY: '8.9' }, '8.9.0', '8.9.0'],
  [{ GREVY_COMPATIBILITY: '8.10' }, '8.10.0', '8.10.0'],
])('given %j, then gRPC reports up to %s and REST up to %s', (settings, overGrpc, overRest) => {
  const { gateway, rest } = load(settings);
  expect([gateway.settings.gatewayVersion, rest.apiVersion]).toEqual([overGrpc, overRest]);
});
