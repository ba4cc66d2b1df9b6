/** Process definitions stay. A deletion with history removes only their file, which hides them (ADR 198). */
import { DEPLOYED, DICTIONARY, type TableRules } from '../../retention/table-rule.js';
import type { ProcessDefinitionTables } from './row.js';

export const PROCESS_DEFINITION_RETENTION: TableRules<ProcessDefinitionTables> = {
  processes: DICTIONARY,
  definitions: DEPLOYED,
  elements: { ...DEPLOYED, resourceKey: 'definition' },
  inboundElements: { ...DEPLOYED, resourceKey: 'definition' },
  drainingDefinitions: { partition: null, resourceKey: 'definition', kept: 'A record removes each row.' },
};
