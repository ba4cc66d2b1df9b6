/** Parses the search term `tenant:` for instances and incidents. */
import type { TermDefinition } from './terms.js';

export const TENANT_TERM: TermDefinition = {
  value: 'ID',
  meaning: 'id of one tenant',
  isCommonWord: true,
  isCommonVariable: true,
  filter: (tenantId) => ({ tenantId }),
};
