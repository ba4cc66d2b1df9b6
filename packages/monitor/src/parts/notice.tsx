/**
 * The bars at the bottom of the page: a notice about what has happened, and the five-second countdown in which an action can be
 * undone before it is sent.
 */
import { useEffect, useState } from 'preact/hooks';
import { type Notice, type PendingAction, sendPending, tell, undoPending } from './stage.js';

const HOLD_S = 5;
const SHOWN_MS = 6_000;
const SECOND_MS = 1_000;

export function NoticeBar({ notice }: { notice: Notice }) {
  useEffect(() => {
    const timer = setTimeout(() => tell(undefined), SHOWN_MS);
    return () => clearTimeout(timer);
  }, [notice]);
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
