/** The exported columns of element instances. */
import { BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import {
  keyText,
  knownTime,
  nameAmong,
  PLACE_COLUMNS,
  PLACE_JOINS,
  tableExport,
  time,
} from '../../change-feed/table-export.js';
import { LIFE_STATES } from '../../storage/states.js';

export const ELEMENT_INSTANCE_EXPORT = {
  element_instances: tableExport({
    kind: 'elementInstances',
    table: 'elementInstances',
    keyColumn: 'key',
    joins: PLACE_JOINS,
    columns: {
      element_instance_key: keyText('r.key'),
      ...PLACE_COLUMNS,
      scope_key: keyText('coalesce(r.scope, r.instance)'),
      element_type: nameAmong('r.type', BPMN_ELEMENT_TYPES),
      state: nameAmong('r.state', LIFE_STATES),
      started_at: knownTime('r.startedMs'),
      ended_at: time('r.endedMs'),
      is_outcome_unknown: 'r.isOutcomeUnknown',
    },
  }),
};
