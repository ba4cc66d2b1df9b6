/** The error for an invalid configuration, which stops the server from starting. */

export class ConfigurationError extends Error {
  override readonly name = 'ConfigurationError';

  /**
   * Creates the error.
   * @param problems one message for each problem, which says what is wrong and where
   */
  constructor(readonly problems: readonly string[]) {
    super(
      problems.length === 1
        ? problems.join('')
        : `The configuration cannot work:\n- ${problems.join('\n- ')}`,
    );
  }
}
