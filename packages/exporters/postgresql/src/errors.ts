/** The errors of the exporter. */

/** A setting cannot work, so the server does not start. */
export class SettingError extends Error {
  override readonly name = 'SettingError';

  constructor(
    readonly setting: 'url' | 'schema',
    message: string,
  ) {
    super(message);
  }
}

/** Why the export gets no further. It is tried again, and the engine goes on. */
export class ExportProblem extends Error {
  override readonly name = 'ExportProblem';

  /** @param summary a fixed sentence for the health endpoint, which anybody may read */
  constructor(
    readonly summary: string,
    detail: string,
    options?: ErrorOptions,
  ) {
    super(`${summary} ${detail}`, options);
  }
}
