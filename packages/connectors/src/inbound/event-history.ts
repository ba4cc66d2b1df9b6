/** Records the outcomes of a listener's most recent events. It keeps nothing of an event's content (ADR 160). */
import { GatewayError } from '@grevy/client';
import { ForeignOriginError } from '../credentials/credential-origin.js';
import { INVALID_CREDENTIAL } from '../credentials/credential-source.js';
import { ConnectorError } from '../errors.js';
import { MASKED_VARIABLE } from '../frame/masked-values.js';
import { ACTIVATION_CONDITION_NOT_MET, type Correlation } from '../inbound-connector.js';
import { MAX_REMEMBERED_EVENTS, UNREADABLE_EVENT_PROBLEM_MS } from '../limits.js';
import { UNREADABLE_TEXT } from '../text.js';
import type { Delivery } from './correlation.js';
import { INVALID_ELEMENT, RESULT_TOO_LARGE } from './event-reader.js';
import type { EventOutcome, ListenerEvent } from './inbound-options.js';

const OUTCOMES = {
  created: 'CREATED',
  published: 'PUBLISHED',
  correlated: 'CORRELATED',
  duplicate: 'DUPLICATE',
  dropped: 'DROPPED',
} as const satisfies Record<Correlation['outcome'], EventOutcome>;

const REASONS = new Map([
  [ACTIVATION_CONDITION_NOT_MET, 'The event does not meet the activation condition.'],
  [RESULT_TOO_LARGE, 'The event is too large.'],
  [INVALID_ELEMENT, 'The element is not valid.'],
]);

/**
 * Thrown if an inbound connector cannot read the variables of a waiting process instance. This happens before the connector has
 * received any event.
 */
export class VariableSearchError extends Error {
  override readonly name = 'VariableSearchError';

  constructor(override readonly cause: GatewayError) {
    super(`The variables of the instance cannot be searched: ${cause.message}`);
  }
}

export class EventHistory {
  /** The recorded events, newest first. */
  #events: readonly ListenerEvent[] = [];
  #lastUnreadable: { readonly reason: string; readonly atMs: number } | undefined;

  constructor(private readonly onEvent: (outcome: EventOutcome) => void) {}

  get events(): readonly ListenerEvent[] {
    return this.#events;
  }

  /** The problem that an event could not be read lately. Later events do not end it, because that event is still missing. */
  get problem(): string | undefined {
    const { reason, atMs = -Infinity } = this.#lastUnreadable ?? {};
    return performance.now() - atMs < UNREADABLE_EVENT_PROBLEM_MS
      ? `An event was rejected within the last hour, because it cannot be read. Its sender got ${reason}`
      : undefined;
  }

  delivered({ element, correlation: { outcome, processInstanceKey } }: Delivery): void {
    this.#add({ outcome: OUTCOMES[outcome], version: element.definition.version, processInstanceKey });
  }

  /**
   * Records a rejected event.
   * @param reason is shown to users, so it must not quote the event
   */
  rejected(reason: string): void {
    this.#add({ outcome: 'REJECTED', reason });
  }

  /** Records an event that was rejected because it cannot be read. */
  unreadable(reason: string): void {
    this.#lastUnreadable = { reason, atMs: performance.now() };
    this.rejected(reason);
  }

  failed(error: unknown): void {
    const isUnmatched = error instanceof ConnectorError && error.code === ACTIVATION_CONDITION_NOT_MET;
    this.#add({ outcome: isUnmatched ? 'REJECTED' : 'FAILED', reason: reasonOf(error) });
  }

  /** Records an event. Equal events in a row share one entry, so that a flood of them does not push out all others. */
  #add(event: Omit<ListenerEvent, 'date' | 'count'>): void {
    this.onEvent(event.outcome);
    const [last, ...earlier] = this.#events;
    const isRepetition =
      last?.outcome === event.outcome &&
      last.reason === event.reason &&
      last.version === event.version &&
      last.processInstanceKey === event.processInstanceKey;
    const entry = { ...event, date: new Date().toISOString(), count: isRepetition ? last.count + 1 : 1 };
    this.#events = [entry, ...(isRepetition ? earlier : this.#events)].slice(0, MAX_REMEMBERED_EVENTS);
  }
}

/**
 * Returns a reason for an error that is safe to show. The error's own message may quote the event, so it goes only to the log.
 */
export function reasonOf(error: unknown): string {
  if (error instanceof VariableSearchError)
    return `The variables of the instance cannot be searched (${error.cause.code}).`;
  if (error instanceof GatewayError) {
    return error.code === 'NOT_FOUND'
      ? 'Nothing in the engine waits for the event.'
      : `The engine has not taken the event (${error.code}).`;
  }
  if (error instanceof ForeignOriginError) return error.messageWithoutOrigin;
  if (
    error instanceof ConnectorError &&
    [MASKED_VARIABLE, INVALID_CREDENTIAL, UNREADABLE_TEXT].includes(error.code ?? '')
  )
    return error.message;
  const code = error instanceof ConnectorError ? (error.code ?? '') : '';
  if (/^\d{3}$/.test(code)) return `The request has failed with the status ${code}.`;
  return (
    REASONS.get(code) ??
    'The event cannot be handled by the settings of the element. The log of the connectors says why.'
  );
}
