/**
 * What becomes of an error that no handler expected: a bug of the engine, or a batch that is too large
 * (spec 10 §1.5.1, §1.5.3).
 */
import { intentDescription, NO_BYTES, NO_KEY, recordToJson, type AnyRecord } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { MAX_KEPT_CHARACTERS, MAX_QUOTED_COMMAND_CHARACTERS } from '../limits.js';
import { BatchSizeExceededError } from './errors.js';
import { bannableInstanceOf, resultOfBanned } from './banning.js';
import type { Processing } from './processing.js';

/**
 * Rejects the batch's initial command after an unexpected error. For intents that are marked with `bans`, it also bans the
 * process instance. Exceeding the batch size never causes a ban.
 */
export function handleUnexpectedError(processing: Processing, error: unknown): void {
  const command = processing.initialCommand;
  if (error instanceof BatchSizeExceededError) {
    processing.rejectWithValue(withoutResources(command), 'EXCEEDED_BATCH_RECORD_SIZE', '');
    return;
  }
  processing.rejectWithValue(
    withoutResources(command),
    'PROCESSING_ERROR',
    `Expected to process record '${dump(command)}' without errors, ` +
      `but exception occurred with message '${messageOf(error)}'.`,
  );
  if (!intentDescription(command.valueType, command.intent).bans) return;
  const processInstanceKey = bannableInstanceOf(command) ?? NO_KEY;
  processing.responses.push(
    ...resultOfBanned(processInstanceKey, processing.takeAwaitedResult(processInstanceKey)),
  );
  processing.event('ERROR', 'CREATED', command.key, {
    exceptionMessage: messageOf(error) === '' ? 'Without exception message.' : messageOf(error),
    stacktrace: error instanceof Error ? (error.stack ?? '') : '',
    errorEventPosition: command.position,
    processInstanceKey,
  });
}

/**
 * Rejects the command with an emptied value. This is the fallback if error handling fails, usually because the command is too
 * large.
 */
export function rejectWithEmptiedValue(processing: Processing, error: unknown): void {
  if (error instanceof BatchSizeExceededError) {
    processing.rejectWithValue(emptied(processing.initialCommand), 'EXCEEDED_BATCH_RECORD_SIZE', '');
  } else {
    processing.rejectWithValue(emptied(processing.initialCommand), 'PROCESSING_ERROR', messageOf(error));
  }
}

/** Writes a minimal rejection that cannot be too large, after all other error handling has failed. */
export function rejectLastResort(processing: Processing): void {
  processing.rejectWithValue(
    emptied(processing.initialCommand),
    'PROCESSING_ERROR',
    `Expected to process command, but caught an exception. ` +
      `Check broker logs (partition ${processing.environment.partitionId}) for details.`,
  );
}

function dump(command: AnyRecord): string {
  return recordToJson(command).slice(0, MAX_QUOTED_COMMAND_CHARACTERS);
}

/** Returns the command's value, without the files if it is a deployment. */
function withoutResources({ valueType, value }: AnyRecord): AnyRecord['value'] {
  return valueType === 'DEPLOYMENT' ? { ...value, resources: [] } : value;
}

/** Returns the command's value without its lists, bytes and long texts. The remaining fields still identify the command. */
function emptied({ value }: AnyRecord): AnyRecord['value'] {
  const fields = Object.entries(value).map(([name, field]: [string, unknown]) => {
    if (Array.isArray(field)) return [name, []];
    if (field instanceof Uint8Array) return [name, NO_BYTES];
    if (typeof field !== 'string' || field.length <= MAX_KEPT_CHARACTERS) return [name, field];
    return [name, field.startsWith('{') ? '{}' : ''];
  });
  return Object.fromEntries(fields) as AnyRecord['value'];
}
