/** Returns the error message of any thrown value. */

export function messageOf(error: unknown): string {
  try {
    // When a connection fails at several addresses, the AggregateError has no message, so the inner errors' messages are joined.
    if (error instanceof AggregateError && error.message === '')
      return error.errors.map(messageOf).join('; ');
    return String(error instanceof Error ? error.message : error);
  } catch {
    // Users' code may throw anything, such as an object without a prototype.
    return 'a value that cannot be converted to a string';
  }
}
