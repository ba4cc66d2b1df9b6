/** The arguments of the exporter and their defaults (spec 21 §3). */
import type { ExporterConfiguration } from '@grevy/exporter-api';
import { valueTypesIn, type RecordEnvelope, type RecordType, type ValueType } from '@grevy/protocol';

const RECORD_TYPE_WORDS: Readonly<Record<string, RecordType>> = {
  command: 'COMMAND',
  event: 'EVENT',
  rejection: 'COMMAND_REJECTION',
};

interface Route {
  readonly types: ReadonlySet<RecordType>;
  readonly topic: string;
}

const DEFAULTS = {
  /**
   * The maximum number of records that are sent together. Each batch takes a round trip, and one instance has dozens of records.
   */
  maxBatchSize: 1_000,
  flushIntervalMs: 1_000,
  producer: {
    /** The addresses of the Kafka brokers, separated by commas. */
    servers: 'localhost:9092',
    clientId: 'zeebe',
    requestTimeoutMs: 5_000,
    /** Further settings of the client, as the text of a Java properties file or as a map. */
    config: undefined as unknown,
  },
  records: { defaults: { type: 'command,event,rejection', topic: 'zeebe' } },
};

export interface KafkaConfiguration {
  readonly maxBatchSize: number;
  readonly flushIntervalMs: number;
  readonly producer: (typeof DEFAULTS)['producer'];
  /** The route of each exported value type. Value types that are not exported have no entry. */
  readonly routes: ReadonlyMap<ValueType, Route>;
}

/**
 * Reads and validates the exporter's arguments.
 * @throws {Error} if a record type is unknown
 */
export function readKafkaConfiguration(configuration: ExporterConfiguration): KafkaConfiguration {
  const kinds = valueTypesIn(configuration.recordFormat).map(
    (valueType) => [valueType, kindOf(valueType)] as const,
  );
  // Each value type starts without a setting for its record types (`type`) and its topic, so that both fall back to
  // `records.defaults`.
  const open = Object.fromEntries(kinds.map(([, kind]) => [kind, { type: undefined, topic: undefined }]));
  const given = configuration.instantiate({ ...DEFAULTS, records: { ...open, ...DEFAULTS.records } });
  const records = new Map<string, { readonly type?: unknown; readonly topic?: unknown }>(
    Object.entries(given.records),
  );
  const { defaults } = given.records;
  const routes = new Map<ValueType, Route>();
  for (const [valueType, kind] of kinds) {
    const { type = defaults.type, topic = defaults.topic } = records.get(kind) ?? {};
    const types = recordTypes(String(type), kind);
    if (types.size > 0) routes.set(valueType, { types, topic: String(topic) });
  }
  return { ...given, routes };
}

export function topicOf({ routes }: KafkaConfiguration, record: RecordEnvelope): string | undefined {
  const route = routes.get(record.valueType);
  return route?.types.has(record.recordType) === true ? route.topic : undefined;
}

function recordTypes(text: string, kind: string): ReadonlySet<RecordType> {
  const words = text
    .split(',')
    .map((word) => word.trim().toLowerCase())
    .filter((word) => word !== '');
  return new Set(
    words.map((word) => {
      const type = Object.hasOwn(RECORD_TYPE_WORDS, word) ? RECORD_TYPE_WORDS[word] : undefined;
      if (type !== undefined) return type;
      throw new Error(
        `Expected argument 'records.${kind}.type' to be of command, event and rejection, but one is '${word}'.`,
      );
    }),
  );
}

/** Returns a value type's name in the configuration, such as `processInstance` for `PROCESS_INSTANCE`. */
function kindOf(valueType: ValueType): string {
  return valueType.toLowerCase().replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
}
