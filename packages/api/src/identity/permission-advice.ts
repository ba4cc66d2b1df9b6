/**
 * Extends a permission error with advice on how to grant the missing permission. It is used when a deployment or a migration is
 * checked in advance.
 */
import { READY_ROLES } from '@grevy/identity';
import { errorReasonOf } from '@grevy/protocol/error-reason';

/**
 * Appends advice to a permission error if the role operator has the missing permission. Any other message is returned unchanged.
 */
export function withPermissionAdvice(message: string, reason = errorReasonOf(message)): string {
  const [permission = '', resourceType] = reason?.kind === 'READ_FORBIDDEN' ? reason.values : [];
  const isOfOperator = READY_ROLES.operator.rows.some(
    (row) => row.resourceType === resourceType && row.permissions.includes(permission),
  );
  if (resourceType === undefined || !isOfOperator) return message;
  return (
    `${message}. The check also reads what the process calls or links. ` +
    `To grant the permission, run "grevy authorization grant ${resourceType} '*' ${permission} --user NAME", or use --client. ` +
    `An ID in place of '*' may be enough. The role operator has this permission if it is granted for all processes.`
  );
}
