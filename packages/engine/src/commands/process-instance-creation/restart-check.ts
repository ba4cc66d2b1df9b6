/** PROCESS_INSTANCE_CREATION CHECK: a restart is applied and rolled back, so its preview has the engine's own verdict (spec 30 §7.6). */
import { NO_KEY, VALUE_TYPES } from '@grevy/protocol';
import type { CommandHandler } from '../handler.js';

class DryRunSucceeded extends Error {
  override readonly name = 'DryRunSucceeded';
}

type Handler = CommandHandler<'PROCESS_INSTANCE_CREATION'>;

/** @param creationHandler makes a handler of CREATE, which calls its argument when the instance is created */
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
