/** The exported columns of process instances. */
import { keyText, knownTime, list, nameAmong, tableExport, time } from '../../change-feed/table-export.js';
import { ACTIVE, LIFE_STATES } from '../../storage/states.js';

/**
 * SQL for the ids of the sequence flows that an instance has taken. A migration moves a waiting token from an old flow's row to a
 * new flow's row. So the query skips rows whose count has dropped to 0, and merges rows with the same flow id.
 */
const TAKEN_FLOWS = `json((SELECT json_group_array(elementId) FROM (
  SELECT e.elementId FROM takenFlows f CROSS JOIN elements e ON e.id = f.element
  WHERE f.instance = r.key AND f.taken > 0 GROUP BY 1 ORDER BY min(f.since))))`;

export const PROCESS_INSTANCE_EXPORT = {
  process_instances: tableExport({
    kind: 'processInstances',
    table: 'processInstances',
    keyColumn: 'key',
    joins: 'CROSS JOIN processes p ON p.id = r.process LEFT JOIN definitions d ON d.key = r.definition',
    columns: {
      process_instance_key: keyText('r.key'),
      process_definition_key: keyText('r.definition'),
      process_id: 'p.processId',
      process_version: 'coalesce(d.version, 0)',
      state: `iif(r.state = ${ACTIVE} AND r.key IN (SELECT instance FROM suspendedInstances),
        'SUSPENDED', ${nameAmong('r.state', LIFE_STATES)})`,
      started_at: knownTime('r.startedMs'),
      ended_at: time('r.endedMs'),
      business_id: 'r.businessId',
      tags: list('r.tags'),
      started_by: '(SELECT username FROM instanceStarters WHERE instance = r.key)',
      root_process_instance_key: keyText('coalesce(r.root, r.key)'),
      parent_process_instance_key: keyText('r.parent'),
      parent_element_instance_key: keyText('r.parentElement'),
      has_incident: 'r.incidents > 0',
      had_incident: 'r.hadIncident',
      taken_sequence_flows: TAKEN_FLOWS,
      is_outcome_unknown: 'r.isOutcomeUnknown',
      tenant_id: 'p.tenantId',
    },
  }),
};
