/** A configuration as it is stored: JSON with the number of its format. */
import type { ClusterConfiguration } from './cluster-configuration.js';
import { isCopy } from './queries.js';

const FIRST_FORMAT = 1;
/** A release that does not know copies would act as production, so it must refuse them. */
const FORMAT_OF_COPY = 2;
/** A release that does not derive the route password from the restore could join the original. */
const FORMAT_OF_ISOLATED = 3;

export function encodeConfiguration(configuration: ClusterConfiguration): string {
  return JSON.stringify({ format: formatOf(configuration), configuration });
}

function formatOf(configuration: ClusterConfiguration): number {
  if (configuration.restore?.isIsolated === true) return FORMAT_OF_ISOLATED;
  return isCopy(configuration) ? FORMAT_OF_COPY : FIRST_FORMAT;
}

/** @throws Error when it is damaged or of a newer format */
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
