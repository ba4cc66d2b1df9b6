/**
 * The bars at the bottom of the page: a notice about what has happened, and the five-second countdown in which an action can be
 * undone before it is sent.
 */
import { useEffect, useState } from 'preact/hooks';
import { type Notice, type PendingAction, sendPending, tell, undoPending } from './stage.js';

const HOLD_S = 5;
const SHOWN_MS = 6_000;
const SECOND_MS = 1_000;

/** Dismisses the notice once `outcome` has been shown for long enough. While it is undefined, the notice stays. */
export function useDismissal(outcome: unknown): void {
  useEffect(() => {
    const timer = outcome === undefined ? undefined : setTimeout(() => tell(undefined), SHOWN_MS);
    return () => clearTimeout(timer);
  }, [outcome]);
}

export function NoticeBar({ notice }: { notice: Notice }) {
  useDismissal(notice.live === undefined && notice.isPending !== true ? notice : undefined);
  return (
    <div class="notice" role="status">
      {notice.live ?? <NoticeContent {...notice} />}
    </div>
  );
}

export function NoticeContent({ text, link }: Pick<Notice, 'text' | 'link'>) {
  return (
    <>
      <span>{text}</span>
      {link !== undefined && (
        <a href={link.to} onClick={() => tell(undefined)}>
          {link.text}
        </a>
      )}
    </>
  );
}

export function PendingBar({ action }: { action: PendingAction }) {
  const [leftS, setLeftS] = useState(HOLD_S);
  useEffect(() => {
    const timer = setTimeout(() => (leftS > 1 ? setLeftS(leftS - 1) : sendPending()), SECOND_MS);
    return () => clearTimeout(timer);
  }, [leftS]);
  return (
    <div class="notice" role="status">
      <span>
        {action.text}
        <span class="num"> in {leftS} s</span>
      </span>
      <button type="button" onClick={undoPending}>
        Undo
      </button>
    </div>
  );
}
