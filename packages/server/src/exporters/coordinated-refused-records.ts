/** Lists, retries and discards the refused records of all brokers, from whichever broker or gateway an operator asks. */
import type { BrokerRequests } from '@grevy/cluster';
import type { RefusedRecordsControl, RefusedRecordsFile, RefusedRecordsReport } from '@grevy/management';
import { messageOf } from '@grevy/protocol/message-of';
import { callBroker } from '../cluster/call-broker.js';
import { type FileId, type SendStep, sendStep, type UnresolvedRecords } from './refused-records-steps.js';

export interface RefusingBrokers {
  /** Returns the IDs of the brokers, or undefined while none is known. */
  ids(): readonly number[] | undefined;
  leaderOf(partitionId: number): number | undefined;
  readonly send: SendStep;
}

export function brokersOfCluster(requests: BrokerRequests): RefusingBrokers {
  return {
    ids: () => requests.brokerIds,
    leaderOf: (partitionId) => requests.partitions?.[partitionId - 1]?.nodeIds[0],
    send: (brokerId, step) => callBroker(requests, brokerId, { kind: 'refused-records', step }),
  };
}

export class CoordinatedRefusedRecords implements RefusedRecordsControl {
  constructor(private readonly brokers: RefusingBrokers) {}

  async list(exporterId: string | undefined): Promise<RefusedRecordsReport> {
    // A refused record is reported as lost if the leader has counted it but no file contains it. A record is written to its file
    // before it is counted, so the counts must be read before the files. Otherwise a newly refused record could look lost.
    const counts = await this.#unresolved(exporterId);
    const report = await this.#listFiles(exporterId);
    return report.problems.length > 0 ? report : { ...report, problems: formatLost(counts, report.files) };
  }

  async retry(exporterId: string | undefined): Promise<RefusedRecordsReport> {
    const report = await this.#forEachFile(exporterId, async (file) => {
      const hasMore = await this.#retryClaimed(file);
      if (hasMore) await this.#retryClaimed(file);
    });
    return report.problems.length > 0
      ? report
      : { ...report, problems: (await this.list(exporterId)).problems };
  }

  async discard(exporterId: string | undefined): Promise<RefusedRecordsReport> {
    const { send } = this.brokers;
    const report = await this.#forEachFile(exporterId, (file) =>
      sendStep(send, file.brokerId, { name: 'discard', file }),
    );
    const problems = [...report.problems];
    for (const file of await this.#unresolved(exporterId)) {
      await sendStep(send, file.brokerId, { name: 'forget', file }).catch((error: unknown) => {
        problems.push(formatProblem(file, sentenceOf(error)));
      });
    }
    return { ...report, problems };
  }

  /**
   * Collects from the partition leaders how many refused records have been neither retried nor discarded. A broker that does not
   * respond is skipped silently, because `#listFiles` already reports it as a problem.
   */
  async #unresolved(exporterId: string | undefined): Promise<readonly UnresolvedRecords[]> {
    const counts = await Promise.all(
      (this.brokers.ids() ?? []).map((brokerId) =>
        sendStep(this.brokers.send, brokerId, { name: 'count' }).catch(() => []),
      ),
    );
    return counts.flat().filter((count) => exporterId === undefined || count.exporterId === exporterId);
  }

  async #listFiles(exporterId: string | undefined): Promise<RefusedRecordsReport> {
    const ids = this.brokers.ids() ?? [];
    const problems = ids.length === 0 ? ['No broker is known yet.'] : [];
    const lists = await Promise.all(
      ids.map((brokerId) =>
        sendStep(this.brokers.send, brokerId, { name: 'list' }).catch((error: unknown) => {
          problems.push(`The records of broker ${brokerId} are left out: ${sentenceOf(error)}`);
          return [];
        }),
      ),
    );
    const files = lists.flat().filter((file) => exporterId === undefined || file.exporterId === exporterId);
    return { resolved: 0, files, problems };
  }

  async #forEachFile(
    exporterId: string | undefined,
    work: (file: FileId) => Promise<unknown>,
  ): Promise<RefusedRecordsReport> {
    const before = await this.#listFiles(exporterId);
    const problems = [...before.problems];
    for (const file of before.files) {
      await work(file).catch((error: unknown) => {
        problems.push(formatProblem(file, sentenceOf(error)));
      });
    }
    const after = await this.#listFiles(exporterId);
    // The numbers of records before and after cannot be compared if a broker has stopped responding in between. Its records would
    // be missing from the second listing, and so look resolved.
    const isComparable = after.problems.length <= before.problems.length;
    return {
      resolved: isComparable ? Math.max(recordsIn(before.files) - recordsIn(after.files), 0) : 0,
      files: after.files,
      problems: [...new Set([...problems, ...after.problems])],
    };
  }

  /**
   * Claims the refused records in a file, which reserves them for this retry, and exports them again.
   * @returns true if only the leftovers of an earlier retry were claimed, so that more records may be waiting
   */
  async #retryClaimed(file: FileId): Promise<boolean> {
    const { send } = this.brokers;
    const leader = this.brokers.leaderOf(file.partitionId);
    if (leader === undefined) throw new Error('The partition has no leader.');
    const { claimId, isRest } = await sendStep(send, file.brokerId, { name: 'claim', file });
    let offset = 0;
    try {
      for (let records = 1; records > 0;) {
        ({ records, offset } = await sendStep(send, leader, { name: 'export', file, claimId, offset }));
      }
    } finally {
      await sendStep(send, file.brokerId, { name: 'release', file, claimId, offset });
    }
    return isRest;
  }
}

function formatLost(
  counts: readonly UnresolvedRecords[],
  files: readonly RefusedRecordsFile[],
): readonly string[] {
  return counts.flatMap((count) => {
    const { partitionId, exporterId, records } = count;
    const lost =
      records -
      recordsIn(files.filter((file) => file.partitionId === partitionId && file.exporterId === exporterId));
    const cause = 'for example with a replaced disk. `grevy refused discard` accepts the loss.';
    return lost > 0
      ? formatProblem(count, `The file of ${lost} rejected record${lost === 1 ? '' : 's'} is gone, ${cause}`)
      : [];
  });
}

function formatProblem({ exporterId, partitionId }: FileId, sentence: string): string {
  return `Exporter '${exporterId}' of partition ${partitionId}: ${sentence}`;
}

function recordsIn(files: readonly RefusedRecordsFile[]): number {
  return files.reduce((sum, { records }) => sum + records, 0);
}

function sentenceOf(error: unknown): string {
  const message = messageOf(error);
  return message.endsWith('.') ? message : `${message}.`;
}
