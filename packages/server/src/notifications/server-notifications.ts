/** The notifications of a server: for each channel an exporter of tasks and one of alerts, and the sources that they read (ADR 210). */
import { randomUUID } from 'node:crypto';
import type { ExporterSpec } from '@grevy/broker';
import {
  type AlertExporterArguments,
  type AlertSource,
  type NotificationExporterArguments,
  serveSource,
  type TaskSource,
} from '@grevy/notifications';
import { builtInExporter } from '../exporters/built-in-exporters.js';
import { MAX_NOTIFICATION_EXPORTER_LAG } from '../limits.js';
import type { ProblemSources } from '../problems/problem-check.js';
import type { NotificationSettings } from './notification-settings.js';
import { ServerAlertSource } from './server-alert-source.js';
import { ServerTaskSource, type TaskSourceDependencies } from './server-task-source.js';

interface Dependencies extends TaskSourceDependencies {
  readonly problems: ProblemSources;
}

/**
 * How the notification exporters handle lag and refused records. The general exporter settings do not apply, because a failing
 * notification channel must never block commands, or cause records to be moved to the file of refused records.
 */
const POLICIES = {
  lag: { maxRecords: MAX_NOTIFICATION_EXPORTER_LAG, then: 'give-up-exporter', onlyAfterFailure: true },
  refusal: { then: 'wait', tries: 1 },
  mayShareThread: true,
} as const;

export class ServerNotifications {
  /** The name is unique, because one process may run several servers. */
  readonly #taskSourceName = `grevy-tasks/${randomUUID()}`;
  readonly #alertSourceName = `grevy-alerts/${randomUUID()}`;
  readonly #stopServing: (() => void)[] = [];
  #provide: (dependencies: Dependencies) => void = () => undefined;

  constructor(private readonly settings: NotificationSettings) {
    const started = new Promise<Dependencies>((resolve) => (this.#provide = resolve));
    const tasks = started.then((dependencies): TaskSource => new ServerTaskSource(dependencies, settings));
    this.#stopServing.push(serveSource(this.#taskSourceName, tasks));
    if (settings.alerts === undefined) return;
    const alerts = started.then(
      ({ problems }): AlertSource => new ServerAlertSource(problems, () => settings.maskedVariables),
    );
    this.#stopServing.push(serveSource(this.#alertSourceName, alerts));
  }

  get exporters(): readonly ExporterSpec[] {
    return [...this.#taskExporters, ...this.#alertExporters];
  }

  /** Starts the notifications by handing the exporters their dependencies. The exporters wait until then. */
  start(dependencies: Dependencies): void {
    this.#provide(dependencies);
  }

  /** Stops serving the exporters. The partitions must be closed first. */
  close(): void {
    for (const stop of this.#stopServing) stop();
  }

  get #taskExporters(): readonly ExporterSpec[] {
    const { channels, events, language, tasklistUrl } = this.settings;
    if (events.length === 0) return [];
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
      ...POLICIES,
    }));
  }

  get #alertExporters(): readonly ExporterSpec[] {
    const { channels, language, alerts } = this.settings;
    if (alerts === undefined) return [];
    const { kindsByChannel, ...common } = alerts;
    const sourceName = this.#alertSourceName;
    return channels
      .filter(({ kind }) => kindsByChannel[kind].length > 0)
      .map((channel) => ({
        id: `alerts-${channel.kind}`,
        module: builtInExporter('alerts'),
        args: {
          ...common,
          kinds: kindsByChannel[channel.kind],
          channel,
          language,
          sourceName,
        } satisfies AlertExporterArguments,
        partitionId: 1,
        ...POLICIES,
      }));
  }
}
