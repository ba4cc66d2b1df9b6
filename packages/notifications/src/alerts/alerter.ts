/**
 * The loop that checks the conditions of the cluster, and sends their alerts through one channel (ADR 210).
 *
 * Invariant: the firing alerts are stored together with the outbox that they have led to, so the next leader loses no message.
 */
import { messageOf } from '@grevy/protocol/message-of';
import type { Channel } from '../channels/channel.js';
import { DeliveryLoop, type DeliveryLoopOptions } from '../delivery/delivery-loop.js';
import { TOO_OLD } from '../delivery/delivery-report.js';
import { Outbox, type OutboxEntry } from '../delivery/outbox.js';
import { FAILURES_BEFORE_BLOCKED, MAX_NOTIFICATION_AGE_MS } from '../limits.js';
import type { AlertExporterArguments } from '../settings.js';
import { alertNotice } from './alert-notice.js';
import type { AlertSource, ConditionReading } from './alert-source.js';
import { type AlertEvent, idOfAlertEvent } from './alert.js';
import { FiringAlerts, type FiringState } from './firing-alerts.js';

export interface AlerterOptions extends DeliveryLoopOptions {
  readonly channel: Channel;
  readonly settings: AlertExporterArguments;
  /** Opens the source from which the alert conditions are read. The signal aborts when the alerter has stopped. */
  readonly openSource: (signal: AbortSignal) => AlertSource;
}

type Entry = OutboxEntry<AlertEvent>;

interface StoredAlerts extends FiringState {
  readonly outbox: readonly Entry[];
  /**
   * A second list of outbox entries. This field is never written, but a stored state may have it, and its entries must not be
   * lost.
   */
  readonly outboxSince1_3?: readonly Entry[];
}

const NOTHING_STORED: StoredAlerts = { alerts: [], quotas: [], firedCount: 0, outbox: [] };

export class Alerter {
  readonly #loop: DeliveryLoop;
  readonly #source: AlertSource;
  readonly #firing: FiringAlerts;
  readonly #outbox: Outbox<AlertEvent>;
  /** The monotonic time of the next check of the conditions. */
  #nextCheckMs: number;

  constructor(private readonly options: AlerterOptions) {
    const { controller, settings, runtime } = options;
    const metadata = controller.readMetadata();
    const {
      outbox,
      outboxSince1_3 = [],
      ...state
    } = metadata ? (JSON.parse(new TextDecoder().decode(metadata)) as StoredAlerts) : NOTHING_STORED;
    // Drop the alerts of kinds that have been switched off. They are no longer checked, so they could never clear.
    state.alerts = state.alerts.filter(({ kind }) => settings.kinds.includes(kind));
    this.#firing = new FiringAlerts(state, settings, runtime);
    this.#outbox = new Outbox([...outbox, ...outboxSince1_3], idOfAlertEvent);
    this.#nextCheckMs = runtime.monotonicMs() + settings.checkIntervalMs;
    this.#loop = new DeliveryLoop(options);
    this.#source = options.openSource(this.#loop.signal);
    this.#loop.start(
      () => this.#step(),
      () => this.#outbox.entries.length,
    );
  }

  stop(): Promise<void> {
    return this.#loop.stop();
  }

  /**
   * Checks the alert conditions if a check is due, and tries to send one message. Returns the delay in ms until it should run
   * again.
   */
  async #step(): Promise<number> {
    const { runtime } = this.options;
    // While the channel is down and the outbox is full, nothing is checked. Later checks find the conditions that still hold.
    if (runtime.monotonicMs() >= this.#nextCheckMs && !this.#outbox.isFull) await this.#check();
    const entry = this.#outbox.next(runtime.monotonicMs());
    if (entry !== undefined) await this.#attempt(entry);
    this.#loop.recover(this.#outbox.entries.length === 0);
    if (entry !== undefined) return 0;
    // If the outbox is full of deferred messages, drop the oldest, so that one full mailbox cannot block everybody's alerts.
    for (const deferred of this.#outbox.entries) {
      if (!this.#outbox.isFull) break;
      this.#giveUp(deferred, 'the outbox is full of deferred messages (MAX_OUTBOX_LENGTH)');
    }
    return this.#nextCheckMs - runtime.monotonicMs();
  }

  async #check(): Promise<void> {
    const { settings, report, runtime } = this.options;
    const readings = await this.#source.conditions(settings.kinds).catch((error: unknown) =>
      settings.kinds.map((kind): ConditionReading => ({
        kind,
        conditions: [],
        unchecked: messageOf(error),
      })),
    );
    if (this.#loop.isStopping) return;
    this.#nextCheckMs = runtime.monotonicMs() + settings.checkIntervalMs;
    const events = readings.flatMap((reading) => this.#firing.update(reading));
    for (const event of events) this.#outbox.add(event);
    if (events.length > 0) this.#save();
    report.checkedAlerts(
      this.#firing.state.alerts.length,
      readings.find(({ unchecked }) => unchecked !== undefined)?.unchecked,
    );
  }

  /**
   * Tries to send one outbox entry to its remaining recipients.
   * @throws if the channel fails for all recipients
   */
  async #attempt(entry: Entry): Promise<void> {
    const { channel, settings, runtime } = this.options;
    const { event, remaining } = entry;
    const { condition } = event.alert;
    // If the error message cannot be read, the alert is sent without it instead of waiting for the read model.
    const error = condition && (await this.#source.errorMessage(condition).catch(() => undefined));
    const recipients = settings.recipients.filter(
      ({ tenantId }) => tenantId === undefined || tenantId === event.alert.tenantId,
    );
    const mailboxes = [...new Set(recipients.map(({ address }) => address))].map((address) => ({
      name: '',
      address,
    }));
    const messages = channel
      .messagesOf(alertNotice(event, error, settings), { mailboxes })
      .filter(({ recipient }) => remaining?.includes(recipient) ?? true);
    entry.remaining = messages.map(({ recipient }) => recipient);
    for (const message of messages) {
      if (this.#loop.isStopping) return;
      if (this.#wouldOvertake(entry, message.recipient)) continue;
      if (!(await this.#loop.send(idOfAlertEvent(event), message))) continue;
      entry.remaining = entry.remaining.filter((each) => each !== message.recipient);
      this.#save();
    }
    if (entry.remaining.length === 0) return this.#remove(entry);
    const attempts = this.#outbox.defer(entry, runtime.monotonicMs());
    if (attempts >= FAILURES_BEFORE_BLOCKED && runtime.now() - event.atMs > MAX_NOTIFICATION_AGE_MS)
      this.#giveUp(entry, TOO_OLD);
  }

  /**
   * Whether an earlier message about the same condition is still pending for the recipient. The order matters, because the last
   * message must show the current state.
   */
  #wouldOvertake(entry: Entry, recipient: string): boolean {
    const topicOf = ({ event: { alert } }: Entry) =>
      `${alert.kind} ${alert.condition?.key ?? alert.tenantId}`;
    const first = this.#outbox.entries.find(
      (each) => topicOf(each) === topicOf(entry) && each.remaining?.includes(recipient),
    );
    return first !== entry;
  }

  #giveUp(entry: Entry, reason: string): void {
    this.#remove(entry);
    this.options.report.gaveUp([idOfAlertEvent(entry.event)], reason);
  }

  #remove(entry: Entry): void {
    this.#outbox.remove(entry);
    this.#save();
  }

  #save(): void {
    const stored: StoredAlerts = { ...this.#firing.state, outbox: this.#outbox.entries };
    this.options.controller.replaceMetadata?.(new TextEncoder().encode(JSON.stringify(stored)));
  }
}
