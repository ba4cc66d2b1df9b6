/** `grevy tasks`: lists, claims and completes user tasks. */
import type { UserTask } from '@grevy/api';
import { tasksWaitingFor } from '@grevy/api/identity';
import type { RestClient } from '../../rest/rest-client.js';
import { formatDate } from '../../terminal/format-date.js';
import { variablesArgument } from '../../terminal/json-argument.js';
import { keyArgument } from '../../terminal/key-argument.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';
import type { Column } from '../../terminal/table.js';
import { printListing, type ListingOptions } from '../listing.js';
import { formatName, formatText } from '../../terminal/format-text.js';

interface TasksOptions extends ListingOptions {
  readonly assignee?: string;
  /** Selects the tasks that wait for the user with this name. */
  readonly user?: string;
  readonly unassigned?: boolean;
  readonly group?: string;
  readonly process?: string;
  readonly businessId?: string;
}

interface CompleteTaskOptions extends OutputOptions {
  readonly variables?: string;
  readonly action?: string;
}

const OPEN_STATES = ['CREATING', 'CREATED', 'ASSIGNING', 'UPDATING', 'COMPLETING', 'CANCELING'];

const COLUMNS: readonly Column<UserTask>[] = [
  { title: 'KEY', cell: (row) => row.userTaskKey },
  { title: 'TASK', cell: (row) => formatName(row.name ?? row.elementId), canBeCut: true },
  { title: 'PROCESS', cell: (row) => row.processDefinitionId, canBeCut: true },
  { title: 'STATE', cell: (row) => row.state.toLowerCase() },
  { title: 'ASSIGNEE', cell: (row) => row.assignee ?? '', canBeCut: true },
  {
    title: 'CANDIDATES',
    cell: (row) => [...row.candidateUsers, ...row.candidateGroups].join(', '),
    canBeCut: true,
  },
  { title: 'PRIORITY', cell: (row) => String(row.priority) },
  { title: 'DUE', cell: (row) => formatDate(row.dueDate) },
];

export function tasks(rest: RestClient, options: TasksOptions): Promise<void> {
  const { assignee, user, unassigned, group, process, businessId } = options;
  return printListing(
    rest,
    {
      path: '/user-tasks/search',
      filter: {
        state: { $in: OPEN_STATES },
        ...(assignee !== undefined && { assignee }),
        ...(user !== undefined && tasksWaitingFor(user)),
        ...(unassigned === true && { assignee: { $exists: false } }),
        ...(group !== undefined && { candidateGroup: group }),
        ...(process !== undefined && { processDefinitionId: process }),
        ...(businessId !== undefined && { businessId }),
      },
      sort: [
        { field: 'priority', order: 'DESC' },
        { field: 'dueDate', order: 'ASC' },
      ],
      plural: 'user tasks',
      columns: COLUMNS,
    },
    options,
  );
}

export async function claimTask(
  key: string,
  assignee: string,
  rest: RestClient,
  options: OutputOptions,
): Promise<void> {
  const userTaskKey = keyArgument(key);
  await rest.send('POST', `/user-tasks/${userTaskKey}/assignment`, { assignee, allowOverride: false });
  printResult(options, `${formatText(assignee)} has claimed user task ${userTaskKey}`, {
    userTaskKey,
    assignee,
  });
}

export async function completeTask(
  key: string,
  rest: RestClient,
  options: CompleteTaskOptions,
): Promise<void> {
  const userTaskKey = keyArgument(key);
  const variables = await variablesArgument(options.variables, rest);
  // The body is built as text, so that numbers keep all their digits.
  const body = `{"variables":${variables},"action":${JSON.stringify(options.action ?? 'complete')}}`;
  await rest.sendText('POST', `/user-tasks/${userTaskKey}/completion`, body);
  printResult(options, `Completed user task ${userTaskKey}`, { userTaskKey });
}
