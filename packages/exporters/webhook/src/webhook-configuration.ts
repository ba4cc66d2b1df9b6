/** The arguments of the exporter and their defaults. */
import type { ExporterConfiguration } from '@grevy/exporter-api';
import {
  isIntentShownIn,
  VALUE_TYPE_NAMES,
  valueTypeDescription,
  type RecordFormat,
  type ValueType,
} from '@grevy/protocol';
import { type Receiver, receiverOf } from './receiver.js';

const DEFAULTS = {
  /** Where messages are posted. Required. */
  url: '',
  /** A comma-separated list of the events to report, such as `INCIDENT.CREATED`. */
  events: 'INCIDENT.CREATED',
  /** Milliseconds in which events are gathered into one message. */
  groupingMs: 10_000,
  /** The signing secret: `whsec_` followed by a base64 key, or any other string. */
  secret: '',
  /** Value of the header `authorization`. */
  authorization: '',
  requestTimeoutMs: 10_000,
};

export interface WebhookConfiguration {
  readonly receiver: Receiver;
  /** Intents that are reported of each value type. */
  readonly events: ReadonlyMap<ValueType, ReadonlySet<string>>;
  readonly groupingMs: number;
}

/**
 * Reads and validates the exporter's arguments.
 * @throws {Error} if a value is invalid
 */
export function readWebhookConfiguration(configuration: ExporterConfiguration): WebhookConfiguration {
  const given = configuration.instantiate(DEFAULTS);
  const url = URL.canParse(given.url) ? new URL(given.url) : undefined;
  if (url?.protocol !== 'http:' && url?.protocol !== 'https:') {
    // The address is not quoted, because its path is often a secret.
    throw new Error("Expected argument 'url' to be an address like https://example.org/alarm.");
  }
  if (given.groupingMs < 0)
    throw new Error(`Expected argument 'groupingMs' to be at least 0, but was ${given.groupingMs}.`);
  return {
    receiver: receiverOf(given),
    events: readEvents(given.events, configuration.recordFormat),
    groupingMs: given.groupingMs,
  };
}

function readEvents(text: string, recordFormat: RecordFormat): ReadonlyMap<ValueType, ReadonlySet<string>> {
  const events = new Map<ValueType, Set<string>>();
  for (const event of text.split(',').map((part) => part.trim().toUpperCase())) {
    const [name, intent = ''] = event.split('.');
    const valueType = VALUE_TYPE_NAMES.find((each) => each === name);
    if (valueType === undefined || !Object.hasOwn(valueTypeDescription(valueType).intents, intent)) {
      throw new Error(
        `Expected argument 'events' to name events like INCIDENT.CREATED separated by commas, but one is '${event}'.`,
      );
    }
    if (!isIntentShownIn(recordFormat, valueType, intent)) {
      throw new Error(
        `Argument 'events' names ${event}, which the record format ${recordFormat} leaves out. Check the exporter's recordFormat.`,
      );
    }
    events.set(valueType, (events.get(valueType) ?? new Set()).add(intent));
  }
  return events;
}
