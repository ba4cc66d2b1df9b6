/** The messages above a form, which report the state of its task or draft, or why its submission was rejected. */
import type { UserTask } from '@grevy/api';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { texts } from '../texts/texts.js';
import { type DraftState, hasDraft } from './drafts.js';

export function Message({
  isWarning = false,
  children,
}: {
  isWarning?: boolean;
  children: ComponentChildren;
}) {
  return (
    <div class={`remark${isWarning ? ' warning' : ''}`} role="status">
      {children}
    </div>
  );
}

/**
 * Shows an error message and scrolls it into view, because the submit button may be far below. It does not scroll for invalid
 * fields, which get the focus instead.
 */
export function Problem({ text }: { text: string }) {
  const box = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (text !== texts.form.invalid) box.current?.scrollIntoView({ block: 'nearest' });
  }, [text]);
  return (
    <p ref={box} class="remark problem" role="alert">
      {text}
    </p>
  );
}

/** Tells a user who is about to part with tasks that the next assignee does not get their drafts. */
export function DraftsLeft({ tasks, username }: { tasks: readonly UserTask[]; username: string }) {
  return tasks.some((task) => hasDraft(username, task)) ? (
    <Message isWarning>{texts.reassign.draftStays}</Message>
  ) : null;
}

export function DraftMessage({ draft }: { draft: DraftState }) {
  const { restored, status, isTakenOver, takeBack, discard } = draft;
  if (isTakenOver)
    return (
      <Message isWarning>
        <p>{texts.task.draftTakenOver}</p>
        <button type="button" onClick={takeBack}>
          {texts.task.continueHere}
        </button>
      </Message>
    );
  if (status === 'unsaved') return <Message isWarning>{texts.task.draftNotSaved}</Message>;
  if (restored === undefined) return null;
  const { fileNames } = restored;
  return (
    <Message isWarning={fileNames.length > 0}>
      <p>
        {texts.task.draftRestored} {fileNames.length > 0 && texts.task.chooseFilesAgain(fileNames.join(', '))}
      </p>
      <button type="button" onClick={discard}>
        {texts.task.discardDraft}
      </button>
    </Message>
  );
}
