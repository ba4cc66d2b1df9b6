/**
 * Marks an OpenID Connect user as having left the organization, and lists their open tasks, which somebody else has to take over.
 */
import type { Person, SearchPage, UserTask } from '@grevy/api';
import { departurePathOf, tasksWaitingFor } from '@grevy/api/identity';
import { ActionDialog } from '../dialogs/action-dialog.js';
import { numberText } from '../format/numbers.js';
import { timeText } from '../format/times.js';
import { openDialog } from '../parts/stage.js';
import { WriteButton } from '../parts/write-button.js';
import { post } from '../server/request.js';
import { TASKLIST } from '../tasklist/address.js';
import { change, useIdentityData } from './identity-data.js';
import { type Column, Loaded, Section, Table } from './parts.js';

const LEAVING = {
  action: 'Mark as left',
  method: 'PUT',
  text: 'They get no more mail, and nobody can hand them a task. Their name stays on past work. Disable their account at the provider too: this mark takes no permission away, and a new sign-in removes it.',
  outcome: 'has left',
} as const;

const RETURNING = {
  action: 'Mark as returned',
  method: 'DELETE',
  text: 'They get the mail and the tasks of their former groups again.',
  outcome: 'has returned',
} as const;

export function DepartureButton({ person: { username, name, departureDate } }: { person: Person }) {
  const { action, method, text, outcome } = departureDate === null ? LEAVING : RETURNING;
  const title = `${name ?? username} ${outcome}`;
  const send = async () => {
    await change(method, departurePathOf(username));
    return { text: `${title}.` };
  };
  const dialog = (
    <ActionDialog title={title} action={action} send={send}>
      <p>{text}</p>
    </ActionDialog>
  );
  return (
    <WriteButton needs={[['USER', 'UPDATE', username]]} onClick={() => openDialog(dialog)}>
      {action}…
    </WriteButton>
  );
}

const COLUMNS: readonly Column<UserTask>[] = [
  {
    title: 'Task',
    cell: ({ userTaskKey, name, elementId, assignee }) => (
      <a
        class="link"
        href={`${TASKLIST}/${userTaskKey}?${new URLSearchParams({ view: 'all', assignee: assignee ?? '' }).toString()}`}
      >
        <bdi>{name ?? elementId}</bdi>
      </a>
    ),
  },
  { title: 'Process', cell: ({ processName, processDefinitionId }) => processName ?? processDefinitionId },
  { title: 'As', cell: ({ assignee }) => (assignee === null ? 'Candidate' : 'Assignee') },
  { title: 'Created', cell: ({ creationDate }) => timeText(creationDate) },
];

export function OpenTasks({ username }: { username: string }) {
  const tasks = useIdentityData(username, (signal) =>
    post<SearchPage<UserTask>>('/user-tasks/search', { filter: tasksWaitingFor(username) }, signal),
  );
  return (
    <Section title="Open tasks">
      <Loaded query={tasks}>
        {({ items, page: { totalItems } }) => (
          <>
            <Table
              rows={items}
              columns={COLUMNS}
              textOf={({ userTaskKey }) => userTaskKey}
              hasFilter={false}
              whenEmpty="None in the processes and tenants that you may see."
            />
            {totalItems > items.length && (
              <p class="nothing">{numberText(totalItems - items.length)} more.</p>
            )}
          </>
        )}
      </Loaded>
    </Section>
  );
}
