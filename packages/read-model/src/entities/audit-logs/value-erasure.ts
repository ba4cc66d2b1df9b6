/**
 * Erases an instance's data from its audit entries, which are kept after the instance is removed. The reason of a failure may
 * quote a variable, and the entry about assigning a business id contains that id.
 */
import { AUDITED_KINDS } from '@grevy/protocol';

export const DENIED_BY_LISTENER = 'Denied by a task listener';

/** LIKE patterns for the failure reasons that are kept, because they contain only permissions, ids and counts. */
const KEPT_REASONS = [
  'Insufficient permissions to perform operation %',
  "Command ''%'' rejected with code ''FORBIDDEN'': Insufficient permissions %",
  'Further % that are not recorded individually: %',
];
const NAMES_BUSINESS_ID = "description LIKE 'Business ID ''%'' assigned'";

/**
 * Returns the SQL statement that erases variable values and business ids from the descriptions of audit entries. It runs in both
 * SQLite and PostgreSQL.
 * @param isOfInstance the SQL condition that selects the entries of the instance
 * @param isFailure the SQL condition that an entry records a failure
 */
export function valueErasure(table: string, isOfInstance: string, isFailure: string): string {
  const isKept = KEPT_REASONS.map((pattern) => `description LIKE '${pattern}'`).join(' OR ');
  const labels = [...AUDITED_KINDS, DENIED_BY_LISTENER].map(
    (label) => `WHEN description || ':' LIKE '${label}:%' THEN '${label}'`,
  );
  return `UPDATE ${table} SET description = CASE WHEN ${NAMES_BUSINESS_ID} THEN 'Business ID assigned' ${labels.join(' ')} END
    WHERE ${isOfInstance} AND (${NAMES_BUSINESS_ID} OR ${isFailure} AND NOT (${isKept}))`;
}

/**
 * Removes the business id from the rejection reason of a failed instance creation. The audit entry with this reason belongs to no
 * instance, so erasing an instance would never remove the id from it. The reason still identifies the existing instance that has
 * the id.
 */
export function withoutBusinessId(reason: string): string {
  return reason.replace(
    / with business id '.*', but an (?=active |instance )/s,
    ' with a business id, but an ',
  );
}
