/** The arguments of the exporter, their variables and defaults (spec 21 §4). */
import { ExporterConfiguration, type RecordFilter } from '@grevy/exporter-api';
import { VALUE_TYPE_NAMES, valueTypesIn, type RecordEnvelope, type ValueType } from '@grevy/protocol';

const DEFAULTS = {
  /** `redis://host:6379`, or several with commas for a cluster. Required. */
  remoteAddress: '',
  useClusterClient: false,
  /** The streams are called `<name>:<value type>`. */
  name: 'zeebe',
  format: 'protobuf',
  /** A comma-separated list of value types. An empty list enables all. */
  enabledValueTypes: '',
  enabledRecordTypes: '',
  /**
   * The intents to export, such as `CREATED,COMPLETED` or `JobIntent=CREATED;ProcessIntent=CREATED`. An empty list enables all.
   */
  enabledIntents: '',
  cleanupCycleInSeconds: 60,
  minTimeToLiveInSeconds: 0,
  maxTimeToLiveInSeconds: 300,
  /** Removes entries as soon as all consumer groups have acknowledged them. */
  deleteAfterAcknowledge: false,
  batchSize: 2_000,
  batchCycleMillis: 500,
  /** A connection is replaced if a reply takes longer than this. */
  requestTimeoutMs: 5_000,
};

export interface RedisConfiguration extends Omit<typeof DEFAULTS, 'format'> {
  readonly format: 'protobuf' | 'json';
  readonly filter: RecordFilter;
  /**
   * The value types that the filter names explicitly, but that are not exported because the record format does not include them.
   */
  readonly leftOutValueTypes: readonly ValueType[];
  /** Names in the filters that are neither a value type nor a record type, so that they match nothing. */
  readonly unknownTypes: readonly string[];
  readonly acceptIntent: (record: RecordEnvelope) => boolean;
}

/**
 * Reads and validates the exporter's arguments.
 * @param environment the environment variables, such as `ZEEBE_REDIS_REMOTE_ADDRESS`, which override the arguments
 * @throws {Error} if a value is invalid
 */
export function readRedisConfiguration(
  configuration: ExporterConfiguration,
  environment: Readonly<Record<string, string | undefined>>,
): RedisConfiguration {
  const fromEnvironment = Object.keys(DEFAULTS).flatMap((name) => {
    const value = environment[`ZEEBE_REDIS_${name.replace(/[A-Z]/g, '_$&').toUpperCase()}`];
    return value === undefined ? [] : [[name, value] as const];
  });
  const variables = new ExporterConfiguration(configuration.id, Object.fromEntries(fromEnvironment));
  const settings = variables.instantiate(configuration.instantiate(DEFAULTS));
  const format = settings.format.toLowerCase();
  if (format !== 'protobuf' && format !== 'json')
    throw new Error(`Expected argument 'format' to be protobuf or json, but was '${settings.format}'.`);
  if (!/^rediss?:\/\//.test(settings.remoteAddress)) {
    // The address is not quoted, because it may contain a password.
    throw new Error("Expected argument 'remoteAddress' to be like redis://localhost:6379.");
  }
  if (!(settings.requestTimeoutMs >= 1)) {
    throw new Error(
      `Expected argument 'requestTimeoutMs' to be at least 1, but was ${settings.requestTimeoutMs}.`,
    );
  }
  const valueTypes = words(settings.enabledValueTypes);
  const recordTypes = words(settings.enabledRecordTypes);
  const shown = valueTypesIn(configuration.recordFormat);
  return {
    ...settings,
    format,
    leftOutValueTypes: VALUE_TYPE_NAMES.filter((name) => valueTypes.has(name) && !shown.includes(name)),
    unknownTypes: [
      ...[...valueTypes].filter((name) => !VALUE_TYPE_NAMES.some((known) => known === name)),
      ...[...recordTypes].filter((name) => !['COMMAND', 'EVENT', 'COMMAND_REJECTION'].includes(name)),
    ],
    filter: {
      acceptType: (recordType) => recordTypes.size === 0 || recordTypes.has(recordType),
      acceptValue: (valueType) => valueTypes.size === 0 || valueTypes.has(valueType),
    },
    acceptIntent: intentFilter(settings.enabledIntents),
  };
}

function words(text: string): ReadonlySet<string> {
  return new Set(
    text
      .split(',')
      .map((word) => word.trim().toUpperCase())
      .filter((word) => word !== ''),
  );
}

/** Parses `enabledIntents` into a filter. A value type that the text does not name keeps all its intents. */
function intentFilter(text: string): (record: RecordEnvelope) => boolean {
  if (!text.includes('=')) {
    const intents = words(text);
    return ({ intent }) => intents.size === 0 || intents.has(intent);
  }
  const byValueType = new Map<ValueType, ReadonlySet<string>>();
  for (const part of text.split(';').filter((each) => each.trim() !== '')) {
    const [name = '', intents = ''] = part.split('=');
    const snake = name
      .trim()
      .replace(/Intent$/, '')
      .replace(/(?!^)[A-Z]/g, '_$&')
      .toUpperCase();
    const valueType = VALUE_TYPE_NAMES.find((each) => each === snake);
    if (valueType === undefined)
      throw new Error(
        `Expected argument 'enabledIntents' to name intents like JobIntent, but one is '${name}'.`,
      );
    byValueType.set(valueType, words(intents));
  }
  return ({ valueType, intent }) => byValueType.get(valueType)?.has(intent) ?? true;
}
