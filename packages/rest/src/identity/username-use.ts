/**
 * Checks whether existing user tasks or started instances already refer to the username of a new user, who would gain access to
 * them (ADR 205). The result goes to the engine, which decides whether the username belonged to someone else before.
 */
import type { Filter } from '@grevy/api';
import { FULL_ACCESS, type UsernameUse } from '@grevy/protocol';
import type { ReadModel } from '@grevy/read-model';
import type { Call } from '../call.js';

export async function useOfUsername(username: string, call: Call): Promise<UsernameUse> {
  const { readModel, gateway } = call.services;
  if (readModel === undefined) return 'NONE';
  const { users } = await gateway.identity.refresh();
  if (users.some((user) => user.username === username)) return 'NONE';
  try {
    await call.catchUp();
    const query = { startedBy: username, processInstanceKeys: undefined, after: undefined, limit: 1 };
    if ((await readModel.ask('requests', query, FULL_ACCESS)).length > 0) return 'REQUESTS';
    return (await hasTasks(username, readModel)) ? 'TASKS' : 'NONE';
  } catch {
    // If the check fails because a partition is down, assume that the username has tasks. At worst, this blocks reusing the name
    // of a deleted user.
    return 'TASKS';
  }
}

async function hasTasks(username: string, readModel: ReadModel): Promise<boolean> {
  for (const field of ['assignee', 'candidateUser']) {
    const filter: Filter = { kind: 'field', field, comparison: { operator: '$eq', value: username } };
    const page = { kind: 'offset', from: 0, limit: 1 } as const;
    const { items } = await readModel.search('user-tasks', { filter, sort: [], page }, FULL_ACCESS);
    if (items.length > 0) return true;
  }
  return false;
}
