/** The rows of incidents, their causes and their counters. `storage/schema.ts` explains the columns that many tables have. */
import type { TableDescription } from '../../storage/row-table.js';

export interface IncidentTables {
  readonly incidentResolutions: IncidentResolutionRow;
  readonly incidents: IncidentRow;
  readonly causes: CauseRow;
  readonly incidentCounts: IncidentCountRow;
}

export const INCIDENT_STATES = ['ACTIVE', 'RESOLVED'] as const;

export const RESOLVED = INCIDENT_STATES.indexOf('RESOLVED');

export interface IncidentRow {
  readonly key: number;
  readonly instance: number;
  readonly elementInstance: number | null;
  element: number;
  readonly job: number | null;
  readonly errorType: number;
  readonly message: string;
  readonly messageHash: number;
  cause: number;
  readonly createdMs: number;
  readonly since: number;
  state: number;
  until: number | null;
}

export const INCIDENTS_TABLE: TableDescription<IncidentRow> = {
  name: 'incidents',
  fixed: [
    'instance',
    'elementInstance',
    'element',
    'job',
    'errorType',
    'message',
    'messageHash',
    'cause',
    'createdMs',
    'since',
  ],
  changing: ['state', 'until'],
};

export interface IncidentResolutionRow {
  readonly incident: number;
  readonly resolvedMs: number;
}

export interface CauseRow {
  readonly id: number;
  readonly definition: number;
  readonly element: number;
  readonly errorType: number;
  /** The error message without the parts that vary. */
  readonly cause: string;
  readonly causeId: string | null;
}

export interface IncidentCountRow {
  readonly definition: number;
  readonly hour: number;
  readonly n: number;
}
