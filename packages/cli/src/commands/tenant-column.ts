/** Defines the tenant column of tables. A table omits it if all rows belong to the default tenant. */
import type { Column } from '../terminal/table.js';

export const TENANT_COLUMN: Column<{ readonly tenantId: string }> = {
  title: 'TENANT',
  cell: ({ tenantId }) => (tenantId === '<default>' ? '' : tenantId),
  canBeCut: true,
};
