/** Encodes a configuration for storage, as JSON with a format number. */
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import type { ClusterConfiguration } from './cluster-configuration.js';
import { isCopy } from './queries.js';

const FIRST_FORMAT = 1;
/** The format of a restored copy that is not isolated from the original cluster. */
const FORMAT_OF_COPY = 2;
/**
 * The format number of the configuration after a restore that is isolated from the original cluster by a NATS route password of
 * its own.
 */
const FORMAT_OF_ISOLATED = 3;

export function encodeConfiguration(configuration: ClusterConfiguration): string {
  return JSON.stringify({ format: formatOf(configuration), configuration });
}

function formatOf(configuration: ClusterConfiguration): number {
  if (configuration.restore?.isIsolated === true) return FORMAT_OF_ISOLATED;
  return isCopy(configuration) ? FORMAT_OF_COPY : FIRST_FORMAT;
}

/**
 * Decodes a stored configuration.
 * @throws Error if the text is damaged or has a newer format
 */
export function decodeConfiguration(text: string): ClusterConfiguration {
  const { format, configuration } = parse(text);
  if (typeof format === 'number' && format > FORMAT_OF_ISOLATED) {
    throw new Error(`it has format ${format}, and this version reads up to ${FORMAT_OF_ISOLATED}`);
  }
  const isKnown = format === FIRST_FORMAT || format === FORMAT_OF_COPY || format === FORMAT_OF_ISOLATED;
  if (!isKnown || !isConfiguration(configuration)) throw new Error('it is damaged');
  return configuration;
}

function parse(text: string): { readonly format?: unknown; readonly configuration?: unknown } {
  const content = tryParseJson(text);
  return typeof content === 'object' && content !== null ? content : {};
}

/** Checks only the top-level shape, which is enough because only Grevy writes configurations. */
function isConfiguration(value: unknown): value is ClusterConfiguration {
  if (typeof value !== 'object' || value === null) return false;
  const { version, brokers, partitions, routing }: Partial<ClusterConfiguration> = value;
  return (
    Number.isSafeInteger(version) &&
    Array.isArray(brokers) &&
    Array.isArray(partitions) &&
    Number.isSafeInteger(routing?.messagePartitionCount)
  );
}
