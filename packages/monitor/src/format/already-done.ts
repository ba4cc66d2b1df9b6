/**
 * Provides readable messages for an action that fails because somebody else has already performed it. The engine itself only
 * reports that it cannot find the entity.
 */
import { errorReasonOf } from '@grevy/protocol/error-reason';

const ALREADY_DONE: Readonly<Record<string, string>> = {
  process: 'This instance has already ended.',
  element: 'This step or instance has already ended.',
  job: 'This job has already ended.',
  incident: 'This incident is already resolved.',
};

/** Returns a readable message if the rejection says that the entity no longer exists, and undefined for any other rejection. */
export function alreadyDoneText(message: string): string | undefined {
  const reason = errorReasonOf(message);
  return reason?.kind === 'NO_SUCH_ENTITY' ? ALREADY_DONE[reason.values[1] ?? ''] : undefined;
}
