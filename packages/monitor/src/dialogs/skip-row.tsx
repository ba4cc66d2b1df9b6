/** Skips a failed, running or future row of a multi-instance loop. */
import { useState } from 'preact/hooks';
import { commandLine } from '../format/commands.js';
import { Field } from '../parts/field.js';
import { RequestDialog } from './request-dialog.js';

interface SkipRowProps {
  /** The key of the loop, or of an element instance in the row to skip. */
  readonly elementInstanceKey: string;
  /** The name of the loop, or of the row to skip. */
  readonly subject: string;
  /** Whether the key is that of the loop, so that the user has to name the row. */
  readonly isLoop: boolean;
}

export function SkipRow({ elementInstanceKey, subject, isLoop }: SkipRowProps) {
  const [typed, setTyped] = useState('');
  const row = typed.trim();
  const named = /^\d{1,9}$/.test(row) ? { item: Number(row) } : { path: row };
  return (
    <RequestDialog
      title={isLoop ? 'Skip a row' : 'Skip this row'}
      subtitle={subject}
      effect="The row's remaining steps do not run, and its output stays null. Nothing that a worker has done or is doing is undone."
      action="Skip row"
      isReady={!isLoop || row !== ''}
      path={`/grevy/element-instances/${elementInstanceKey}/row-skip`}
      body={isLoop ? named : {}}
      done="Row skipped."
      command={commandLine('skip', elementInstanceKey, ...(isLoop ? [row || 'ROW'] : []))}
    >
      {isLoop && (
        <Field label="Row number or path, such as 3 or payments[3]" value={typed} onChange={setTyped} />
      )}
    </RequestDialog>
  );
}
