/** Shows the history of a task, with the notes that people have left. */
import type { AuditLog, SearchPage, UserTask, Variable } from '@grevy/api';
import { useContext, useState } from 'preact/hooks';
import { isData } from '../forms/schema.js';
import { WriteButton } from '../parts/write-button.js';
import { type Names, useNames } from '../people/names.js';
import { post } from '../server/request.js';
import { ofInstance, useQuery } from '../server/use-query.js';
import { NEEDS } from '../sign-in/needs.js';
import { CurrentUser } from '../sign-in/permissions.js';
import { texts } from '../texts/texts.js';
import { addNote, newNoteName, NOTE_PREFIX } from './commands.js';
import { formatDate } from './dates.js';
import { Field } from '../parts/field.js';
import { Problem } from './messages.js';
import { mayAddNote } from './permissions.js';
import { formatProblem } from './problems.js';
import { hasEnded } from './task-facts.js';

const MAX_ENTRIES = 1_000;

interface Entry {
  readonly date: string;
  readonly author: string | null;
  readonly format: (names: Names) => string;
  readonly isNote?: true;
}

export function TaskHistory({ task, username }: { task: UserTask; username: string }) {
  const concerns = ofInstance(task.processInstanceKey, task.processDefinitionKey);
  const { value: entries = [] } = useQuery(task.state, (signal) => entriesOf(task, signal), concerns);
  const user = useContext(CurrentUser);
  const names = useNames();
  const notes = entries.filter(({ isNote }) => isNote).length;
  return (
    <details class="fold">
      <summary>
        {texts.history.title} {notes > 0 && <span class="count num">{notes}</span>}
      </summary>
      <ol class="task-history">
        {entries.map(({ date, author, format, isNote }, index) => (
          <li key={index}>
            <span class="soft">
              <time dateTime={date}>{formatDate(date)}</time>
              {author !== null && ` · ${names.user(author)}`}
            </span>
            <p class={isNote ? 'task-note' : ''}>{format(names)}</p>
          </li>
        ))}
      </ol>
      {!hasEnded(task) && mayAddNote(user, task) && <NewNote task={task} username={username} />}
    </details>
  );
}

function NewNote({ task, username }: { task: UserTask; username: string }) {
  const [text, setText] = useState('');
  const [name, setName] = useState(newNoteName);
  const [isSending, setSending] = useState(false);
  const [problem, setProblem] = useState<string>();
  const add = async () => {
    setSending(true);
    setProblem(undefined);
    try {
      await addNote(task, username, text.trim(), name);
      setName(newNoteName());
      // What the user has typed since stays, as the beginning of the next note.
      setText((typed) => (typed.startsWith(text) ? typed.slice(text.length) : typed));
    } catch (error) {
      setProblem(formatProblem(error));
    } finally {
      setSending(false);
    }
  };
  return (
    <div class="new-note">
      <Field label={texts.actions.note} kind="lines" value={text} onChange={setText} />
      {problem !== undefined && <Problem text={problem} />}
      <WriteButton
        needs={NEEDS.updateInstance(task.processDefinitionId)}
        disabled={isSending || text.trim() === ''}
        onClick={() => void add()}
      >
        {texts.actions.addNote}
      </WriteButton>
    </div>
  );
}

async function entriesOf(task: UserTask, signal: AbortSignal): Promise<readonly Entry[]> {
  const page = { limit: MAX_ENTRIES };
  const filter = { name: { $like: `${NOTE_PREFIX}*` } };
  const [log, notes] = await Promise.all([
    post<SearchPage<AuditLog>>(`/user-tasks/${task.userTaskKey}/audit-logs/search`, { page }, signal),
    post<SearchPage<Variable>>(
      `/user-tasks/${task.userTaskKey}/variables/search?truncateValues=false`,
      { filter, page },
      signal,
    ),
  ]);
  const ownNotes = notes.items.filter(({ scopeKey }) => scopeKey === task.elementInstanceKey);
  const operations = log.items.filter(({ result }) => result === 'SUCCESS');
  const completer = operations.find(({ operationType }) => operationType === 'COMPLETE')?.actorId ?? null;
  const ending = task.state === 'COMPLETED' ? texts.history.completed : texts.history.canceled;
  return [
    { date: task.creationDate, author: null, format: () => texts.history.created },
    ...[...operations.flatMap(changeOf), ...ownNotes.flatMap(noteOf)].sort(
      (one, other) => Date.parse(one.date) - Date.parse(other.date),
    ),
    ...(task.completionDate === null
      ? []
      : [{ date: task.completionDate, author: completer, format: () => ending }]),
  ];
}

function changeOf({
  operationType,
  timestamp,
  actorId,
  relatedEntityKey,
  relatedEntityType,
}: AuditLog): readonly Entry[] {
  const { history } = texts;
  const id = relatedEntityKey ?? '';
  const byOperation: Partial<Record<AuditLog['operationType'], Entry['format']>> = {
    ASSIGN: (names) =>
      relatedEntityType === 'GROUP'
        ? history.assignedToGroup(names.group(id))
        : history.assigned(names.user(id)),
    UNASSIGN: () => history.unassigned,
    UPDATE: () => history.updated,
  };
  const format = byOperation[operationType];
  return format === undefined ? [] : [{ date: timestamp, author: actorId, format }];
}

/**
 * Converts a note variable to a history entry. It skips values that are not notes, because anybody may set such a variable and
 * its value may be masked.
 */
function noteOf({ value }: Variable): readonly Entry[] {
  const note: unknown = JSON.parse(value);
  if (!isData(note) || Number.isNaN(Date.parse(String(note['date'])))) return [];
  return [
    {
      date: String(note['date']),
      author: String(note['author']),
      format: () => String(note['text']),
      isNote: true,
    },
  ];
}
