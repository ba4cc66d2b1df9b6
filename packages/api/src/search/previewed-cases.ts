/** Lets the command line and the monitor erase exactly the cases that their preview has shown. */
import type { ErasurePreview } from '../grevy/erasure.js';
import { RUNNING_INSTANCES } from './instance-terms.js';
import type { Filter } from './terms.js';

/**
 * Returns the request that erases the cases of a preview. The filter also matches the cases that the preview has skipped, so that
 * the server knows them and keeps their buffered messages. A case that was skipped as running matches only while it still runs,
 * so that it is not erased unseen.
 */
export function previewedCases({
  processInstanceKeys,
  skipped,
}: Pick<ErasurePreview, 'processInstanceKeys' | 'skipped'>): {
  readonly filter: Filter;
  readonly maxCases: number;
} {
  const skippedKeys = (isRunning: boolean) =>
    skipped
      .filter(({ reason }) => (reason === 'RUNNING') === isRunning)
      .map((each) => each.processInstanceKey);
  const shown = { processInstanceKey: { $in: [...processInstanceKeys, ...skippedKeys(false)] } };
  const running = { processInstanceKey: { $in: skippedKeys(true) }, ...RUNNING_INSTANCES };
  return {
    filter: skipped.length === 0 ? shown : { $or: [shown, running] },
    maxCases: processInstanceKeys.length,
  };
}
