/**
 * PROCESS_INSTANCE_SUSPENSION RELEASE: after an instance is resumed, makes its jobs available again and writes the commands that
 * were deferred during the suspension (ADR 221). It works in portions, so that other instances get their turn. Each deferred
 * command is processed in a batch of its own, so that the commands take effect in their original order.
 */
import { isKey, type Key, NO_KEY, type ProcessInstanceSuspensionValue } from '@grevy/protocol';
import { publishWork } from '../../behaviours/jobs/jobs.js';
import { releaseCommand, staysDeferred, suspensionValue } from '../../behaviours/instances/suspension.js';
import type { Processing } from '../../kernel/processing.js';
import { MAX_CHILDREN_PER_BATCH_COMMAND } from '../../limits.js';
import { isSuspended } from '../../state/suspended-elements.js';
import type { CommandHandler } from '../handler.js';

export const releaseSuspendedWork: CommandHandler<'PROCESS_INSTANCE_SUSPENSION'> = {
  process(processing, { value }) {
    const { state, batch, environment } = processing;
    const { processInstanceKey } = value;
    const released = suspensionValue({ processInstanceKey });
    let count = 0;
    const isFull = () =>
      count >= MAX_CHILDREN_PER_BATCH_COMMAND ||
      (count > 0 && !batch.hasCapacityFor(environment.limits.maxBatchBytes / 2));

    for (const key of state.suspendedJobs(
      processInstanceKey,
      value.nextJobKey > 0 ? value.nextJobKey : undefined,
    )) {
      const job = state.jobs.getOrThrow(key).value;
      if (!isKey(key) || isSuspended(state, job)) continue;
      if (isFull()) return continueLater(processing, { ...value, nextJobKey: key });
      processing.event('PROCESS_INSTANCE_SUSPENSION', 'JOB_RELEASED', key, released);
      publishWork(processing, job);
      count += 1;
    }
    for (const [key, command] of state.suspensions.commandsOf(processInstanceKey)) {
      // `commandKey` is the last command that was deferred when this release began. A released command may be deferred again
      // under a higher key, because of a new incident. Without this bound, it would be released again and again.
      if (value.commandKey > 0 && key > value.commandKey) return;
      // This command delivers an event that occurred while the instance was suspended. It is skipped here, because such events
      // are released separately, in chronological order with the timers that were missed.
      if (state.catchUps.missedEvents.has(key)) continue;
      if (staysDeferred(state, command)) continue;
      if (isFull()) {
        const commandKey =
          value.commandKey > 0 ? value.commandKey : lastDeferredKey(processing, processInstanceKey);
        return continueLater(processing, { ...value, nextJobKey: NO_KEY, commandKey });
      }
      releaseCommand(processing, key, command);
      count += 1;
    }
  },
};

function lastDeferredKey({ state }: Processing, processInstanceKey: Key): Key {
  return [...state.suspensions.commandsOf(processInstanceKey)].at(-1)?.[0] ?? NO_KEY;
}

function continueLater(processing: Processing, value: ProcessInstanceSuspensionValue): void {
  processing.followUpInNextBatch('PROCESS_INSTANCE_SUSPENSION', 'RELEASE', value.processInstanceKey, value);
}
