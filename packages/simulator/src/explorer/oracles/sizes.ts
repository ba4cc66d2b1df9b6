/**
 * Checks that oversized data never bans an instance or loses a command. It must cause either a rejection to the client or an
 * incident.
 */
import type { AnyRecord } from '@grevy/protocol';
import { type Oracle, Violation } from '../oracle.js';
import type { Product } from '../product.js';
import { FAILURES } from './errors.js';

export function sizesOracle(product: Product): Oracle {
  let checkedRecords = 0;
  /**
   * Checks the records that were written since the last check. `failed` holds the records of the current request if its client
   * got an error, and is empty otherwise.
   */
  const check = (failed: readonly AnyRecord[]): void => {
    const records = product.records.slice(checkedRecords);
    checkedRecords = product.records.length;
    for (const {
      valueType,
      intent,
      value,
      rejectionType,
      rejectionReason,
      partitionId,
      sourceRecordPosition,
    } of records) {
      if (valueType === 'ERROR') throw new Violation('sizes: no instance is banned', value.stacktrace);
      if (rejectionType === 'PROCESSING_ERROR')
        throw new Violation('sizes: no command fails', rejectionReason);
      if (rejectionType !== 'EXCEEDED_BATCH_RECORD_SIZE') continue;
      const isToldToClient = failed.some(
        (each) =>
          each.partitionId === partitionId &&
          each.position === sourceRecordPosition &&
          each.sourceRecordPosition < 0,
      );
      const hasIncident = records.some(
        (each) =>
          each.valueType === 'INCIDENT' &&
          each.partitionId === partitionId &&
          each.sourceRecordPosition === sourceRecordPosition,
      );
      if (isToldToClient || hasIncident) continue;
      throw new Violation(
        `sizes: no ${valueType} ${intent} is lost`,
        `position ${sourceRecordPosition} of partition ${partitionId}`,
      );
    }
  };
  return {
    afterCall({ request, response: { status, body }, records }) {
      const isTooLarge = records.some(({ rejectionType }) => rejectionType === 'EXCEEDED_BATCH_RECORD_SIZE');
      if (FAILURES.includes(status) && !isTooLarge)
        throw new Violation(`sizes: ${request.operation} does not give ${status}`, JSON.stringify(body));
      check(status === 'OK' || Number(status) < 400 ? [] : records);
    },
    inspect: () => check([]),
  };
}
