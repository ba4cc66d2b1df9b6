/**
 * Migrates the lock that a message start event holds on its correlation key, when the instance moves to another process (spec 30
 * §8.5).
 */
import { canStartByMessage, startByBufferedMessage } from '../../behaviours/messages/message-start-events.js';
import type { ElementContext } from '../../elements/element.js';
import { messageStartsOf } from '../../state/latest-versions.js';
import type { MessageStartLock } from '../../state/message-start-event-subscriptions.js';
import { eventValue, type MappedInstance, type Migration, type Violation } from './migration.js';

/**
 * An instance that was started by a message holds a lock on the message's correlation key. Returns that lock if the migration has
 * to move it to the target process. Returns a violation if another instance already holds the key there.
 */
export function planStartLock(
  { processing, source, target }: Migration,
  { instance }: MappedInstance,
): MessageStartLock | Violation | undefined {
  const { state } = processing;
  const lock = state.messageStartEventSubscriptions.locks.get(instance.key);
  if (lock === undefined || source.id === target.id || lock.bpmnProcessId === target.id) return undefined;
  const isStartedByMessages = messageStartsOf(state, target.id, instance.value.tenantId).length > 0;
  if (!isStartedByMessages || canStartByMessage(processing, target.id, lock.correlationKey)) return lock;
  return (
    `it was started by a message with the correlation key '${lock.correlationKey}', and an active instance of the ` +
    `process '${target.id}' holds the same key. A process has one instance for each key of its start messages. ` +
    `Please retry the migration when that instance has ended.`
  );
}

/**
 * Moves the instance's lock on the correlation key of its start message to the target process. In the source process, a buffered
 * message with that key can then start the next instance.
 */
export function migrateStartLock(context: ElementContext, lock: MessageStartLock): void {
  context.processing.event(
    'PROCESS_INSTANCE_MIGRATION',
    'START_LOCK_MIGRATED',
    context.key,
    eventValue(context),
  );
  startByBufferedMessage(context, lock);
}
