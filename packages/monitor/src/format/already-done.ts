/**
 * Provides readable messages for an action that fails because somebody else has already performed it. The engine itself only
 * reports that it cannot find the entity.
 */
const ALREADY_DONE: Readonly<Record<string, string>> = {
  process: 'This instance has already ended.',
  element: 'This step or instance has already ended.',
  job: 'This job has already ended.',
  incident: 'This incident is already resolved.',
};

/**
 * Matches the engine's whole "not found" message, because other rejections quote names and expressions that may contain the same
 * words.
 */
const NOT_FOUND =
  /^(?:Command '\w+' rejected with code 'NOT_FOUND': )?Expected to [a-z ]+ with key '-?\d+', but no such (process|element|job|incident) was found$/;

/** Returns a readable message if the rejection says that the entity no longer exists, and undefined for any other rejection. */
export function alreadyDoneText(message: string): string | undefined {
  return ALREADY_DONE[NOT_FOUND.exec(message)?.[1] ?? ''];
}
