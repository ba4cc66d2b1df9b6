/** Helpers for the IMPORT commands, which distribute a step from partition 1 and recognize repeated content. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import {
  BatchWriter,
  IMPORT_PARTITION_ID,
  NO_KEY,
  tooLargeFinding,
  VALUE_TYPES,
  type EventIntentOf,
  type ImportFinding,
  type ImportValue,
  type RecordOf,
} from '@grevy/protocol';
import {
  acknowledgeDistribution,
  isDistributed,
  stepDistributor,
} from '../../behaviours/partitions/command-distribution.js';
import { importFinding } from '../../import/findings.js';
import { BatchSizeExceededError } from '../../kernel/errors.js';
import type { Processing } from '../../kernel/processing.js';
import type { CommandHandler } from '../handler.js';

export const importValue: typeof VALUE_TYPES.IMPORT.value = VALUE_TYPES.IMPORT.value;

export const distributeImport = stepDistributor('IMPORT');

/** Rejects an IMPORT command. The rejection record gets an empty value, so that it does not repeat all the imported data. */
export function rejectImport(processing: Processing, reason: string): void {
  processing.rejectWithValue(importValue.create({}), 'INVALID_STATE', reason);
}

/** Writes an IMPORT event that has only the given fields, and sends it as the response. */
export function answer(
  processing: Processing,
  intent: EventIntentOf<'IMPORT'>,
  fields: Partial<ImportValue> = {},
): void {
  const value = importValue.create(fields);
  processing.event('IMPORT', intent, NO_KEY, value);
  processing.respond('IMPORT', intent, NO_KEY, value);
}

/**
 * A command that puts the cluster on hold for an import or an export, or ends that hold. Clients send the command to partition 1,
 * which distributes it to the other partitions.
 */
export interface HoldStep {
  /**
   * Validates a client's command. Returns the reason for a rejection, `done` if the step has already been taken, or else
   * undefined.
   */
  check(processing: Processing, value: ImportValue): { readonly violation: string } | 'done' | undefined;
  /** Applies the step on partition 1. */
  start(processing: Processing, value: ImportValue): void;
  /** Applies the distributed step on every other partition. */
  follow?(processing: Processing, command: RecordOf<'IMPORT'>): void;
}

export function holdStep(description: string, step: HoldStep): CommandHandler<'IMPORT'> {
  return {
    process(processing, command) {
      if (isDistributed(processing, command))
        return followStep(processing, command, () => step.follow?.(processing, command));
      const isFirst = processing.environment.partitionId === IMPORT_PARTITION_ID;
      const verdict = isFirst
        ? step.check(processing, command.value)
        : { violation: `only partition ${IMPORT_PARTITION_ID} does that` };
      if (verdict === 'done') return answer(processing, 'REPEATED');
      if (verdict !== undefined)
        return rejectImport(processing, `Expected to ${description}, but ${verdict.violation}`);
      step.start(processing, command.value);
    },
  };
}

/**
 * Applies and acknowledges a distributed step. A resent step is rejected, because it may arrive after a later step and must not
 * undo it.
 */
export function followStep(processing: Processing, command: RecordOf<'IMPORT'>, follow: () => void): void {
  if (command.key > processing.state.imports.status.lastStepKey) follow();
  else rejectImport(processing, 'Expected a new step of an import or export, but it has been taken here');
  acknowledgeDistribution(processing, command);
}

/** Whether another partition's command belongs to the import that is running here. If not, this rejects the command. */
export function belongsToImport(processing: Processing, command: RecordOf<'IMPORT'>): boolean {
  const { importKey, hold, lastStepKey } = processing.state.imports.status;
  if (command.value.importKey === importKey && (hold === 'IMPORT' || hold === 'RELEASING')) return true;
  rejectImport(processing, 'Expected the import of this command to be running here');
  // The rejected command is acknowledged only if its import is already over. If its import has not begun on this partition yet,
  // the missing acknowledgement makes the sender retry.
  if (command.value.importKey <= lastStepKey) acknowledgeDistribution(processing, command);
  return false;
}

/** Creates the handler for a command with which a client sends import entries. */
export function contentHandler(
  process: (processing: Processing, value: ImportValue, hash: string) => void,
): CommandHandler<'IMPORT'> {
  return {
    process(processing, { value }) {
      const { hold, bundleId } = processing.state.imports.status;
      if (hold === 'IMPORT' && bundleId === value.bundleId) return process(processing, value, hashOf(value));
      const found = hold === 'IMPORT' ? `that of '${bundleId}' is` : 'no import takes entries now';
      rejectImport(
        processing,
        `Expected the import of the bundle '${value.bundleId}' to be running, but ${found}`,
      );
    },
    onError(processing, { value: { rootKey } }, error) {
      if (!(error instanceof BatchSizeExceededError)) return false;
      answer(processing, 'REJECTED', { rootKey, findings: [tooLargeFinding(error.maxBytes)] });
      return true;
    },
  };
}

export function conflictingContent(subject: string): ImportFinding {
  return importFinding('conflicting-content', `${subject} has been imported with other content.`);
}

const writer = new BatchWriter();

function hashOf(value: ImportValue): string {
  writer.reset();
  importValue.encode(writer, value);
  // Half of the digest is enough to recognize a repetition.
  return bytesToHex(sha256(writer.bytes()).subarray(0, 16));
}
