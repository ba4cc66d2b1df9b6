/** Notices records whose keys have passed through floating-point numbers, which have no odd values above 2^53. */
import { type AnyRecord, counterOfKey, partitionOfKey } from '@grevy/protocol';
import { ROUNDED_KEYS, UnreadableSource } from './record-source.js';

const FIRST_ROUNDED_PARTITION_ID = 4;

/**
 * Detects keys that were rounded to even numbers by being read as doubles. A sequence flow and its target element get consecutive
 * keys, so intact records that contain both must have an odd key.
 */
export class RoundingCheck {
  #hasFlow = false;
  #hasTarget = false;
  #hasOddKey = false;

  add({ intent, key, partitionId }: AnyRecord): void {
    if (partitionId < FIRST_ROUNDED_PARTITION_ID || partitionOfKey(key) !== partitionId) return;
    this.#hasFlow ||= intent === 'SEQUENCE_FLOW_TAKEN';
    this.#hasTarget ||= this.#hasFlow && intent === 'ELEMENT_ACTIVATING';
    this.#hasOddKey ||= counterOfKey(key) % 2 === 1;
  }

  /**
   * Checks, after a partition's last record, whether its keys were rounded to even numbers, as happens when they are read as
   * doubles.
   * @throws UnreadableSource if the partition's keys have been rounded
   */
  end(partitionId: number): void {
    if (this.#hasTarget && !this.#hasOddKey)
      throw new UnreadableSource(`All keys of partition ${partitionId} are even. ${ROUNDED_KEYS}.`);
  }
}
