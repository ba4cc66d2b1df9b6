import { expect, test } from 'vitest';
import { loadConfiguration } from '../src/configuration/load-configuration.js';

const EXPORTER = { ZEEBE_BROKER_EXPORTERS_TRACES_CLASSNAME: 'io.grevy.exporter.OpenTelemetryExporter' };

const load = (environment) => loadConfiguration({ environment, files: [], flags: {} }).server;

test.each([
  [{}, { namespace: 'zeebe-cluster', sampleRatio: 1 }],
  [
    {
      CAMUNDA_CLUSTER_ID: 'east',
      OTEL_TRACES_SAMPLER: 'parentbased_traceidratio',
      OTEL_TRACES_SAMPLER_ARG: '0.1',
    },
    { namespace: 'east', sampleRatio: 0.1 },
  ],
  [
    { OTEL_TRACES_SAMPLER: 'always_off', ZEEBE_BROKER_EXPORTERS_TRACES_ARGS_SAMPLERATIO: '0.5' },
    { sampleRatio: 0.5 },
  ],
])('given %j, then exporter and gateway both have %j', (environment, expected) => {
  const { exporters, gateway } = load({ ...EXPORTER, ...environment });
  expect(exporters[0].args).toMatchObject(expected);
  expect(gateway.settings.tracing).toMatchObject(expected);
});

test.each([{}, { ...EXPORTER, OTEL_SDK_DISABLED: 'TRUE' }])(
  'given %j, then nothing is traced',
  (environment) => {
    const { exporters, gateway } = load(environment);
    expect([exporters, gateway.settings.tracing]).toEqual([[], undefined]);
  },
);

test('a sample ratio in percent stops the start', () => {
  expect(() => load({ ...EXPORTER, ZEEBE_BROKER_EXPORTERS_TRACES_ARGS_SAMPLERATIO: '10' })).toThrow(
    'from 0 to 1',
  );
});
