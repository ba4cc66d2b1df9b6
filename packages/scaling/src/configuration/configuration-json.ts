/** A configuration as it is stored: JSON with the number of its format. */
import type { ClusterConfiguration } from './cluster-configuration.js';

const FORMAT = 1;

export function encodeConfiguration(configuration: ClusterConfiguration): string {
  return JSON.stringify({ format: FORMAT, configuration });
}

/** @throws Error when it is damaged or of a newer format */
export function decodeConfiguration(text: string): ClusterConfiguration {
  const { format, configuration } = parse(text);
  if (typeof format === 'number' && format > FORMAT) {
    throw new Error(`it has format ${format}, and this version reads up to ${FORMAT}`);
  }
  if (format !== FORMAT || !isConfiguration(configuration)) throw new Error('it is damaged');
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
