/** Keeps a change from selecting by conditions that brokers of 1.4 would evaluate differently during a rolling upgrade. */
import { GrpcError, StatusCode } from '@grevy/gateway';
import { type ClusterTopology, FEATURE_LEVELS } from '@grevy/protocol';
import type { Filter } from '@grevy/read-model';

/** @throws GrpcError (UNAVAILABLE) */
export function checkSelectionLevel(
  filter: Filter,
  topology: Pick<ClusterTopology, 'lowerFeatureLevel'> | undefined,
): void {
  if ((topology?.lowerFeatureLevel ?? Infinity) >= FEATURE_LEVELS.GREVY_1_5 || !isMisread(filter)) return;
  throw new GrpcError(
    StatusCode.UNAVAILABLE,
    'Nothing was changed, because brokers of 1.4 compare dates as text, and let != match a list that has the value. ' +
      'Repeat the request when all brokers are upgraded, or select by keys.',
  );
}

function isMisread(filter: Filter): boolean {
  if ('filters' in filter) return filter.filters.some(isMisread);
  if (filter.kind !== 'value') return false;
  const { operator, value, timeZone } = filter.comparison;
  if (timeZone !== undefined || operator === '$neq' || operator === '$notIn') return true;
  return /^\$[gl]t/.test(operator) && !/^-?\d+(?:\.\d+)?(?:e[+-]?\d+)?$/i.test(String(value));
}
