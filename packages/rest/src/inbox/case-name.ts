/**
 * Computes the display name of the process instance that a user task belongs to. Other parts of the server use it to show the
 * same name as the task list.
 */
import type { UserTask } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import type { ReadModel } from '@grevy/read-model';
import { withCases } from './cases.js';

export async function caseNameOf(
  task: UserTask,
  readModel: ReadModel,
  access: Access,
): Promise<string | null> {
  const [found] = await withCases([task], (query) => readModel.ask('cases', query, access));
  return found?.caseName ?? null;
}
