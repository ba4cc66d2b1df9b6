/** What the IMPORT commands share: how the first partition takes a step to the others, and how content is recognized. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import {
  BatchWriter,
  IMPORT_PARTITION_ID,
  NO_KEY,
  tooLargeFinding,
  VALUE_TYPES,
  type CommandIntentOf,
  type EventIntentOf,
  type ImportFinding,
  type ImportValue,
  type Key,
  type RecordOf,
} from '@grevy/protocol';
import {
  acknowledgeDistribution,
  distribute,
  isDistributed,
} from '../../behaviours/partitions/command-distribution.js';
import { importFinding } from '../../import/findings.js';
import { BatchSizeExceededError } from '../../kernel/errors.js';
import type { Processing } from '../../kernel/processing.js';
import type { CommandHandler } from '../handler.js';

export const { value: importValue } = VALUE_TYPES.IMPORT;

export function distributeImport(
  processing: Processing,
  intent: CommandIntentOf<'IMPORT'>,
  key: Key,
  fields: Partial<ImportValue>,
  targets?: readonly number[],
): void {
  const commandValue = { type: 'IMPORT', value: importValue.create(fields) } as const;
  distribute(processing, key, { valueType: 'IMPORT', intent, commandValue }, targets);
}

/** The rejection does not repeat the entries. */
export function rejectImport(processing: Processing, reason: string): void {
  processing.rejectWithValue(importValue.create({}), 'INVALID_STATE', reason);
}

/** Writes an event that needs no more than its findings, and responds with it. */
export function answer(
  processing: Processing,
  intent: EventIntentOf<'IMPORT'>,
  fields: Partial<ImportValue> = {},
): void {
  const value = importValue.create(fields);
  processing.event('IMPORT', intent, NO_KEY, value);
  processing.respond('IMPORT', intent, NO_KEY, value);
}

/** A command that begins or ends a hold. Clients send it to the first partition, and see in the status when all have followed. */
export interface HoldStep {
  /** Why a client's command is rejected, as the end of a sentence; `done` if the step has been taken already. */
  check(processing: Processing, value: ImportValue): { readonly violation: string } | 'done' | undefined;
  /** On the first partition. */
  start(processing: Processing, value: ImportValue): void;
  /** On the others. */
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

/** A step that is sent again may arrive after a later one, and must not undo that. */
export function followStep(processing: Processing, command: RecordOf<'IMPORT'>, follow: () => void): void {
  if (command.key > processing.state.imports.status.lastStepKey) follow();
  else rejectImport(processing, 'Expected a new step of an import or export, but it has been taken here');
  acknowledgeDistribution(processing, command);
}

/** Whether a command of another partition belongs to the import that is running here. If not, it has been rejected. */
export function belongsToImport(processing: Processing, command: RecordOf<'IMPORT'>): boolean {
  const { importKey, hold, lastStepKey } = processing.state.imports.status;
  if (command.value.importKey === importKey && (hold === 'IMPORT' || hold === 'RELEASING')) return true;
  rejectImport(processing, 'Expected the import of this command to be running here');
  // Without an acknowledgement the command is sent again, which is right if the import has not begun here yet.
  if (command.value.importKey <= lastStepKey) acknowledgeDistribution(processing, command);
  return false;
}

/** A command with which a client sends content. */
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
