/** Validates a request to grant or revoke a ready role, from both the API and the settings (spec 32 §5). */
import { isReadyRoleId, READY_ROLE_IDS, SCOPE_LISTS, takesScope } from '@grevy/identity';
import { ANY_RESOURCE, MAX_IDENTITY_ID_LENGTH } from '@grevy/protocol';
import { MAX_READY_ROLE_SCOPES } from '../limits.js';
import type { RequestedReadyRole } from './identity-settings.js';
import { violationsOfRequiredText } from './identity-values.js';

export function* violationsOfReadyRole(request: RequestedReadyRole): Generator<string, void, void> {
  const { role, ownerId, processes } = request;
  yield* violationsOfRequiredText('ownerId', ownerId, MAX_IDENTITY_ID_LENGTH);
  if (!isReadyRoleId(role))
    return yield `There is no ready role '${role}'. The ready roles are ${READY_ROLE_IDS.join(', ')}`;
  for (const [kind, list] of SCOPE_LISTS) {
    const ids = request[list];
    if (ids === undefined) continue;
    if (!takesScope(role, kind)) yield `The ready role '${role}' cannot be limited to chosen ${list}`;
    // An empty list is rejected, and not treated as "no restriction". Otherwise a script that computed an empty list by accident
    // would grant the role for all resources.
    else if (ids.length === 0) yield `The list of ${list} is empty. Name some, or leave the list out`;
    else if (ids.length > MAX_READY_ROLE_SCOPES)
      yield `The list of ${list} exceeds the limit of ${MAX_READY_ROLE_SCOPES} items`;
    else for (const id of ids) yield* violationsOfRequiredText(kind, id, MAX_IDENTITY_ID_LENGTH);
  }
  if (processes?.includes(ANY_RESOURCE) === true)
    yield `'${ANY_RESOURCE}' is no process ID. For all processes, name none`;
}
