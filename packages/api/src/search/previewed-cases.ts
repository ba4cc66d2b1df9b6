/** Lets the command line and the monitor erase exactly the process instances that their preview has shown. */
import type { ErasurePreview } from '../grevy/erasure.js';
import { RUNNING_INSTANCES } from './instance-terms.js';
import type { Filter } from './terms.js';

/**
 * Returns the request that erases the root instances that a preview has shown. Its filter also matches those that the preview
 * skipped, so that the server skips them again and keeps their buffered messages. An instance that was skipped because it was
 * running matches only while it still runs. Otherwise it could be erased once it has ended, without ever being shown.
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
