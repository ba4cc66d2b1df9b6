/**
 * Checks whether existing data already refers to the ID of a new user or tenant, which would gain access to it (ADR 205). The
 * result goes to the engine, which decides whether the ID belonged to someone else before.
 */
import type { ResourceKind } from '@grevy/api';
import { isApiProtected } from '@grevy/gateway';
import { type FormerUse, FULL_ACCESS, listedTenants, type UsernameUse } from '@grevy/protocol';
import type { ReadModel } from '@grevy/read-model';
import type { Call } from '../call.js';
import { is } from '../conditions.js';

/** What a tenant can leave behind, apart from messages. All else, such as jobs and variables, belongs to one of these. */
const DATA_OF_TENANTS = [
  'process-definitions',
  'decision-definitions',
  'resources',
  'cluster-variables',
  'process-instances',
  'decision-instances',
] as const;

export async function useOfUsername(username: string, call: Call): Promise<UsernameUse> {
  const { readModel, gateway } = call.services;
  if (readModel === undefined) return 'NONE';
  const { users } = await gateway.identity.refresh();
  if (users.some((user) => user.username === username)) return 'NONE';
  try {
    await call.catchUp();
    const query = { startedBy: username, processInstanceKeys: undefined, after: undefined, limit: 1 };
    if ((await readModel.ask('requests', query, FULL_ACCESS)).length > 0) return 'REQUESTS';
    return (await hasAny(['user-tasks'], ['assignee', 'candidateUser'], username, readModel))
      ? 'TASKS'
      : 'NONE';
  } catch {
    // If the check fails because a partition is down, assume that the username has tasks. At worst, this blocks reusing the name
    // of a deleted user.
    return 'TASKS';
  }
}

export async function useOfTenantId(tenantId: string, call: Call): Promise<FormerUse> {
  const { readModel, gateway, runtime } = call.services;
  if (readModel === undefined) return 'POSSIBLE';
  try {
    await call.catchUp();
    const hasData =
      (await hasAny(DATA_OF_TENANTS, ['tenantId'], tenantId, readModel)) ||
      (await hasMessages(tenantId, runtime.now(), readModel));
    if (!hasData) return 'NONE';
  } catch {
    return 'POSSIBLE';
  }
  // Anonymous callers and the tokens of the mode `identity` can use a tenant ID that has never been created here.
  const { authentication } = gateway.settings;
  return isApiProtected(authentication) && authentication.mode !== 'identity' ? 'CERTAIN' : 'POSSIBLE';
}

/** A buffered message needs no process, and would bring its variables to the first instance that waits for it. */
async function hasMessages(tenantId: string, nowMs: number, readModel: ReadModel): Promise<boolean> {
  const access = { ...FULL_ACCESS, tenants: listedTenants([tenantId]) };
  return (await readModel.ask('message-overview', { limit: 1, nowMs }, access)).messages.length > 0;
}

/** Whether an entity of one of these kinds has the value in one of the fields. */
async function hasAny(
  kinds: readonly ResourceKind[],
  fields: readonly string[],
  value: string,
  readModel: ReadModel,
): Promise<boolean> {
  for (const kind of kinds) {
    for (const field of fields) {
      const filter = is(field, value);
      const page = { kind: 'offset', from: 0, limit: 1 } as const;
      const { items } = await readModel.search(kind, { filter, sort: [], page }, FULL_ACCESS);
      if (items.length > 0) return true;
    }
  }
  return false;
}
