/**
 * The arguments of the exporter, with the standard variables of OpenTelemetry as their defaults. The libraries themselves read the
 * variables for headers, timeout, compression, certificates and the resource.
 */
import type { ExporterConfiguration } from '@grevy/exporter-api';
import type { TracingSettings } from '@grevy/protocol';

const PROTOCOLS = ['http/protobuf', 'http/json'] as const;

export interface OpenTelemetryConfiguration extends TracingSettings {
  readonly url: URL;
  readonly protocol: (typeof PROTOCOLS)[number];
  /** Value of the header `authorization`; empty for none. */
  readonly authorization: string;
  /** The service name. If it is empty, the name from the environment is used, or else `grevy`. */
  readonly serviceName: string;
  /** Whether spans include error messages, which may contain the values of variables. */
  readonly includeErrorMessages: boolean;
  /** How long spans are buffered before they are sent, in ms. */
  readonly delayMs: number;
  readonly maxSpansPerRequest: number;
}

/**
 * Reads and validates the exporter's arguments.
 * @throws {Error} if a value is invalid
 */
export function readOpenTelemetryConfiguration(
  configuration: ExporterConfiguration,
): OpenTelemetryConfiguration {
  const given = configuration.instantiate({
    url: variable('EXPORTER_OTLP_TRACES_ENDPOINT') ?? tracesUrlOf(variable('EXPORTER_OTLP_ENDPOINT')),
    protocol: variable('EXPORTER_OTLP_TRACES_PROTOCOL') ?? variable('EXPORTER_OTLP_PROTOCOL') ?? PROTOCOLS[0],
    authorization: '',
    serviceName: '',
    includeErrorMessages: false,
    delayMs: Number(variable('BSP_SCHEDULE_DELAY') ?? 1_000),
    maxSpansPerRequest: Number(variable('BSP_MAX_EXPORT_BATCH_SIZE') ?? 512),
    // These defaults are normally overridden: the server passes `namespace` and `sampleRatio`, so that its gateways and this
    // exporter use the same values.
    namespace: '',
    sampleRatio: 1,
  });
  const url = URL.canParse(given.url) ? new URL(given.url) : undefined;
  if (url?.protocol !== 'http:' && url?.protocol !== 'https:') {
    const expected = 'an address like http://collector:4318/v1/traces';
    // The address is not quoted, because it may contain a password.
    throw invalid('url', 'EXPORTER_OTLP_ENDPOINT', expected);
  }
  const protocol = PROTOCOLS.find((each) => each === given.protocol);
  if (protocol === undefined) {
    const expected = `${PROTOCOLS.join(' or ')}, which collectors take on port 4318`;
    throw invalid('protocol', 'EXPORTER_OTLP_PROTOCOL', expected, given.protocol);
  }
  const { delayMs, maxSpansPerRequest } = given;
  if (!(delayMs >= 0)) throw invalid('delayMs', 'BSP_SCHEDULE_DELAY', 'at least 0', delayMs);
  if (!Number.isInteger(maxSpansPerRequest) || maxSpansPerRequest < 1) {
    throw invalid(
      'maxSpansPerRequest',
      'BSP_MAX_EXPORT_BATCH_SIZE',
      'an integer above 0',
      maxSpansPerRequest,
    );
  }
  return { ...given, url, protocol };
}

/** An empty variable counts as not set. */
export function variable(name: string): string | undefined {
  return process.env[`OTEL_${name}`]?.trim() || undefined;
}

function tracesUrlOf(endpoint = 'http://localhost:4318'): string {
  return `${endpoint.replace(/\/$/, '')}/v1/traces`;
}

function invalid(argument: string, variableName: string, expected: string, given?: string | number): Error {
  const found = given === undefined ? '' : `, but was '${given}'`;
  return new Error(`Expected argument '${argument}' (or OTEL_${variableName}) to be ${expected}${found}.`);
}
