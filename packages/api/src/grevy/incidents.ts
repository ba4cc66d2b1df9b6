/** The API types for incident statistics, grouped by cause and by hour. */
import { object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { date, flag, int64, integer, key, text } from '../schema/scalars.js';
import { nullable } from '../schema/schema.js';

export const incidentGroup = object({
  processDefinitionKey: key,
  processDefinitionId: text,
  processDefinitionName: nullable(text),
  processDefinitionVersion: integer,
  tenantId: text,
  elementId: text,
  elementName: text,
  errorType: text,
  /** The error message without stack frames, with `#` for numbers, ids and dates, and `…` for quoted text and addresses. */
  cause: text,
  /**
   * The ID of the cause for use in filters, which is the same in all versions of the process. It is null if it would reveal a
   * masked variable.
   */
  causeId: nullable(text),
  /** The unmodified error message of the newest incident. */
  errorMessage: text,
  /** Whether all incidents of the group have exactly this message. */
  hasOneMessage: flag,
  activeIncidents: int64,
  /** The number of instances with these incidents. An instance may have several incidents. */
  activeInstances: int64,
  /** The number of the group's incidents that were created in the last ten minutes. */
  recentIncidents: int64,
  /** The creation date of the oldest active incident. `lastDate` is that of the newest. */
  firstDate: date,
  lastDate: date,
  /** The instance that has the newest incident. */
  processInstanceKey: key,
});

export type IncidentGroup = Result<typeof incidentGroup>;

/** The number of incidents created in one hour. Hours without incidents have no entry. */
export const incidentTrendEntry = object({
  hour: date,
  created: int64,
});

export type IncidentTrendEntry = Result<typeof incidentTrendEntry>;
