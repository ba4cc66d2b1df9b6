/** Why something is not imported exactly as the source has it (spec 37 §6). */
import { keyToText, partitionOfKey, type Key } from '../key.js';

/**
 * The verdicts of findings. `derived` means that a value was inferred, which the user may accept. `rejected` means that the item
 * cannot be imported, and can only be skipped.
 */
export const FINDING_VERDICTS = ['derived', 'rejected'] as const;

export interface ImportFinding {
  /** Names the rule, such as `not-at-rest`. */
  readonly kind: string;
  readonly verdict: (typeof FINDING_VERDICTS)[number];
  readonly reason: string;
  readonly remedy: string;
}

/**
 * Returns the finding for an entry that is too large. A gateway may have to create this finding itself, because no partition
 * accepts the command.
 */
export function tooLargeFinding(maxBytes: number): ImportFinding {
  return {
    kind: 'too-large',
    verdict: 'rejected',
    reason: `An entry does not fit into a message of ${maxBytes} bytes.`,
    remedy: 'Raise the maximum message size of the target, or make the value smaller in the source.',
  };
}

export function missingPartitionFinding(rootKey: Key): ImportFinding {
  return {
    kind: 'missing-partition',
    verdict: 'rejected',
    reason: `The hierarchy ${keyToText(rootKey)} belongs to partition ${partitionOfKey(rootKey)}, which the target does not have.`,
    remedy: 'Give the target at least as many partitions as the source has.',
  };
}
