/** Why a broker cannot take part in a cluster. The message says what to do. */

export type ClusterErrorCode =
  /** The cluster settings are invalid. */
  | 'SETTINGS'
  /** The `nats-server` program is missing or too old. */
  | 'NO_SERVER'
  /** The `nats-server` ended before it was ready. */
  | 'SERVER_FAILED'
  /** A stream already exists with a different configuration. */
  | 'OTHER_STREAM'
  /** This broker has the state of a partition whose log is gone. */
  | 'LOST_LOG'
  /** Another broker runs a version that is too old for a rolling upgrade to this version. */
  | 'SKIPPED_VERSION'
  /** A broker does not answer a request. */
  | 'UNREACHABLE'
  | 'CLOSED';

export class ClusterError extends Error {
  override readonly name = 'ClusterError';

  constructor(
    readonly code: ClusterErrorCode,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}
