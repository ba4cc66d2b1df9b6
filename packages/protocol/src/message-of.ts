/** The message of whatever was thrown. */

export function messageOf(error: unknown): string {
  // A connection that was tried at several addresses fails with all their errors and no message of its own.
  if (error instanceof AggregateError && error.message === '') return error.errors.map(messageOf).join('; ');
  return error instanceof Error ? error.message : String(error);
}
