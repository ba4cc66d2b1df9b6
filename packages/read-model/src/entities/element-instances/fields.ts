/** The searchable fields of element instances. */
import { BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import { boolean, date, enumeration, key, text } from '../../search/field.js';
import { READ_INSTANCES } from '../../search/permissions.js';
import { searchableOf } from '../../search/searchable-of.js';
import { LIFE_STATES } from '../../storage/states.js';
import { asksOnlyFor, elementLookUps } from '../element-look-ups.js';
import { ownerIn, referringKey } from '../referring-rows.js';
import {
  HAS_INCIDENT,
  ofElement,
  PLACE,
  PROCESS_OF_ELEMENT,
  stateAmong,
  TENANT_OF_ELEMENT,
} from '../shared-fields.js';

const COMPLETE_SINCE = `(SELECT completeSinceMs FROM partitions WHERE id = elementInstances.key / ${2 ** 45})`;

export const ELEMENT_INSTANCE_FIELDS = searchableOf('element-instances', {
  table: 'elementInstances',
  tenantId: TENANT_OF_ELEMENT,
  permission: { name: READ_INSTANCES, resourceId: PROCESS_OF_ELEMENT },
  keyField: 'elementInstanceKey',
  periodFields: ['startDate'],
  isReplicated: false,
  fields: {
    ...PLACE,
    elementInstanceKey: { ...key('key'), isRequired: true },
    elementInstanceScopeKey: {
      ...key('coalesce(scope, instance)'),
      equals: (scope) => ({
        sql: `(instance = coalesce((SELECT instance FROM elementInstances scoping WHERE scoping.key = ?), ?)
          AND coalesce(scope, instance) = ?)`,
        parameters: [scope, scope, scope],
      }),
    },
    startDate: {
      ...date('startedMs'),
      isRequired: true,
      shown: `CASE startedMs WHEN 0 THEN coalesce(${COMPLETE_SINCE}, 0) ELSE startedMs END`,
    },
    endDate: date('endedMs'),
    elementName: text(ofElement('coalesce(name, elementId)')),
    type: enumeration('type', BPMN_ELEMENT_TYPES),
    state: stateAmong(LIFE_STATES),
    isOutcomeUnknown: boolean('isOutcomeUnknown = 1'),
    hasIncident: HAS_INCIDENT,
    incidentKey: referringKey('incident', {
      owner: ownerIn('incidents'),
      ofInstance: (instance) => `instance = ${instance}`,
      sharesPartition: true,
    }),
  },
  lookUps: elementLookUps((filter) => asksOnlyFor(filter, 'hasIncident', (value) => value === 'true')),
  groupedBy: ['element'],
  variablesOf: { column: 'key', in: 'scope', instance: 'instance' },
});
