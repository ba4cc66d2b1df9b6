/** Gives the trace exporter and the gateways the same settings for which instances are traced, and under which IDs (ADR 210). */
import type { ExporterSpec } from '@grevy/broker';
import { ConfigurationError, relaxed } from '@grevy/configuration';
import type { TracingSettings } from '@grevy/protocol';
import { builtInExporter } from '../exporters/built-in-exporters.js';
import type { ServerOptions } from '../server-options.js';

type Environment = Readonly<Record<string, string | undefined>>;
type TracedOptions = Pick<ServerOptions, 'exporters' | 'gateway' | 'dataDirectory'>;

/**
 * Returns the options with the same tracing settings for the exporter and the gateway, or unchanged without that exporter.
 * @throws ConfigurationError if the settings are invalid
 */
export function withTracing<Options extends TracedOptions>(
  options: Options,
  environment: Environment,
): Options {
  const { exporters = [], gateway, dataDirectory } = options;
  const [first] = exporters.filter(isExporterOfTraces);
  if (first === undefined) return options;
  if (
    variable(environment, 'SDK_DISABLED') === 'true' ||
    variable(environment, 'TRACES_EXPORTER') === 'none'
  ) {
    return { ...options, exporters: exporters.filter((spec) => !isExporterOfTraces(spec)) };
  }
  // A server without a data directory reuses the same keys after each start, so its namespace gets a random suffix.
  const run = dataDirectory === undefined ? `-${crypto.randomUUID()}` : '';
  const settingsOf = (spec: ExporterSpec): TracingSettings => ({
    namespace: argument(first, 'namespace') ?? `${gateway?.settings?.clusterId ?? ''}${run}`,
    sampleRatio: sampleRatioOf(spec, environment),
  });
  return {
    ...options,
    exporters: exporters.map((spec) =>
      isExporterOfTraces(spec) ? { ...spec, args: { ...spec.args, ...settingsOf(spec) } } : spec,
    ),
    gateway: { ...gateway, settings: { ...gateway?.settings, tracing: settingsOf(first) } },
  };
}

function isExporterOfTraces({ module }: ExporterSpec): boolean {
  return module === builtInExporter('opentelemetry');
}

function sampleRatioOf(spec: ExporterSpec, environment: Environment): number {
  const given = argument(spec, 'sampleRatio') ?? ratioOfSampler(environment);
  const ratio = Number(given);
  if (ratio >= 0 && ratio <= 1) return ratio;
  throw new ConfigurationError([
    `Expected argument 'sampleRatio' of exporter '${spec.id}' (or OTEL_TRACES_SAMPLER_ARG) to be a number from 0 to 1, but was '${given}'.`,
  ]);
}

function ratioOfSampler(environment: Environment): string {
  const sampler = variable(environment, 'TRACES_SAMPLER') ?? 'always_on';
  // The prefix `parentbased_` is ignored, because the span of a process instance has no parent.
  switch (sampler.replace(/^parentbased_/, '')) {
    case 'always_on':
      return '1';
    case 'always_off':
      return '0';
    case 'traceidratio':
      return variable(environment, 'TRACES_SAMPLER_ARG') ?? '1';
    default:
      throw new ConfigurationError([
        `OTEL_TRACES_SAMPLER: ${sampler} is not supported. Use always_on, always_off or traceidratio, or set the exporter's argument sampleRatio.`,
      ]);
  }
}

function argument({ args = {} }: ExporterSpec, name: string): string | undefined {
  const value = Object.entries(args).find(([each]) => relaxed(each) === relaxed(name))?.[1];
  if (value === undefined || value === null || value === '') return undefined;
  return typeof value === 'string' ? value : JSON.stringify(value);
}

function variable(environment: Environment, name: string): string | undefined {
  return environment[`OTEL_${name}`]?.trim().toLowerCase() || undefined;
}
