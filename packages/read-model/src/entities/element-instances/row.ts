/** The rows of element instances and their counters. `storage/schema.ts` explains the columns that many tables have. */
import type { TableDescription } from '../../storage/row-table.js';
import type { UnknownOutcome } from '../../storage/states.js';

export interface ElementInstanceTables {
  readonly elementInstances: ElementInstanceRow & UnknownOutcome;
  readonly elementCounts: ElementCountRow;
  readonly durationCounts: DurationCountRow;
}

export interface ElementInstanceRow {
  readonly key: number;
  readonly instance: number;
  readonly scope: number | null;
  element: number;
  /** Index in `BPMN_ELEMENT_TYPES`. */
  readonly type: number;
  startedMs: number;
  since: number;
  state: number;
  endedMs: number | null;
  until: number | null;
  /**
   * The number of active incidents in the element instance, in the element instances inside it, and in the instances that it has
   * called.
   */
  incidents: number;
  /** The key of the element instance's own incident. */
  incident: number | null;
  /** The process instance that a call activity has started. */
  called: number | null;
  /** The number of inner instances that a multi-instance body will have. */
  cardinality: number;
  tokens: string | null;
}

export const ELEMENT_INSTANCES_TABLE: TableDescription<ElementInstanceRow> = {
  name: 'elementInstances',
  fixed: ['instance', 'scope', 'element', 'type', 'startedMs', 'since'],
  changing: ['state', 'endedMs', 'until', 'incidents', 'incident', 'called', 'cardinality', 'tokens'],
  isFinished: ({ endedMs }) => endedMs !== null,
};

export interface ElementCountRow {
  readonly element: number;
  /** The state of the counted element instances: either an index into `LIFE_STATES`, or the constant `WITH_INCIDENT`. */
  readonly state: number;
  readonly n: number;
}

export interface DurationCountRow {
  readonly element: number;
  readonly bucket: number;
  readonly n: number;
}
