/** Adds ids and times to the span of a record, and converts it to the form that the OpenTelemetry libraries send. */
import { type SpanContext, SpanKind, SpanStatusCode, TraceFlags } from '@opentelemetry/api';
import { millisToHrTime } from '@opentelemetry/core';
import {
  detectResources,
  type Resource,
  resourceAttributesEnvDetector,
  resourceFromAttributes,
  serviceNameEnvDetector,
} from '@opentelemetry/resources';
import type { ReadableSpan } from '@opentelemetry/sdk-trace';
import { type AnyRecord, type Key, NO_KEY, TraceIds } from '@grevy/protocol';
import { MAX_ERROR_MESSAGE_LENGTH } from './limits.js';
import type { OpenTelemetryConfiguration } from './opentelemetry-configuration.js';
import type { RecordSpan } from './record-spans.js';
import type { StartTimes } from './start-times.js';

const SCOPE = { name: 'grevy' };

export class OtlpSpans {
  readonly #ids: TraceIds;
  readonly #resource: Resource;
  readonly #includesErrorMessages: boolean;

  constructor(configuration: OpenTelemetryConfiguration) {
    const { namespace, serviceName, includeErrorMessages } = configuration;
    this.#ids = new TraceIds(configuration);
    this.#includesErrorMessages = includeErrorMessages;
    this.#resource = resourceFromAttributes({ 'service.name': 'grevy', 'grevy.cluster.id': namespace })
      .merge(detectResources({ detectors: [resourceAttributesEnvDetector, serviceNameEnvDetector] }))
      .merge(serviceName === '' ? null : resourceFromAttributes({ 'service.name': serviceName }));
  }

  /** Builds the OTLP span, or returns undefined if the process instance is not sampled. */
  of(span: RecordSpan, record: AnyRecord, startTimes: StartTimes): ReadableSpan | undefined {
    const { partitionId, position, timestamp } = record;
    const { name, processInstanceKey, key, parentKey, link, error } = span;
    const ids = this.#ids;
    if (!ids.isSampled(processInstanceKey)) return undefined;
    const spanId = key === undefined ? ids.spanIdOfRecord(partitionId, position) : ids.spanId(key);
    const context = this.#context(processInstanceKey, spanId);
    const knownStartMs = key === undefined ? timestamp : startTimes.of(key);
    const startMs = Math.min(knownStartMs ?? timestamp, timestamp);
    return {
      name,
      kind: SpanKind.INTERNAL,
      spanContext: () => context,
      ...(parentKey !== NO_KEY && { parentSpanContext: { ...context, spanId: ids.spanId(parentKey) } }),
      startTime: millisToHrTime(startMs),
      endTime: millisToHrTime(timestamp),
      duration: millisToHrTime(timestamp - startMs),
      status:
        error === undefined
          ? { code: SpanStatusCode.UNSET }
          : { code: SpanStatusCode.ERROR, message: this.#messageOf(error) },
      attributes: {
        ...span.attributes,
        ...(error !== undefined && { 'error.type': error.type }),
        ...(knownStartMs === undefined && { 'grevy.start_unknown': true }),
      },
      links: link ? [{ context: this.#contextOfLink(link) }] : [],
      events: [],
      ended: true,
      resource: this.#resource,
      instrumentationScope: SCOPE,
      droppedAttributesCount: 0,
      droppedEventsCount: 0,
      droppedLinksCount: 0,
    };
  }

  #context(processInstanceKey: Key, spanId: string): SpanContext {
    const traceFlags = this.#ids.isSampled(processInstanceKey) ? TraceFlags.SAMPLED : TraceFlags.NONE;
    return { traceId: this.#ids.traceId(processInstanceKey), spanId, traceFlags };
  }

  #contextOfLink(link: NonNullable<RecordSpan['link']>): SpanContext {
    if ('traceId' in link) return { ...link, isRemote: true };
    return this.#context(link.processInstanceKey, this.#ids.spanId(link.key));
  }

  #messageOf({ type, message }: NonNullable<RecordSpan['error']>): string {
    if (!this.#includesErrorMessages || message === '') return type;
    // The round trip through UTF-8 replaces a surrogate pair that was cut in half, which is invalid in a protobuf string.
    return Buffer.from(message.slice(0, MAX_ERROR_MESSAGE_LENGTH)).toString();
  }
}
