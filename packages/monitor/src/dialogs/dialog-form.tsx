/** A deployed form in a dialog of the monitor. */
import type { RefObject } from 'preact';
import { FormView } from '../forms/form-view.js';
import type { FormContent, FormViewer } from '../forms/form-viewer.js';

interface DialogFormProps {
  readonly content: FormContent;
  readonly viewer: RefObject<FormViewer | null>;
  readonly onOpenChange: (isOpen: boolean) => void;
  /** Called when the user switches from the form to raw JSON, to send values that the form does not allow. */
  readonly onLeave: () => void;
}

export function DialogForm({ content, viewer, onOpenChange, onLeave }: DialogFormProps) {
  const submit = () => document.querySelector<HTMLElement>('.sheet footer .primary')?.click();
  return (
    <>
      <FormView content={content} viewer={viewer} onOpenChange={onOpenChange} onSubmit={submit} />
      <LeaveForm onLeave={onLeave} />
    </>
  );
}

export function LeaveForm({ onLeave }: Pick<DialogFormProps, 'onLeave'>) {
  return (
    <button type="button" class="link" onClick={onLeave}>
      Enter variables as JSON
    </button>
  );
}
