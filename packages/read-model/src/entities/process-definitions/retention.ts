/** A process definition stays until it is deleted with its history, and nothing refers to it or to its elements. */
import { deletableResource, DEPLOYED, isInNoneOf, type TableRules } from '../../retention/table-rule.js';
import type { ProcessDefinitionTables } from './row.js';

/**
 * The condition that no history refers to a definition or its elements. A migrated instance still refers to the elements of its
 * former definitions.
 */
const HAS_NO_HISTORY = `
  ${isInNoneOf('definitions.key', 'processInstances.definition', 'drainingDefinitions.definition', 'auditLog.definition')}
  AND ${isInNoneOf('definitions.key', 'incidentCounts.definition', 'causes.definition')}
  AND NOT EXISTS (SELECT 1 FROM elements e WHERE e.definition = definitions.key AND NOT (
    ${isInNoneOf('e.id', 'elementInstances.element', 'jobs.element', 'incidents.element', 'userTasks.element')}))`;

const TABLES_WITH_DEFINITION = [
  'auditedInstances',
  'removedCallers',
  'timers',
  'signalSubscriptions',
  'conditionalSubscriptions',
  'messageSubscriptions',
  'correlations',
  'decisionInstances',
];

export const PROCESS_DEFINITION_RETENTION: TableRules<ProcessDefinitionTables> = {
  processes: {
    partition: null,
    unused: {
      id: 'id',
      condition: isInNoneOf(
        'processes.id',
        'definitions.process',
        'processInstances.process',
        'auditedInstances.process',
        'finishedCounts.process',
      ),
    },
  },
  definitions: deletableResource('definitions', {
    condition: HAS_NO_HISTORY,
    references: [
      ...TABLES_WITH_DEFINITION.map((table) => [table, 'definition'] as const),
      ['takenFlows', '(SELECT definition FROM elements WHERE id = element)'],
    ],
  }),
  elements: { ...DEPLOYED, resourceKey: 'definition' },
  inboundElements: { ...DEPLOYED, resourceKey: 'definition' },
  drainingDefinitions: { partition: null, resourceKey: 'definition', kept: 'A record removes each row.' },
};
