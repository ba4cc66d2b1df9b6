/** The arguments of the exporters into search servers, and their defaults (spec 04 §B1). */
import type { ExporterConfiguration, ExporterLogger, RecordFilter } from '@grevy/exporter-api';
import type { RecordFormat, ValueType } from '@grevy/protocol';
import type { SearchProduct } from './search-product.js';
import { indexedValueTypes } from './value-mappings.js';

const NOT_BY_DEFAULT: ReadonlySet<ValueType> = new Set([
  'CHECKPOINT',
  'JOB_BATCH',
  'MESSAGE_BATCH',
  'PROCESS_EVENT',
  'PROCESS_INSTANCE_BATCH',
]);

/** The only value types that are exported if `index.optimizeModeEnabled` is set. */
const READ_BY_OPTIMIZE: ReadonlySet<ValueType> = new Set([
  'INCIDENT',
  'PROCESS',
  'PROCESS_INSTANCE',
  'USER_TASK',
  'VARIABLE',
]);

/** Search servers reject requests above this size by default. */
const RECOMMENDED_MAX_BULK_BYTES = 100 * 1024 * 1024;

const DEFAULTS = {
  /** The server's address, or several addresses separated by commas. */
  url: 'http://localhost:9200',
  requestTimeoutMs: 30_000,
  /** Setting this to false has the same effect as setting `index.optimizeModeEnabled`. */
  includeEnabledRecords: true,
  bulk: {
    /** The maximum time that a record waits for the bulk to fill, in seconds. */
    delay: 5,
    /** The maximum number of records in a bulk. */
    size: 1_000,
    /** The maximum size of a bulk, in bytes. */
    memoryLimit: 10 * 1024 * 1024,
  },
  authentication: { username: '', password: '', apiKey: '', apiKeyFile: '' },
  retention: {
    enabled: false,
    managePolicy: true,
    minimumAge: '30d',
    policyName: 'zeebe-record-retention-policy',
  },
  index: {
    prefix: 'zeebe-record',
    createTemplate: true,
    templatePriority: 20,
    /** NaN means that the default of the value type's template applies. */
    numberOfShards: Number.NaN,
    numberOfReplicas: Number.NaN,
    command: false,
    event: true,
    rejection: false,
    optimizeModeEnabled: false,
  },
};

export type SearchConfiguration = typeof DEFAULTS & {
  readonly recordFormat: RecordFormat;
  readonly valueTypes: ReadonlySet<ValueType>;
};

/**
 * Reads and validates the exporter's arguments.
 * @throws {Error} if a value is invalid
 */
export function readSearchConfiguration(
  configuration: ExporterConfiguration,
  { name }: SearchProduct,
  logger: ExporterLogger,
): SearchConfiguration {
  const { recordFormat } = configuration;
  const indexed = indexedValueTypes(recordFormat);
  const switches = Object.fromEntries(
    indexed.map((valueType) => [switchName(valueType), isIndexedByDefault(recordFormat, valueType)]),
  );
  const given = configuration.instantiate({ ...DEFAULTS, index: { ...switches, ...DEFAULTS.index } });
  const { index, retention, bulk } = given;
  if (index.prefix.includes('_'))
    throw new Error(`${name} prefix must not contain underscore. Current value: ${index.prefix}`);
  // Reject a prefix that is empty, starts with `-` or `+`, or contains `*`, `?` or `,`. In an index pattern it would match
  // unrelated indices, and it is not valid in an index name.
  if (/^$|^[-+]|[*?,]/.test(index.prefix)) {
    throw new Error(
      `${name} prefix must not be empty, begin with - or +, or contain *, ? or a comma. Current value: ${index.prefix}`,
    );
  }
  if (index.numberOfShards < 1)
    throw new Error(`${name} numberOfShards must be >= 1. Current value: ${index.numberOfShards}`);
  if (index.numberOfReplicas < 0)
    throw new Error(`${name} numberOfReplicas must be >= 0. Current value: ${index.numberOfReplicas}`);
  if (
    retention.managePolicy &&
    (retention.enabled || name === 'Elasticsearch') &&
    !/^[0-9]+[dhms]$/.test(retention.minimumAge)
  ) {
    throw new Error(
      `${name} minimumAge '${retention.minimumAge}' must match pattern '^[0-9]+[dhms]$', but didn't.`,
    );
  }
  if (bulk.memoryLimit > RECOMMENDED_MAX_BULK_BYTES) {
    logger.warn(
      `${name} bulk.memoryLimit is ${bulk.memoryLimit} bytes; servers refuse requests above ${RECOMMENDED_MAX_BULK_BYTES} by default`,
    );
  }
  for (const warning of ineffectiveArguments(given, name)) logger.warn(`${name} ${warning}`);
  const isOn = new Map<string, unknown>(Object.entries(index));
  const wanted =
    index.optimizeModeEnabled || !given.includeEnabledRecords
      ? indexed.filter((each) => READ_BY_OPTIMIZE.has(each))
      : indexed;
  return {
    ...given,
    recordFormat,
    valueTypes: new Set(wanted.filter((valueType) => isOn.get(switchName(valueType)))),
  };
}

function isIndexedByDefault(format: RecordFormat, valueType: ValueType): boolean {
  return !NOT_BY_DEFAULT.has(valueType) && !(format === '8.10' && valueType === 'JOB');
}

/** Lists the arguments that have no effect because of the values of other arguments. */
function ineffectiveArguments(
  { authentication, index, retention }: typeof DEFAULTS,
  name: SearchProduct['name'],
): readonly string[] {
  const warnings: string[] = [];
  if (authentication.apiKey + authentication.apiKeyFile !== '') {
    if (authentication.username !== '')
      warnings.push('authentication.username is ignored, because an API key is set');
  } else if ((authentication.username === '') !== (authentication.password === '')) {
    warnings.push('authentication is ignored, because it needs both a username and a password');
  }
  if (index.createTemplate) return warnings;
  for (const argument of ['numberOfShards', 'numberOfReplicas'] as const) {
    if (!Number.isNaN(index[argument]))
      warnings.push(`index.${argument} is ignored, because index.createTemplate is false`);
  }
  if (retention.enabled && name === 'Elasticsearch') {
    warnings.push(
      `retention reaches new indices only at the next start, because index.createTemplate is false. Set index.lifecycle.name to ${retention.policyName} in your templates`,
    );
  }
  return warnings;
}

export function filterOf({ index, valueTypes }: SearchConfiguration): RecordFilter {
  const types = { COMMAND: index.command, EVENT: index.event, COMMAND_REJECTION: index.rejection };
  return {
    acceptType: (recordType) => types[recordType],
    acceptValue: (valueType) => valueTypes.has(valueType),
  };
}

/** Returns the name of the `index.*` argument that enables a value type, such as `processInstance` for `PROCESS_INSTANCE`. */
function switchName(valueType: ValueType): string {
  return valueType.toLowerCase().replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
}
