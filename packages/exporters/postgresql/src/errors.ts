/** The errors of the exporter. */

/** The error for an invalid setting, which prevents the server from starting. */
export class SettingError extends Error {
  override readonly name = 'SettingError';

  constructor(
    readonly setting: 'url' | 'schema',
    message: string,
  ) {
    super(message);
  }
}

/** A problem that blocks the export. The export is retried, and the engine keeps running. */
export class ExportProblem extends Error {
  override readonly name = 'ExportProblem';

  /**
   * Creates the problem.
   * @param summary a fixed sentence for the health endpoint, which anybody may read
   */
  constructor(
    readonly summary: string,
    detail: string,
    options?: ErrorOptions,
  ) {
    super(`${summary} ${detail}`, options);
  }
}
