/** Sends spans with the OTLP exporter of the OpenTelemetry libraries, and turns its failures into readable errors. */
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
import { pemOf } from '@grevy/runtime/pem';
import { MAX_REASON_LENGTH } from './limits.js';
import { type OpenTelemetryConfiguration, variable } from './opentelemetry-configuration.js';

const CHECK_CREDENTIALS = "Check the argument 'authorization' or OTEL_EXPORTER_OTLP_HEADERS";

const STATUS_ADVICE: Readonly<Record<number, string>> = {
  401: CHECK_CREDENTIALS,
  403: CHECK_CREDENTIALS,
  404: "Check the argument 'url', which usually ends with /v1/traces",
};

/** The endpoint will never accept this request: its data is bad (400), or it is too large (413). */
export interface Rejection {
  readonly status: 400 | 413;
  readonly reason: string;
}

export class OtlpEndpoint {
  readonly #exporter: SpanExporter;
  readonly #origin: string;

  constructor({ url, protocol, authorization }: OpenTelemetryConfiguration, logger: ExporterLogger) {
    // Forward the warnings of the OpenTelemetry libraries to the server's log. Their logger is global per thread, so this is not
    // done on the main thread, where an application that embeds Grevy may have set its own.
    if (!isMainThread) logWarningsOfLibraries(logger);
    const agent = agentFor(url, logger);
    const options = {
      url: url.href,
      headers: authorization === '' ? {} : { authorization },
      ...(agent && { httpAgentOptions: () => agent }),
    };
    this.#exporter = protocol === 'http/json' ? new JsonExporter(options) : new ProtobufExporter(options);
    this.#origin = url.origin;
  }

  /**
   * Sends the spans. Returns undefined if the endpoint has accepted them, or a rejection if it never will.
   * @throws {Error} if the same request may succeed later
   */
  async send(spans: ReadableSpan[], signal: AbortSignal): Promise<Rejection | undefined> {
    signal.throwIfAborted();
    const { code, error } = await new Promise<ExportResult>((resolve) => {
      const abort = () => resolve({ code: ExportResultCode.FAILED, error: new Error('The exporter stops') });
      signal.addEventListener('abort', abort, { once: true });
      this.#exporter.export(spans, (result) => {
        signal.removeEventListener('abort', abort);
        resolve(result);
      });
    });
    if (code === ExportResultCode.SUCCESS) return undefined;
    const status = error !== undefined && 'code' in error ? error.code : undefined;
    const reason = `${this.#origin} has not accepted the spans: ${reasonOf(error, status)}`;
    if (status === 400 || status === 413) return { status, reason };
    throw new Error(reason, { cause: error });
  }

  /** Shuts the OTLP exporter down, without waiting for a request that was aborted. */
  close(): void {
    this.#exporter.shutdown().catch(() => undefined);
  }
}

/**
 * Returns an HTTP agent that supports proxies and reloads certificates. The default agent of the OpenTelemetry libraries does
 * neither. Returns undefined if the default agent is sufficient.
 */
function agentFor(url: URL, logger: ExporterLogger): Agent | undefined {
  const files = ['CERTIFICATE', 'CLIENT_CERTIFICATE', 'CLIENT_KEY'].map((name) => {
    const file = variable(`EXPORTER_OTLP_TRACES_${name}`) ?? variable(`EXPORTER_OTLP_${name}`);
    if (file === undefined || existsSync(file)) return file;
    // The OpenTelemetry libraries also continue without a missing file.
    logger.warn(
      `The file ${file} (OTEL_EXPORTER_OTLP_${name}) does not exist, so spans are sent without it.`,
    );
    return undefined;
  });
  if (files.every((file) => file === undefined) && proxyOfProcess(url) === undefined) return undefined;
  const tls = renewedTls(() => {
    const [ca, cert, key] = files.map((file) => (file === undefined ? undefined : pemOf(readFileSync(file))));
    return { ca, cert, key };
  });
  return agentOf(url.protocol, new ConnectionPool({ tls }));
}

function reasonOf(error: Error | undefined, code: unknown): string {
  if (typeof code !== 'number') return error?.message || (typeof code === 'string' ? code : 'no reason');
  const advice = STATUS_ADVICE[code];
  const message = error !== undefined && 'data' in error ? messageIn(String(error.data)) : '';
  return `status ${code}${message && `: ${message}`}${advice === undefined ? '' : `. ${advice}`}`;
}

/**
 * Extracts the message from an error body, which is an OTLP `Status` or a proxy's text. The libraries decode a protobuf body as
 * UTF-8, so its code and length appear as stray characters before the message.
 */
function messageIn(body: string): string {
  const message = body.replace(/^(\x08[^])?\x12\uFFFD*[^]/, '');
  return message
    .slice(0, MAX_REASON_LENGTH)
    .replace(/[\p{Cc}\uFFFD\s]+/gu, ' ')
    .trim();
}

/**
 * Forwards the warnings of the OpenTelemetry libraries to the log. These warnings are the only sign of an unreadable certificate,
 * or of spans that the endpoint has dropped.
 */
function logWarningsOfLibraries(logger: ExporterLogger): void {
  const warn = (...parts: unknown[]) => logger.warn(parts.map(String).join(' '));
  diag.setLogger(
    { error: warn, warn, info: warn, debug: warn, verbose: warn },
    { logLevel: DiagLogLevel.WARN, suppressOverrideMessage: true },
  );
}
