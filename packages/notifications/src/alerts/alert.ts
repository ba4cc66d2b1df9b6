/** An alert, and the two events in its life that cause a message. Both are stored as JSON. */
import type { AlertKind } from '../settings.js';
import type { Condition } from './alert-source.js';

export interface Alert {
  /** The same in the messages of both events. */
  readonly id: string;
  readonly kind: AlertKind;
  readonly tenantId: string;
  /** As it was when the alert fired. Undefined for the summary of the conditions that have no alert of their own. */
  readonly condition?: Condition | undefined;
  /** Of incidents, jobs or instances; in a summary, of conditions. */
  readonly count: number;
  /** How often the alert has fired again because it had grown. */
  readonly repetitions?: number;
  /** When it fired last. 1.1.0 did not store this. */
  readonly firedMs?: number;
}

export interface AlertEvent {
  readonly state: 'firing' | 'cleared';
  readonly alert: Alert;
  readonly atMs: number;
}

export function idOfAlertEvent({ state, alert }: AlertEvent): string {
  return [alert.id, state, alert.repetitions ?? []].flat().join('-');
}
