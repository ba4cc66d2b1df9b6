/** Computes the name of a task's case for other parts of the server, so that they use the same name as the task list. */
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
