/** The name of a task's case for other parts of the server, so that they call it as the task list does. */
import type { UserTask } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import type { CasesQuery, ReadModel } from '@grevy/read-model';
import { withCases } from './cases.js';

export async function caseNameOf(
  task: UserTask,
  readModel: ReadModel,
  access: Access,
  options: Pick<CasesQuery, 'ignoresRoots'> = {},
): Promise<string | null> {
  const [found] = await withCases([task], (query) =>
    readModel.ask('cases', { ...query, ...options }, access),
  );
  return found?.caseName ?? null;
}
