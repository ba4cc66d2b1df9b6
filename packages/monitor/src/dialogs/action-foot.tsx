/** The foot of every dialog that does something: its effect in a sentence, what the server refused, and the two buttons. */
import { useState } from 'preact/hooks';
import { State } from '../parts/icon.js';
import { closeDialog, type Notice, tell } from '../parts/stage.js';
import { formatRejection } from '../format/rejections.js';
import { useDeniedText } from '../sign-in/denial.js';
import type { Needs } from '../sign-in/permissions.js';
import { texts } from '../texts/texts.js';

const SLOW_MS = 5_000;

interface ActionFootProps {
  readonly effect?: string;
  /** Stands in place of the effect while an action that takes its time goes on. */
  readonly progress?: string | undefined;
  /** The verb, with its number. */
  readonly action: string;
  readonly close?: string;
  readonly isDangerous?: boolean;
  readonly isReady?: boolean;
  /** For a dialog that a link can open, or whose fields decide which permissions are needed. */
  readonly needs?: Needs;
  /** Answers what is told when it is done; undefined leaves the dialog open. */
  readonly send: () => Promise<Notice | undefined>;
}

type Sending = 'no' | 'sending' | 'slow';

export function ActionFoot(props: ActionFootProps) {
  const { effect, progress, action, close, isDangerous, isReady = true, needs = [], send } = props;
  const denied = useDeniedText(needs);
  const [sending, setSending] = useState<Sending>('no');
  const [rejection, setRejection] = useState<string>();
  const problem = denied ?? rejection;
  const start = async () => {
    if (sending !== 'no') return;
    setRejection(undefined);
    setSending('sending');
    const slow = setTimeout(() => setSending('slow'), SLOW_MS);
    try {
      const notice = await send();
      if (notice !== undefined) {
        closeDialog();
        tell(notice);
      }
    } catch (error) {
      setRejection(formatRejection(error));
    } finally {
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
