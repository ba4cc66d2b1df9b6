/** Checks that a partition stores the global task listeners of its broker's configuration (spec 31 §6). */
import { NO_KEY, VALUE_TYPES, type InputOf } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import { inRunningOrder } from '../state/global-listeners.js';
import type { DueCommand } from './due-command.js';

/** Returns the command that stores the configured listeners, or undefined if the stored listeners already match. */
export function dueListenerConfiguration(
  state: EngineState,
  configured: readonly InputOf<'GLOBAL_LISTENER'>[],
): DueCommand | undefined {
  const schema = VALUE_TYPES.GLOBAL_LISTENER.value;
  const listeners = inRunningOrder(
    configured.map((listener) => schema.create({ ...listener, source: 'CONFIGURATION' })),
  );
  const stored = state.globalListeners.all.filter(({ source }) => source === 'CONFIGURATION');
  if (JSON.stringify(listeners) === JSON.stringify(stored)) return undefined;
  return { valueType: 'GLOBAL_LISTENER_BATCH', intent: 'CONFIGURE', key: NO_KEY, value: { listeners } };
}
