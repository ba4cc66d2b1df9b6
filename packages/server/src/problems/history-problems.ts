/**
 * Detects problems with one broker's read model (the history), on leaders and followers alike. It runs no query, because a
 * failing read model may reject queries.
 */
import { exporterName, HISTORY_EXPORTER } from '@grevy/api/problem-words';
import type { Broker } from '@grevy/broker';
import { exporterProblem, type ExporterStatus, type PartitionStatus } from '@grevy/management';
import type { ServerProblem } from '@grevy/rest';
import { formatMissingHistory } from '../read-model/missing-history-text.js';
import type { ServerReadModel } from '../read-model/server-read-model.js';

/**
 * How long the read model may lag or fail before that is reported as a problem. It leaves time for catching up after a pause, or
 * for a repair.
 */
const GRACE_MINUTES = 3;

interface Lag {
  /** `position` is the end of the log at the last check. `duePosition` is its end at the check before that. */
  readonly position: number;
  readonly duePosition: number;
  /** The number of consecutive checks at which the history has lacked a record that was over a minute old. */
  readonly minutes: number;
}

export class HistoryProblems {
  /** The lag of the history, by partition ID. */
  #lags: ReadonlyMap<number, Lag> = new Map();
  #failedMinutes = 0;

  constructor(
    private readonly broker: Pick<Broker, 'partitions'>,
    private readonly history: Pick<ServerReadModel, 'failure' | 'missingHistory'>,
    private readonly nodeId: number,
  ) {}

  /**
   * Updates the lags, and must be called once a minute. It counts calls instead of using record timestamps, because the engine's
   * clock may be controlled.
   */
  check(): void {
    this.#failedMinutes = this.history.failure() === undefined ? 0 : this.#failedMinutes + 1;
    this.#lags = new Map(
      this.broker.partitions.map(({ partitionId, status }) => {
        const { position: duePosition = 0, minutes = 0 } = this.#lags.get(partitionId) ?? {};
        const position = status.confirmedPosition;
        return [
          partitionId,
          { position, duePosition, minutes: lacks(status, duePosition) ? minutes + 1 : 0 },
        ];
      }),
    );
  }

  list(): readonly ServerProblem[] {
    const subject = `broker ${this.nodeId}`;
    return [this.#outage(subject), this.#gap(subject)].filter((problem) => problem !== undefined);
  }

  /**
   * Returns the problem that makes the read model unusable or outdated, if any. Only the first one found is reported, because it
   * would also cause those checked after it: a read model that cannot be written also lags.
   */
  #outage(subject: string): ServerProblem | undefined {
    const { partitions } = this.broker;
    if (partitions.some(({ status }) => cannotBeWritten(status))) {
      const message = `The history cannot be written on ${subject}. Check its log for the cause.`;
      return { reason: 'EXPORTER_STUCK', subject: HISTORY_EXPORTER, message };
    }
    if (this.#failedMinutes > GRACE_MINUTES && this.history.failure() !== undefined) {
      const message = `The history on ${subject} has been damaged, unreadable or under repair for over ${GRACE_MINUTES} minutes. Check its log for the cause.`;
      return { reason: 'HISTORY_UNAVAILABLE', subject, message };
    }
    const behind = partitions.find(({ partitionId, status }) => {
      const lag = this.#lags.get(partitionId);
      return lag !== undefined && lag.minutes > GRACE_MINUTES && lacks(status, lag.duePosition);
    });
    if (behind === undefined) return undefined;
    const message = `The history of partition ${behind.partitionId} stays more than a minute behind on ${subject}. Its disk or CPU may be too slow.`;
    return { reason: 'HISTORY_BEHIND', subject, message };
  }

  #gap(subject: string): ServerProblem | undefined {
    const [first, ...others] = this.history.missingHistory();
    if (first === undefined) return undefined;
    const message =
      `Broker ${this.nodeId} has ${others.length === 0 ? 'a gap' : `${others.length + 1} gaps`}. ${formatMissingHistory(first)} ` +
      'Run "grevy history restore" or "grevy history accept-loss".';
    return { reason: 'HISTORY_INCOMPLETE', subject, message };
  }
}

function writerOf({ exporting }: PartitionStatus): ExporterStatus | undefined {
  return exporting.exporters.find(({ id }) => exporterName(id) === HISTORY_EXPORTER);
}

function cannotBeWritten(status: PartitionStatus): boolean {
  const writer = writerOf(status);
  return writer !== undefined && exporterProblem(writer, status.exporting) !== undefined;
}

/**
 * Returns whether the history has not reached the position. Paused exporting does not count, because it is a separate problem.
 */
function lacks(status: PartitionStatus, position: number): boolean {
  const written = Math.max(0, writerOf(status)?.acknowledgedPosition ?? Infinity);
  return status.exporting.phase === 'EXPORTING' && written < position;
}
