/** The error for bytes that cannot be decoded because they are damaged, truncated, or written by a newer version. */
export class DecodeError extends Error {
  override readonly name = 'DecodeError';

  /** @param offset where in the batch reading stopped, in bytes. */
  constructor(
    message: string,
    readonly offset: number,
  ) {
    super(`${message} (at byte ${offset} of the batch)`);
  }
}
