/**
 * Writes every record as one line of JSON into a file that is rotated by size.
 *
 * Lines are buffered, written, synced and then acknowledged. After a crash a record may therefore appear twice, with the same
 * `partitionId` and `position`, but no record is missing.
 */
import type { ExportedRecord, Exporter, ExporterContext, ExporterController } from '@grevy/exporter-api';
import { JsonBytes, utf8Bytes } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { readJsonlConfiguration, type JsonlConfiguration } from './jsonl-configuration.js';
import { MAX_GATHERED_BYTES } from './limits.js';
import { RotatedFile } from './rotated-file.js';

const LINE_FEED = utf8Bytes('\n');

export class JsonlExporter implements Exporter {
  #configuration: JsonlConfiguration | undefined;
  #running: { readonly file: RotatedFile; readonly controller: ExporterController } | undefined;
  readonly #lines = new JsonBytes();
  /** The position of the last record that is in `#lines` or in the file. */
  #position = -1;
  #unsynced = false;
  #gatheredBytes = MAX_GATHERED_BYTES;
  #reportFailure: (message: string) => void = () => undefined;

  configure(context: ExporterContext): void {
    this.#configuration = readJsonlConfiguration(context.configuration, context.partitionId);
    this.#reportFailure = (message) => {
      context.logger.warn(message);
    };
  }

  async open(controller: ExporterController): Promise<void> {
    if (this.#configuration === undefined) throw new Error('The exporter was not configured.');
    this.#gatheredBytes = Math.min(MAX_GATHERED_BYTES, this.#configuration.maxFileBytes / 2);
    this.#running = { file: await RotatedFile.open(this.#configuration), controller };
    this.#scheduleFlush(this.#configuration.flushIntervalMs);
  }

  export(exported: ExportedRecord): void | Promise<void> {
    // After a failed write the broker passes the record again, and it must not be buffered twice.
    const { position } = exported;
    if (position > this.#position) {
      exported.writeJson(this.#lines);
      this.#lines.write(LINE_FEED);
      this.#position = position;
    }
    if (this.#lines.length >= this.#gatheredBytes) return this.#write();
  }

  async close(): Promise<void> {
    try {
      await this.#flush();
    } finally {
      this.#running = undefined;
    }
  }

  async #write(): Promise<void> {
    if (this.#lines.length === 0 || this.#running === undefined) return;
    await this.#running.file.append(this.#lines.bytes());
    this.#lines.reset();
    this.#unsynced = true;
  }

  async #flush(): Promise<void> {
    await this.#write();
    if (!this.#unsynced || this.#running === undefined) return;
    await this.#running.file.sync();
    this.#unsynced = false;
    this.#running.controller.updateLastExportedRecordPosition(this.#position);
  }

  #scheduleFlush(delayMs: number): void {
    this.#running?.controller.scheduleCancellableTask(delayMs, async () => {
      try {
        await this.#flush();
        this.#running?.controller.reportBlocked?.(undefined);
      } catch (error) {
        // The lines stay in the buffer, so the next flush or export retries the write.
        const reason = `Error on writing records: ${messageOf(error)}`;
        this.#reportFailure(reason);
        this.#running?.controller.reportBlocked?.(reason);
      }
      this.#scheduleFlush(delayMs);
    });
  }
}
