/**
 * A dialog that performs an action. Its footer shows the action's effect or the server's rejection, and the close and confirm
 * buttons.
 */
import { useRef, useState } from 'preact/hooks';
import { Dialog, type DialogProps } from '../parts/dialog.js';
import { State } from '../parts/icon.js';
import { closeDialog, type Notice, tell } from '../parts/stage.js';
import { useIsMounted } from '../parts/use-is-mounted.js';
import { formatRejection } from '../format/rejections.js';
import { useDeniedText } from '../sign-in/denial.js';
import type { Needs } from '../sign-in/permissions.js';
import { texts } from '../texts/texts.js';

const SLOW_MS = 5_000;

interface ActionFootProps {
  readonly effect?: string;
  /** A progress message that is shown instead of the text `effect` while a long action runs. */
  readonly progress?: string | undefined;
  /** The label of the confirm button, such as "Cancel 3 instances". */
  readonly action: string;
  readonly close?: string;
  readonly isDangerous?: boolean;
  readonly isReady?: boolean;
  /**
   * The permissions that the action needs. Set this if a link can open the dialog, or if the permissions depend on the dialog's
   * fields.
   */
  readonly needs?: Needs;
  /** Performs the action. It resolves with the notice to show, or with undefined to leave the dialog open. */
  readonly send: () => Promise<Notice | undefined>;
}

type Sending = 'no' | 'sending' | 'slow';

export type ActionDialogProps = Omit<DialogProps, 'foot'> & ActionFootProps;

export function ActionDialog({ title, subtitle, isWide = false, children, ...action }: ActionDialogProps) {
  return (
    <Dialog title={title} subtitle={subtitle} isWide={isWide} foot={<ActionFoot {...action} />}>
      {children}
    </Dialog>
  );
}

function ActionFoot(props: ActionFootProps) {
  const { effect, progress, action, close, isDangerous, isReady = true, needs = [], send } = props;
  const denied = useDeniedText(needs);
  const [sending, setSending] = useState<Sending>('no');
  const [rejection, setRejection] = useState<string>();
  const problem = denied ?? rejection;
  const isMounted = useIsMounted();
  const confirm = useRef<HTMLButtonElement>(null);
  const start = async () => {
    if (sending !== 'no') return;
    // A field whose text would be lost or misread says in this attribute what the user has to do first.
    const unfinished = document.querySelector<HTMLElement>('.sheet [data-unfinished]');
    setRejection(unfinished?.dataset['unfinished']);
    if (unfinished !== null) return unfinished.focus();
    setSending('sending');
    const slow = setTimeout(() => setSending('slow'), SLOW_MS);
    const unlock = lockFields(confirm.current);
    // The user may close this dialog and open another one before the server responds.
    try {
      const notice = await send();
      if (notice !== undefined) {
        if (isMounted()) closeDialog();
        tell(notice);
      }
    } catch (error) {
      if (isMounted()) setRejection(formatRejection(error));
      else tell({ text: formatRejection(error) });
    } finally {
      unlock();
      clearTimeout(slow);
      setSending('no');
    }
  };
  return (
    <>
      {problem !== undefined ? (
        <p class="effect red" role="alert">
          <State name="cancelled" size={12} label={texts.refused} />
          <span>{problem}</span>
        </p>
      ) : progress !== undefined ? (
        <p class="effect">{progress}</p>
      ) : sending === 'slow' ? (
        <p class="effect">{texts.stillWaiting}</p>
      ) : (
        effect !== undefined && <p class="effect">{effect}</p>
      )}
      <button type="button" onClick={closeDialog} {...(isDangerous === true && { 'data-first': '' })}>
        {close ?? texts.close}
      </button>
      <button
        ref={confirm}
        type="button"
        class={isDangerous === true ? 'danger' : 'primary'}
        aria-busy={sending !== 'no'}
        disabled={!isReady || denied !== undefined}
        onClick={() => void start()}
      >
        {action}
      </button>
    </>
  );
}

/**
 * Locks the fields of a dialog while its action is being sent, because a later entry would be shown and never arrive. A deployed
 * form locks itself, after it has led the user to any invalid field.
 * @returns the function that unlocks the fields
 */
function lockFields(confirm: HTMLElement | null): () => void {
  const body = confirm?.closest('.sheet')?.querySelector<HTMLElement>('.sheet-body:not(:has(.form))');
  if (!body) return () => undefined;
  const focused = body.querySelector<HTMLElement>(':focus');
  if (focused !== null) confirm?.focus();
  body.inert = true;
  return () => {
    body.inert = false;
    if (document.activeElement === confirm) focused?.focus();
  };
}
