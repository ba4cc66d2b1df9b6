/** What cannot be taken back starts after five seconds. Until then nothing has been sent. */
import { useEffect, useState } from 'preact/hooks';
import { formatRejection } from '../format/rejections.js';
import { type Notice, tell } from './stage.js';

const HOLD_S = 5;
const SHOWN_MS = 6_000;
const SECOND_MS = 1_000;

export function NoticeBar({ notice }: { notice: Notice }) {
  const { held } = notice;
  const [leftS, setLeftS] = useState(HOLD_S);
  useEffect(() => {
    if (held === undefined) {
      const timer = setTimeout(() => tell(undefined), SHOWN_MS);
      return () => clearTimeout(timer);
    }
    if (leftS > 0) {
      const timer = setTimeout(() => setLeftS(leftS - 1), SECOND_MS);
      return () => clearTimeout(timer);
    }
    held().then(tell, (error: unknown) => tell({ text: formatRejection(error) }));
    return undefined;
  }, [leftS, held]);
  return (
    <div class="notice" role="status">
      <span>
        {notice.text}
        {held !== undefined && leftS > 0 && <span class="num"> in {leftS} s</span>}
      </span>
      {held !== undefined && leftS > 0 && (
        <button type="button" onClick={() => tell({ text: 'Undone. Nothing was sent.' })}>
          Undo
        </button>
      )}
      {notice.link !== undefined && (
        <a href={notice.link.to} onClick={() => tell(undefined)}>
          {notice.link.text}
        </a>
      )}
    </div>
  );
}
