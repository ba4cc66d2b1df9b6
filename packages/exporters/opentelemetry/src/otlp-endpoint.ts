/** Sends spans with the OTLP exporter of the OpenTelemetry libraries, and says what has gone wrong. */
import { existsSync, readFileSync } from 'node:fs';
import type { Agent } from 'node:http';
import { isMainThread } from 'node:worker_threads';
import { diag, DiagLogLevel } from '@opentelemetry/api';
import { type ExportResult, ExportResultCode } from '@opentelemetry/core';
import { OTLPTraceExporter as JsonExporter } from '@opentelemetry/exporter-trace-otlp-http';
import { OTLPTraceExporter as ProtobufExporter } from '@opentelemetry/exporter-trace-otlp-proto';
import type { ReadableSpan, SpanExporter } from '@opentelemetry/sdk-trace';
import type { ExporterLogger } from '@grevy/exporter-api';
import { ConnectionPool } from '@grevy/runtime/outgoing';
import { agentOf } from '@grevy/runtime/outgoing/agents';
import { proxyOfProcess } from '@grevy/runtime/outgoing/proxies';
import { renewedTls } from '@grevy/runtime/renewed-tls';
import { pemOf } from '@grevy/runtime/text-file';
import { type OpenTelemetryConfiguration, variable } from './opentelemetry-configuration.js';

const CHECK_CREDENTIALS = "Check the argument 'authorization' or OTEL_EXPORTER_OTLP_HEADERS";

const STATUS_ADVICE: Readonly<Record<number, string>> = {
  401: CHECK_CREDENTIALS,
  403: CHECK_CREDENTIALS,
  404: "Check the argument 'url', which usually ends with /v1/traces",
  413: "Lower the argument 'maxSpansPerRequest'",
};

export class OtlpEndpoint {
  readonly #exporter: SpanExporter;
  readonly #origin: string;

  constructor({ url, protocol, authorization }: OpenTelemetryConfiguration, logger: ExporterLogger) {
    // The logger of the libraries is global, and that of the main thread belongs to an application that embeds the server.
    if (!isMainThread) logWarningsOfLibraries(logger);
    const agent = agentFor(url);
    const options = {
      url: url.href,
      headers: authorization === '' ? {} : { authorization },
      ...(agent && { httpAgentOptions: () => agent }),
    };
    this.#exporter = protocol === 'http/json' ? new JsonExporter(options) : new ProtobufExporter(options);
    this.#origin = url.origin;
  }

  /** @throws {Error} unless the endpoint has accepted the request */
  async send(spans: ReadableSpan[], signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    const { code, error } = await new Promise<ExportResult>((resolve) => {
      const abort = () => resolve({ code: ExportResultCode.FAILED, error: new Error('The exporter stops') });
      signal.addEventListener('abort', abort, { once: true });
      this.#exporter.export(spans, (result) => {
        signal.removeEventListener('abort', abort);
        resolve(result);
      });
    });
    if (code === ExportResultCode.SUCCESS) return;
    throw new Error(`${this.#origin} has not accepted the spans: ${reasonOf(error)}`, { cause: error });
  }

  /** Does not wait for a request that was aborted. */
  close(): void {
    this.#exporter.shutdown().catch(() => undefined);
  }
}

/** The agent of the libraries knows no proxy, and reads the certificates only once. Undefined where it will do. */
function agentFor(url: URL): Agent | undefined {
  const files = ['CERTIFICATE', 'CLIENT_CERTIFICATE', 'CLIENT_KEY'].map(
    (name) => variable(`EXPORTER_OTLP_TRACES_${name}`) ?? variable(`EXPORTER_OTLP_${name}`),
  );
  const named = files.filter((file) => file !== undefined);
  // The libraries warn of a missing file, and go on without it.
  const hasFiles = named.length > 0 && named.every((file) => existsSync(file));
  if (!hasFiles && proxyOfProcess(url) === undefined) return undefined;
  const tls = renewedTls(() => {
    const [ca, cert, key] = files.map((file) => (file === undefined ? undefined : pemOf(readFileSync(file))));
    return { ca, cert, key };
  });
  return agentOf(url.protocol, new ConnectionPool({ tls }));
}

function reasonOf(error: Error | undefined): string {
  const code = error !== undefined && 'code' in error ? error.code : undefined;
  if (typeof code !== 'number') return error?.message || (typeof code === 'string' ? code : 'no reason');
  const advice = STATUS_ADVICE[code];
  return `status ${code}${advice === undefined ? '' : `. ${advice}`}`;
}

/** Only there do they report an unreadable certificate, or spans that the endpoint has dropped from a request. */
function logWarningsOfLibraries(logger: ExporterLogger): void {
  const warn = (...parts: unknown[]) => logger.warn(parts.map(String).join(' '));
  diag.setLogger(
    { error: warn, warn, info: warn, debug: warn, verbose: warn },
    { logLevel: DiagLogLevel.WARN, suppressOverrideMessage: true },
  );
}
