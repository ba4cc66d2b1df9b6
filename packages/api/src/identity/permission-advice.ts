/** Says how somebody who checks a release or a migration gets a permission that the server has asked for. */
import { READY_ROLES } from '@grevy/identity';

/** The message of a refusal, followed by the role that has the permission. Any other message stays as it is. */
export function withPermissionAdvice(message: string): string {
  const [, permission = '', resourceType] =
    /^Unauthorized to perform operation '(\w+)' on resource '(\w+)'(?: \(FORBIDDEN\))?$/.exec(message) ?? [];
  const isOfOperator = READY_ROLES.operator.rows.some(
    (row) => row.resourceType === resourceType && row.permissions.includes(permission),
  );
  if (resourceType === undefined || !isOfOperator) return message;
  return (
    `${message}. The role operator has this permission if it is granted for all processes: "grevy grant operator --user NAME". ` +
    `To grant only the permission, run "grevy authorization grant ${resourceType} '*' ${permission} --user NAME".`
  );
}
