/**
 * Defines an alert and its two events, firing and clearing, each of which causes a message. Alerts and events are stored as JSON.
 */
import type { AlertKind } from '../settings.js';
import type { Condition } from './alert-source.js';

export interface Alert {
  /** The alert's id, which is the same in the messages for its firing and its clearing. */
  readonly id: string;
  readonly kind: AlertKind;
  readonly tenantId: string;
  /**
   * The problem that caused the alert, as it was when the alert fired. It is undefined for a summary alert, which stands for all
   * problems that got no alert of their own.
   */
  readonly condition?: Condition | undefined;
  /** The number of affected incidents, jobs or instances. In a summary alert, it is the number of conditions. */
  readonly count: number;
  /** How often the alert has fired again because its count had grown. */
  readonly repetitions?: number;
  /** The time at which the alert last fired. A stored alert may lack this field. */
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
