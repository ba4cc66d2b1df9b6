/** How the command line and the monitor erase exactly the cases that they have shown. */
import type { ErasurePreview } from '../grevy/erasure.js';
import { RUNNING_INSTANCES } from './instance-terms.js';
import type { Filter } from './terms.js';

/**
 * Returns the erasure request for the cases of a preview. Its filter also matches the skipped cases, so that the server keeps
 * their buffered messages, but not a skipped case that has ended since the preview.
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
