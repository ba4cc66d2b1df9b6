/** A configuration as it is stored: JSON with the number of its format. */
import type { ClusterConfiguration } from './cluster-configuration.js';
import { isCopy } from './queries.js';

const FIRST_FORMAT = 1;
/** A release that does not know copies would act as production, so it must refuse them. */
const FORMAT_OF_COPY = 2;

export function encodeConfiguration(configuration: ClusterConfiguration): string {
  return JSON.stringify({ format: isCopy(configuration) ? FORMAT_OF_COPY : FIRST_FORMAT, configuration });
}

/** @throws Error when it is damaged or of a newer format */
export function decodeConfiguration(text: string): ClusterConfiguration {
  const { format, configuration } = parse(text);
  if (typeof format === 'number' && format > FORMAT_OF_COPY) {
    throw new Error(`it has format ${format}, and this version reads up to ${FORMAT_OF_COPY}`);
  }
  const isKnown = format === FIRST_FORMAT || format === FORMAT_OF_COPY;
  if (!isKnown || !isConfiguration(configuration)) throw new Error('it is damaged');
  return configuration;
}

function parse(text: string): { readonly format?: unknown; readonly configuration?: unknown } {
  try {
    const content: unknown = JSON.parse(text);
    return typeof content === 'object' && content !== null ? content : {};
  } catch {
    return {};
  }
}

/** Only Grevy writes it, so the outline is enough to tell it from something else. */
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
