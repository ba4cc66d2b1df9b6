/** The searchable fields of incidents. */
import { ERROR_TYPES } from '@grevy/protocol';
import { compare } from '../../search/field-condition.js';
import { date, enumeration, integer, key, keyLiteral, text } from '../../search/field.js';
import { READ_INSTANCES } from '../../search/permissions.js';
import { searchableOf } from '../../search/searchable-of.js';
import { asksOnlyFor } from '../element-look-ups.js';
import { ownerIn, referringKey } from '../referring-rows.js';
import {
  ACTIVE_CAUSE_ID,
  callTree,
  CAUSE_ID,
  PLACE,
  PROCESS_OF_ELEMENT,
  scopeKey,
  stateAmong,
  TENANT_OF_ELEMENT,
} from '../shared-fields.js';
import { INCIDENT_STATES } from './row.js';

export const INCIDENT_FIELDS = searchableOf('incidents', {
  table: 'incidents',
  tenantId: TENANT_OF_ELEMENT,
  permission: { name: READ_INSTANCES, resourceId: PROCESS_OF_ELEMENT },
  keyField: 'incidentKey',
  periodFields: ['creationTime'],
  isReplicated: false,
  fields: {
    ...PLACE,
    incidentKey: { ...key('key'), isRequired: true },
    errorType: enumeration('errorType', ERROR_TYPES),
    errorMessage: text('message'),
    creationTime: { ...date('createdMs'), isRequired: true },
    state: stateAmong(INCIDENT_STATES),
    elementInstanceKey: scopeKey('elementInstance'),
    jobKey: referringKey('job', {
      owner: ownerIn('jobs'),
      ofInstance: (instance) => `instance = ${instance}`,
      sharesPartition: true,
    }),
  },
  hidden: { errorHashCode: integer('messageHash'), causeId: CAUSE_ID },
  lookUps: {
    causeId: (database, comparison, filters) =>
      filters.some((filter) => asksOnlyFor(filter, 'state', (state) => state === 'ACTIVE'))
        ? compare(database, ACTIVE_CAUSE_ID, 'causeId', comparison)
        : undefined,
  },
  groupedBy: ['element'],
  special: {
    withinProcessInstanceKey: (value) => ({
      sql: `instance IN (${callTree(keyLiteral(value))})`,
      parameters: [],
    }),
    withinElementInstanceKey: (value) => ({
      sql: `instance IN (${callTree(`(SELECT instance FROM elementInstances WHERE key = ${keyLiteral(value)})`)})
        AND elementInstance IN (
        WITH RECURSIVE tree (key, instance, called) AS (
          SELECT key, instance, called FROM elementInstances WHERE key = ${keyLiteral(value)}
          UNION SELECT e.key, e.instance, e.called FROM tree
            JOIN elementInstances e ON e.instance = tree.instance AND e.scope = tree.key
          UNION SELECT e.key, e.instance, e.called FROM tree JOIN elementInstances e ON e.instance = tree.called
        ) SELECT key FROM tree UNION ALL SELECT called FROM tree)`,
      parameters: [],
    }),
  },
});
