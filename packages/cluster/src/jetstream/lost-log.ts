/**
 * Detects that a partition's log is lost although this broker still has its state. That happens if the directories of all
 * `nats-server`s are lost, but those of the brokers are not. The log must not be created anew, because its records would reuse
 * old positions.
 */
import type { NatsConnection } from '@nats-io/transport-node';
import { ClusterError } from '../cluster-error.js';
import { LOST_LOG_MS } from '../limits.js';
import { JetStreamError, requestJetStream } from './jetstream-api.js';
import { untilAnswered, type WaitingOptions } from './until-answered.js';

export interface LostLogOptions extends WaitingOptions {
  readonly connection: NatsConnection;
  readonly stream: string;
  readonly partitionId: number;
  /**
   * The log position that this broker's copy of the partition's state has reached. It is `existing` if the broker only knows that
   * a log has existed.
   */
  readonly statePosition: number | 'existing';
  /** How long the stream may be missing before it counts as lost; 30 s by default. */
  readonly lostAfterMs?: number | undefined;
}

/**
 * Throws if the log's NATS stream no longer exists. It first waits until a majority of the NATS servers is available, because
 * only then can JetStream tell which streams exist.
 * @throws {ClusterError} LOST_LOG, CLOSED
 */
export async function refuseLostLog(options: LostLogOptions): Promise<void> {
  const { connection, stream, partitionId, statePosition, runtime, lostAfterMs = LOST_LOG_MS } = options;
  let missingSince: number | undefined;
  await untilAnswered(
    `the log of partition ${partitionId}`,
    async () => {
      try {
        await requestJetStream(connection, `STREAM.INFO.${stream}`);
      } catch (error) {
        if (!(error instanceof JetStreamError && error.status === 404)) throw error;
        missingSince ??= runtime.monotonicMs();
        if (runtime.monotonicMs() - missingSince < lostAfterMs) throw error;
        throw lostLog(partitionId, statePosition);
      }
    },
    options,
  );
}

const WAYS_BACK =
  "Nothing was changed. Put the brokers' previous 'nats' directories back, or restore a backup.";

export function lostLog(partitionId: number, statePosition: LostLogOptions['statePosition']): ClusterError {
  const but =
    statePosition === 'existing' ? '' : `, but this broker has its state up to position ${statePosition}`;
  return new ClusterError('LOST_LOG', `The log of partition ${partitionId} is gone${but}. ${WAYS_BACK}`);
}

/** Builds the error for a log that exists, but ends before the position or has different records up to it. */
export function lostRecords(partitionId: number, position: number): ClusterError {
  return new ClusterError(
    'LOST_LOG',
    `The log of partition ${partitionId} has lost records: it lacks position ${position} as this broker has read it. ` +
      `${WAYS_BACK} "grevy log accept-loss --partition ${partitionId}" continues without them.`,
  );
}
