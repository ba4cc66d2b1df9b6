/** A read model that stores nothing, and takes the records of each replica at a limited rate of virtual time. */
import type { ExporterSpec } from '@grevy/broker';
import type { AnyRecord, Runtime } from '@grevy/protocol';

const RECORDS_PER_TRANSACTION = 500;

interface Controller {
  updateLastExportedRecordPosition(position: number): void;
}

export class SlowHistory {
  /** The longest delay between a log record's creation and its write to the simulated read model. A workload may reset it. */
  longestLagMs = 0;
  /** Nothing is written before this monotonic time, as during a backup or a repair. */
  stallsUntilMs = 0;

  constructor(
    private readonly runtime: Runtime,
    private readonly recordsPerSecond: number,
  ) {}

  get exporter(): ExporterSpec {
    const args = { history: this };
    return { id: 'history', module: import.meta.url, args, isProjection: true, runsOnEachReplica: true };
  }

  async commit({ timestamp }: AnyRecord): Promise<void> {
    const { runtime } = this;
    const writeMs = (RECORDS_PER_TRANSACTION * 1000) / this.recordsPerSecond;
    const delayMs = Math.max(writeMs, this.stallsUntilMs - runtime.monotonicMs());
    await new Promise<void>((resolve) => runtime.after(delayMs, resolve));
    this.longestLagMs = Math.max(this.longestLagMs, runtime.now() - timestamp);
  }
}

export default class SlowHistoryExporter {
  readonly readsWholeLog = true;
  #history: SlowHistory | undefined;
  #controller: Controller | undefined;

  configure({ configuration }: { configuration: { args: { history: SlowHistory } } }): void {
    this.#history = configuration.args.history;
  }

  open(controller: Controller): void {
    this.#controller = controller;
  }

  export({ record }: { record: AnyRecord }): Promise<void> | undefined {
    if (record.position % RECORDS_PER_TRANSACTION !== 0) return undefined;
    return this.#history
      ?.commit(record)
      .then(() => this.#controller?.updateLastExportedRecordPosition(record.position));
  }

  close(): void {
    this.#controller = undefined;
  }
}
