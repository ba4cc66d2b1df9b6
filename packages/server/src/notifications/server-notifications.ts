/** The notifications of a server: an exporter for each channel, and the source of tasks that these exporters read (ADR 210). */
import { randomUUID } from 'node:crypto';
import type { ExporterSpec } from '@grevy/broker';
import { type NotificationExporterArguments, serveSource, type TaskSource } from '@grevy/notifications';
import { builtInExporter } from '../exporters/built-in-exporters.js';
import { MAX_NOTIFICATION_EXPORTER_LAG } from '../limits.js';
import type { NotificationSettings } from './notification-settings.js';
import { ServerTaskSource, type TaskSourceDependencies } from './server-task-source.js';

export class ServerNotifications {
  /** One process may have several servers. */
  readonly #taskSourceName = `grevy-tasks/${randomUUID()}`;
  readonly #stopServing: () => void;
  #provide: (source: TaskSource) => void = () => undefined;

  constructor(private readonly settings: NotificationSettings) {
    const source = new Promise<TaskSource>((resolve) => (this.#provide = resolve));
    this.#stopServing = serveSource(this.#taskSourceName, source);
  }

  /** The settings of other exporters do not apply: these must never stop commands, and they set no records aside. */
  get exporters(): readonly ExporterSpec[] {
    const { channels, events, language, tasklistUrl } = this.settings;
    const taskSourceName = this.#taskSourceName;
    return channels.map((channel) => ({
      id: `notifications-${channel.kind}`,
      module: builtInExporter('notifications'),
      args: {
        channel,
        events,
        language,
        tasklistUrl,
        taskSourceName,
      } satisfies NotificationExporterArguments,
      lag: { maxRecords: MAX_NOTIFICATION_EXPORTER_LAG, then: 'give-up-exporter' },
      refusal: { then: 'wait', tries: 1 },
      mayShareThread: true,
    }));
  }

  /** The exporters wait for this call. */
  start(dependencies: TaskSourceDependencies): void {
    this.#provide(new ServerTaskSource(dependencies, this.settings));
  }

  /** Close the partitions first. */
  close(): void {
    this.#stopServing();
  }
}
