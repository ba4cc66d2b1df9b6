/** The rows of the timers, signals and conditions that elements and start events wait for. `storage/schema.ts` explains the columns that many tables have. */
import type { TableDescription } from '../../storage/row-table.js';

export interface EventSubscriptionTables {
  readonly timers: TimerRow;
  readonly signalSubscriptions: SignalSubscriptionRow;
  readonly conditionalSubscriptions: ConditionalSubscriptionRow;
}

export interface TimerRow {
  readonly key: number;
  readonly instance: number | null;
  readonly elementInstance: number | null;
  readonly definition: number;
  readonly targetElementId: string;
  readonly dueMs: number;
  readonly repetitions: number;
}

export const TIMERS_TABLE: TableDescription<TimerRow> = {
  name: 'timers',
  fixed: ['instance', 'elementInstance', 'definition', 'targetElementId', 'dueMs', 'repetitions'],
  changing: [],
};

export interface SignalSubscriptionRow {
  readonly key: number;
  /** The element instance that waits, or null for a start event. */
  readonly elementInstance: number | null;
  readonly definition: number;
  readonly targetElementId: string;
  readonly signalName: string;
}

export const SIGNAL_SUBSCRIPTIONS_TABLE: TableDescription<SignalSubscriptionRow> = {
  name: 'signalSubscriptions',
  fixed: ['elementInstance', 'definition', 'targetElementId', 'signalName'],
  changing: [],
};

export interface ConditionalSubscriptionRow {
  readonly key: number;
  readonly elementInstance: number;
  readonly definition: number;
  readonly targetElementId: string;
  readonly condition: string;
  readonly variableEvents: string;
}

export const CONDITIONAL_SUBSCRIPTIONS_TABLE: TableDescription<ConditionalSubscriptionRow> = {
  name: 'conditionalSubscriptions',
  fixed: ['elementInstance'],
  changing: ['definition', 'targetElementId', 'condition', 'variableEvents'],
};
