/**
 * One broker's handling of records that an export target has refused. They are kept in files on the broker that led the partition
 * when they were refused. Exporters run only on the current leader, so for a retry, the leader fetches the records from that
 * broker in pieces.
 */
import { type Broker, RefusedBacklog } from '@grevy/broker';
import type { RefusedRecordsFile } from '@grevy/management';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import {
  type FileId,
  type FilePosition,
  type RefusedRecordsStep,
  type SendStep,
  sendStep,
  type Steps,
  type UnresolvedRecords,
} from './refused-records-steps.js';

type OpenPartition = Pick<
  Broker['partitions'][number],
  'partitionId' | 'operate' | 'status' | 'refreshStatus'
>;

export interface BrokerRefusedRecordsOptions {
  readonly brokerId: number;
  /** Returns the partitions that are open on this broker. */
  readonly partitions: () => readonly OpenPartition[];
  /**
   * Returns the IDs of all partitions of the cluster, including those that are not open on this broker. A partition that has
   * moved away may have left files here with records that an export target refused.
   */
  readonly partitionIds: () => readonly number[];
  readonly exporterIds: readonly string[];
  readonly directoryOf: (partitionId: number) => string;
  readonly send: SendStep;
}

interface Backlog {
  readonly file: FileId;
  readonly backlog: RefusedBacklog;
}

export class BrokerRefusedRecords {
  readonly #byPartition = new Map<number, readonly Backlog[]>();

  constructor(private readonly options: BrokerRefusedRecordsOptions) {}

  get #backlogs(): readonly Backlog[] {
    const { brokerId, partitionIds, exporterIds, directoryOf } = this.options;
    for (const partitionId of partitionIds().filter((id) => !this.#byPartition.has(id))) {
      const backlogs = exporterIds.map((exporterId) => ({
        file: { brokerId, partitionId, exporterId },
        backlog: new RefusedBacklog(directoryOf(partitionId), exporterId),
      }));
      this.#byPartition.set(partitionId, backlogs);
    }
    return [...this.#byPartition.values()].flat();
  }

  /** Lists the files with the records that export targets have refused. */
  async list(): Promise<readonly RefusedRecordsFile[]> {
    const files = await Promise.all(
      this.#backlogs.map(async ({ file, backlog }) => ({
        ...file,
        records: await backlog.count(),
        path: backlog.path,
      })),
    );
    return files.filter(({ records }) => records > 0);
  }

  async carryOut(step: RefusedRecordsStep): Promise<unknown> {
    switch (step.name) {
      case 'list':
        return this.list();
      case 'count':
        return this.#unresolved();
      case 'forget':
        return this.#partitionOf(step.file).operate({
          kind: 'forget-refused-records',
          exporterId: step.file.exporterId,
        });
      case 'claim':
        return this.#backlogOf(step.file).claim();
      case 'read':
        return this.#backlogOf(step.file).read(step.claimId, step.offset);
      case 'export':
        return this.#export(step);
      case 'release':
        return this.#backlogOf(step.file).release(step.claimId, step.offset);
      case 'adopt':
        return this.#backlogOf(step.file).adopt(step.lines);
      case 'discard':
        return this.#backlogOf(step.file).discard(SYSTEM_RUNTIME.now());
    }
  }

  async #unresolved(): Promise<readonly UnresolvedRecords[]> {
    const { brokerId, partitions } = this.options;
    await Promise.allSettled(partitions().map(async (partition) => partition.refreshStatus?.()));
    return partitions().flatMap(({ partitionId, status }) =>
      status.exporting.exporters.flatMap(({ id: exporterId, unresolvedRecords: records = 0 }) =>
        records === 0 ? [] : { brokerId, partitionId, exporterId, records },
      ),
    );
  }

  async #export({ file, claimId, offset }: FilePosition): Promise<Steps['export']['result']> {
    const { send } = this.options;
    const { brokerId, exporterId } = file;
    const partition = this.#partitionOf(file);
    const { lines, offset: next } = await sendStep(send, brokerId, { name: 'read', file, claimId, offset });
    if (lines.length > 0) await partition.operate({ kind: 'retry-refused-records', exporterId, lines });
    return { records: lines.length, offset: next };
  }

  #partitionOf({ partitionId }: FileId): OpenPartition {
    const partition = this.options.partitions().find((each) => each.partitionId === partitionId);
    if (partition === undefined) throw new Error(`This broker does not have partition ${partitionId}.`);
    return partition;
  }

  #backlogOf({ partitionId, exporterId }: FileId): RefusedBacklog {
    const found = this.#backlogs.find(
      ({ file }) => file.partitionId === partitionId && file.exporterId === exporterId,
    );
    if (found === undefined)
      throw new Error(`This broker has no exporter '${exporterId}' of partition ${partitionId}.`);
    return found.backlog;
  }
}
