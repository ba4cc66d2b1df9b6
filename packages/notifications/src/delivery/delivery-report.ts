/** The metrics and log lines of one channel. The server limits how often it logs similar lines. */
import type { ExporterLogger, ExporterMetrics } from '@grevy/exporter-api';
import type { SendOutcome } from '../channels/channel.js';
import { MAX_NOTIFICATION_AGE_MS } from '../limits.js';
import type { ChannelSettings } from '../settings.js';
import type { TaskEvent } from '../tasks/task-event.js';
import type { Recipients } from '../tasks/task-source.js';

export const TOO_OLD = `they could not be sent for ${MAX_NOTIFICATION_AGE_MS / 3_600_000} hours (MAX_NOTIFICATION_AGE_MS)`;

const COUNTERS = {
  sent: 'Messages that the mail server or the webhook has accepted',
  rejected: 'Messages that the mail server or the webhook has rejected for good',
  failed: 'Attempts that have failed and are retried',
  given_up: 'Notifications that were given up because they had waited too long',
  unreachable: 'Users and groups that could not be notified, for instance for lack of an address',
} as const;

export class DeliveryReport {
  readonly #prefix: string;

  constructor(
    channel: ChannelSettings['kind'],
    private readonly metrics: ExporterMetrics,
    private readonly logger: ExporterLogger,
    family: 'notifications' | 'alerts' = 'notifications',
  ) {
    this.#prefix = `grevy_${family}_${channel}`;
    // The counters are registered up front, because Prometheus misses the first increase of a counter that it has not seen at
    // zero.
    for (const [name, help] of Object.entries(COUNTERS))
      metrics.counter(`${this.#prefix}_${name}_total`, help);
  }

  waiting(count: number): void {
    this.metrics.gauge(`${this.#prefix}_waiting`, 'Notifications that wait to be sent').set(count);
  }

  /**
   * Records a check of the alert conditions in the metrics.
   * @param problem the reason why the check was incomplete, if it was
   */
  checkedAlerts(firing: number, problem: string | undefined): void {
    this.metrics.gauge(`${this.#prefix}_firing`, 'Alerts that are firing').set(firing);
    this.metrics
      .counter(`${this.#prefix}_checks_total`, 'Complete checks of the conditions of alerts')
      .increment(problem === undefined ? 1 : 0);
    if (problem !== undefined)
      this.logger.warn(`Alerts may be late, because their check was incomplete: ${problem}`);
  }

  attempted(id: string, recipient: string, outcome: SendOutcome): void {
    const subject = `The notification ${id} for ${recipient}`;
    switch (outcome.kind) {
      case 'sent':
        return this.#count('sent');
      case 'rejected':
        this.logger.error(`${subject} was rejected and is not retried: ${outcome.reason}`);
        return this.#count('rejected');
      case 'deferred':
      case 'failed':
        this.logger.warn(`${subject} was deferred and will be retried: ${outcome.reason}`);
        return this.#count('failed');
    }
  }

  failed(reason: string): void {
    this.logger.warn(`Notifications cannot be sent and will be retried: ${reason}`);
    this.#count('failed');
  }

  unreachable({ taskKey }: TaskEvent, { unreachable }: Recipients): void {
    for (const { count, reason } of unreachable) {
      this.logger.warn(`Not everybody is notified of user task ${taskKey}: ${reason}`);
      this.#count('unreachable', count);
    }
  }

  gaveUp(ids: readonly string[], reason: string): void {
    const [first] = ids;
    if (first === undefined) return;
    this.logger.error(
      `Notifications were given up and will never be sent, because ${reason}. Their number: ${ids.length}; the first: ${first}`,
    );
    this.#count('given_up', ids.length);
  }

  #count(name: keyof typeof COUNTERS, count = 1): void {
    this.metrics.counter(`${this.#prefix}_${name}_total`, COUNTERS[name]).increment(count);
  }
}
