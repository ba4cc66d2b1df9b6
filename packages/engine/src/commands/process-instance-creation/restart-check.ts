/**
 * PROCESS_INSTANCE_CREATION CHECK: a dry run that applies a restart and rolls it back, so the preview matches the real outcome
 * (spec 30 §7.6).
 */
import { NO_KEY, VALUE_TYPES } from '@grevy/protocol';
import type { CommandHandler } from '../handler.js';

class DryRunSucceeded extends Error {
  override readonly name = 'DryRunSucceeded';
}

type Handler = CommandHandler<'PROCESS_INSTANCE_CREATION'>;

/**
 * Creates the handler of the command CHECK, which is the dry run of a process instance's restart. The handler creates the new
 * instance, and then rolls that back.
 * @param creationHandler builds a CREATE handler that calls `onCreated` when the instance has been created
 */
export function checkingHandler(creationHandler: (onCreated: () => void) => Handler): Handler {
  const create = creationHandler(() => {
    throw new DryRunSucceeded();
  });
  return {
    ...create,
    onError(processing, command, error) {
      if (!(error instanceof DryRunSucceeded)) return create.onError?.(processing, command, error) ?? false;
      const { sourceKey } = command.value.restart;
      const checked = VALUE_TYPES.PROCESS_INSTANCE_RESTART.value.create({ sourceKey });
      processing.event('PROCESS_INSTANCE_RESTART', 'CHECKED', NO_KEY, checked);
      const nothing = VALUE_TYPES.PROCESS_INSTANCE_CREATION.value.create({});
      processing.respond('PROCESS_INSTANCE_CREATION', 'CREATED', NO_KEY, nothing);
      return true;
    },
  };
}
