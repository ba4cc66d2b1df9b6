/** PROCESS_INSTANCE_REPAIR CONTINUE: applies the next part of a large migration or modification (ADR 271). */
import { keyToText, type RecordOf } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { raiseProcessIncident } from '../../behaviours/incidents/oversized-commands.js';
import { Failure } from '../../failure.js';
import { BatchSizeExceededError } from '../../kernel/errors.js';
import type { Processing } from '../../kernel/processing.js';
import { isTerminating } from '../../state/element-instance.js';
import type { CommandHandler } from '../handler.js';
import { migratePart } from '../process-instance-migration/migrate-part.js';
import { modifyPart } from '../process-instance-modification/modify-part.js';
import { endRepair, requestNextPart } from './repair.js';

type Command = RecordOf<'PROCESS_INSTANCE_REPAIR'>;

export const continueRepair: CommandHandler<'PROCESS_INSTANCE_REPAIR'> = {
  process(processing, command) {
    const { state } = processing;
    const { processInstanceKey } = command.value;
    const repair = state.suspensions.repairs.get(processInstanceKey);
    if (
      !repair?.request ||
      state.isBanned(processInstanceKey) ||
      isTerminating(state.instanceOf(processInstanceKey))
    ) {
      reject(processing, command, 'it has been canceled or banned.');
      return;
    }
    const { request } = repair;
    const rest =
      request.type === 'PROCESS_INSTANCE_MIGRATION'
        ? migratePart(processing, repair, request.value)
        : modifyPart(processing, command.key, repair, request.value);
    if (rest !== undefined) return requestNextPart(processing, command.key, rest);
    endRepair(processing, command.key, repair);
    processing.releaseResponse(command.key);
  },

  /**
   * Fails the migration or modification. It was validated before it began, so an error here means that a variable update or a
   * called instance has changed the process instance since then.
   */
  onError(processing, command, error) {
    if (error instanceof BatchSizeExceededError) return false;
    fail(processing, command, messageOf(error));
    return true;
  },

  onTooLarge(processing, command) {
    const repair = processing.state.suspensions.repairs.getOrThrow(command.value.processInstanceKey);
    if (repair.partSize > 1)
      requestNextPart(processing, command.key, { ...repair, partSize: repair.partSize >> 1 });
    else fail(processing, command, 'the records of one element exceed the maximum batch size.');
    return true;
  },
};

/** Fails a repair with an incident. A partly modified instance can run again; a partly migrated instance stays suspended. */
function fail(processing: Processing, command: Command, cause: string): void {
  const repair = processing.state.suspensions.repairs.getOrThrow(command.value.processInstanceKey);
  const isPartlyMigrated = repair.migratedPath.length > 0;
  const remedy = isPartlyMigrated
    ? 'Migrate the instance to the same process definition again, or cancel it.'
    : 'Repeat the request for the remaining elements, and resolve the incident.';
  const reason = reject(processing, command, `${cause} ${remedy}`);
  raiseProcessIncident(processing, repair.processInstanceKey, new Failure('UNKNOWN', reason));
  if (isPartlyMigrated)
    processing.event('PROCESS_INSTANCE_REPAIR', 'UPDATED', command.key, { ...repair, hasFailed: true });
  else endRepair(processing, command.key, repair);
}

/** Rejects the command and the client's request, and returns the reason. */
function reject(processing: Processing, { key, value }: Command, cause: string): string {
  const reason = `Expected to finish the migration or modification of process instance '${keyToText(value.processInstanceKey)}' but ${cause}`;
  processing.reject('INVALID_STATE', reason);
  const awaited = processing.takeAwaitedResult(key);
  const intent = awaited?.valueType === 'PROCESS_INSTANCE_MIGRATION' ? 'MIGRATE' : 'MODIFY';
  if (awaited !== undefined) processing.respondRejectedTo(awaited.requestId, intent, 'INVALID_STATE', reason);
  return reason;
}
