/** Assembles the entity definition of incidents. */
import type { SearchableEntity } from '../entity.js';
import { INCIDENT_EXPORT } from './export.js';
import { INCIDENT_FIELDS } from './fields.js';
import { INCIDENT_MASKING } from './masking.js';
import { projectIncidents } from './projection.js';
import { INCIDENT_RESTORING } from './restoring.js';
import { INCIDENT_RETENTION } from './retention.js';
import type { IncidentTables } from './row.js';

export const INCIDENTS: SearchableEntity<'incidents', IncidentTables, 'INCIDENT'> = {
  ...INCIDENT_FIELDS,
  projection: projectIncidents,
  retention: INCIDENT_RETENTION,
  restoring: INCIDENT_RESTORING,
  masking: INCIDENT_MASKING,
  export: INCIDENT_EXPORT,
};
