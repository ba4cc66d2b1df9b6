/** Components that show a user task's details in the inbox and on the task's page: its name, its urgency and its assignee. */
import type { InboxItem, UserTask } from '@grevy/api';
import { useNames, UserName } from '../people/names.js';
import { texts } from '../texts/texts.js';
import { formatDate, formatDay, isAhead } from './dates.js';
import { DEFAULT_PRIORITY, URGENT_FROM } from './list-address.js';

/** The most candidate groups, and the most candidate users, that are listed. More would push the form out of view. */
const MAX_CANDIDATES = 8;

export const nameOf = ({ name, elementId }: UserTask) => name || elementId;

export const processNameOf = (task: Pick<UserTask, 'processName' | 'processDefinitionId'>) =>
  task.processName || task.processDefinitionId;

/** Returns the two lines that identify a task. The main line is the case name, or the task's name if there is no case name. */
export function linesOf({ task, caseName }: InboxItem): readonly [main: string, below: string] {
  const process = processNameOf(task);
  return caseName === null ? [nameOf(task), process] : [caseName, `${nameOf(task)} · ${process}`];
}

export const hasEnded = ({ state }: UserTask) =>
  ['COMPLETED', 'CANCELING', 'CANCELED', 'FAILED'].includes(state);

interface FactsProps {
  readonly task: UserTask;
  readonly username: string;
}

/** Shows a task's facts in an inbox row. It omits default values, such as normal priority or having no assignee. */
export function RowFacts({ task, isSuspended, username }: FactsProps & Pick<InboxItem, 'isSuspended'>) {
  const { assignee, dueDate, creationDate } = task;
  return (
    <span class="task-facts">
      {isSuspended && <b>{texts.task.suspended}</b>}
      <Urgency task={task} />
      {dueDate === null && !hasEnded(task) && <Day date={creationDate} format={texts.task.created} />}
      {assignee !== null && (
        <span class="cut who">
          {assignee === username ? texts.task.you : <UserName username={assignee} />}
        </span>
      )}
    </span>
  );
}

export function TaskFacts({ task, username }: FactsProps) {
  const { assignee, priority, creationDate, candidateGroups, candidateUsers } = task;
  const names = useNames();
  const candidates = [
    ...candidateGroups.slice(0, MAX_CANDIDATES).map(names.group),
    ...candidateUsers.slice(0, MAX_CANDIDATES).map(names.user),
  ];
  const more = candidateGroups.length + candidateUsers.length - candidates.length;
  const assigned = (id: string) =>
    id === username ? texts.task.yours : texts.history.assigned(names.user(id));
  return (
    <span class="task-facts">
      <Urgency task={task} />
      {priority !== DEFAULT_PRIORITY && <span>{texts.task.priority(priority)}</span>}
      <Day date={creationDate} format={texts.task.created} />
      <span class="cut">{assignee === null ? texts.task.nobody : assigned(assignee)}</span>
      {candidates.length > 0 && (
        <span class="candidates">
          {texts.task.candidates(candidates.join(', '))} {more > 0 && texts.task.andMore(more)}
        </span>
      )}
    </span>
  );
}

function Urgency({ task }: { task: UserTask }) {
  const { state, dueDate, followUpDate, completionDate, priority } = task;
  if (state === 'COMPLETED' && completionDate !== null)
    return <Day date={completionDate} format={texts.task.completedAt} />;
  if (hasEnded(task)) return null;
  const isOverdue = dueDate !== null && Date.parse(dueDate) <= Date.now();
  return (
    <>
      {priority >= URGENT_FROM && <b class="urgent">{texts.task.urgent}</b>}
      {dueDate !== null && (
        <Day date={dueDate} format={isOverdue ? texts.task.overdue : texts.task.due} isLate={isOverdue} />
      )}
      {isAhead(followUpDate) && <Day date={followUpDate} format={texts.task.snoozed} />}
    </>
  );
}

function Day({
  date,
  format,
  isLate = false,
}: {
  date: string;
  format: (when: string) => string;
  isLate?: boolean;
}) {
  return (
    <time class={isLate ? 'red' : ''} dateTime={date} title={formatDate(date)}>
      {format(formatDay(date))}
    </time>
  );
}
