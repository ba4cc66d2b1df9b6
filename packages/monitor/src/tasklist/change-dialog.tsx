/** The dialog that changes one or many tasks, and can add a note to their history. */
import type { UserTask } from '@grevy/api';
import type { ComponentChildren } from 'preact';
import { useContext, useState } from 'preact/hooks';
import { ActionDialog } from '../dialogs/action-dialog.js';
import { Field } from '../parts/field.js';
import { CurrentUser } from '../sign-in/permissions.js';
import { texts } from '../texts/texts.js';
import { addNote, newNoteName, changeEach } from './commands.js';
import { mayAddNote } from './permissions.js';
import { nameOf } from './task-facts.js';

export interface ActionProps {
  readonly tasks: readonly UserTask[];
  readonly username: string;
}

export type Change = (task: UserTask) => Promise<unknown>;

interface ChangeDialogProps extends ActionProps {
  readonly title: string;
  readonly action?: string;
  readonly isReady?: boolean;
  readonly change: Change;
  readonly formatSuccess?: (count: number) => string;
  readonly onDone?: (() => void) | undefined;
  readonly children?: ComponentChildren;
}

export function ChangeDialog({
  tasks,
  username,
  title,
  action = title,
  isReady = true,
  change,
  formatSuccess,
  onDone,
  children,
}: ChangeDialogProps) {
  const [note, setNote] = useState('');
  const [noteName] = useState(newNoteName);
  const user = useContext(CurrentUser);
  const [first] = tasks;
  const send = async () => {
    // The browser reports an incomplete date as an empty value, which would remove the task's date, so it is rejected here.
    if (document.querySelector('.field input[type=datetime-local]:invalid') !== null)
      throw new Error(texts.actions.incompleteDate);
    const changeWithNote: Change = async (task) => {
      await change(task);
      if (note.trim() !== '') await addNote(task, username, note.trim(), noteName);
    };
    const notice = await changeEach(tasks, changeWithNote, formatSuccess);
    onDone?.();
    return notice;
  };
  return (
    <ActionDialog
      title={title}
      subtitle={tasks.length === 1 && first !== undefined ? nameOf(first) : texts.actions.tasks(tasks.length)}
      action={action}
      isReady={isReady}
      send={send}
    >
      {children}
      {tasks.every((task) => mayAddNote(user, task)) && (
        <Field label={texts.actions.optionalNote} kind="lines" value={note} onChange={setNote} />
      )}
    </ActionDialog>
  );
}
