/**
 * The exporter for one notification channel. It runs on the partition's leader, and resumes where the previous leader stopped.
 */
import type { BatchExporterContext, ExportedRecord, Exporter, ExporterController } from '@grevy/exporter-api';
import { loadChannel } from './channels/load-channel.js';
import { DeliveryReport } from './delivery/delivery-report.js';
import { Notifier } from './delivery/notifier.js';
import type { NotificationExporterArguments } from './settings.js';
import { linkedSource } from './source-link.js';
import { TASK_RECORDS, TaskEventReader } from './tasks/task-event-reader.js';
import { taskNotice } from './tasks/task-notice.js';
import type { TaskSource } from './tasks/task-source.js';

export default class NotificationExporter implements Exporter {
  readonly readsWholeLog = true;
  #context: BatchExporterContext | undefined;
  #running: { readonly reader: TaskEventReader; readonly notifier: Notifier } | undefined;

  /** This is not a batch exporter, but the broker passes a `BatchExporterContext` to every exporter. */
  configure(context: BatchExporterContext): void {
    this.#context = context;
    context.setFilter(TASK_RECORDS);
  }

  async open(controller: ExporterController): Promise<void> {
    if (this.#context === undefined) throw new Error('The exporter was not configured.');
    const { configuration, partitionId, metrics, logger, runtime } = this.#context;
    const { brokerStartedAt = runtime.now() } = this.#context;
    // The cast is safe because only the server starts this exporter, with settings that it has validated.
    const settings = configuration.args as unknown as NotificationExporterArguments;
    const notifier = new Notifier({
      partitionId,
      channel: await loadChannel(settings.channel, runtime),
      noticeOf: (event, details) => taskNotice(event, details, settings),
      openSource: (signal) => {
        const linked = linkedSource<TaskSource>(settings.taskSourceName, runtime, signal);
        return {
          readPartition: linked('readPartition'),
          dueTasks: linked('dueTasks'),
          taskDetails: linked('taskDetails'),
        };
      },
      reportsOverdue: settings.events.includes('overdue'),
      controller,
      report: new DeliveryReport(settings.channel.kind, metrics, logger),
      runtime,
      brokerStartedAt,
    });
    this.#running = { reader: new TaskEventReader(settings.events), notifier };
  }

  export(record: ExportedRecord): void {
    if (this.#running === undefined) throw new Error('The exporter was not opened.');
    const { reader, notifier } = this.#running;
    notifier.offer(record.position, () => reader.eventsOf(record));
  }

  async close(): Promise<void> {
    await this.#running?.notifier.stop();
  }
}
