/** The message of whatever was thrown. */

export function messageOf(error: unknown): string {
  try {
    // A connection that was tried at several addresses fails with all their errors and no message of its own.
    if (error instanceof AggregateError && error.message === '')
      return error.errors.map(messageOf).join('; ');
    return String(error instanceof Error ? error.message : error);
  } catch {
    // Users' code may throw anything, such as an object without a prototype.
    return 'a value that cannot be converted to a string';
  }
}
