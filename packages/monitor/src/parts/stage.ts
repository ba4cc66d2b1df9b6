/** One place for the dialog and the notices that are shown, so that any part of a page can ask for them. */
import type { ComponentChildren } from 'preact';
import { formatRejection } from '../format/rejections.js';
import { SharedValue, useSharedValue } from './shared-value.js';

export interface Notice {
  readonly text: string;
  readonly link?: { readonly to: string; readonly text: string };
  /** Shown instead of text and link, for something that goes on while the notice is shown. */
  readonly live?: ComponentChildren;
  /** What happens after five seconds unless it is undone. It must send its request at once: the page may be closing. */
  readonly held?: () => Promise<Notice>;
}

/** An action that was confirmed and can still be undone. */
export interface PendingAction {
  readonly text: string;
  readonly send: () => Promise<Notice>;
  /** Tells two actions with the same text apart. */
  readonly number: number;
}

interface Shown {
  readonly dialog: ComponentChildren;
  readonly notice: Notice | undefined;
  readonly pending: PendingAction | undefined;
  /** Tells two dialogs of the same kind apart. */
  readonly number: number;
}

const shown = new SharedValue<Shown>({ dialog: null, notice: undefined, pending: undefined, number: 0 });

// A confirmed action happens even if the page is left early. Phones end hidden pages without another event.
addEventListener('pagehide', sendPending);
document.addEventListener('visibilitychange', () => document.hidden && sendPending());

// A browser that quits drops its requests. Its question whether to leave gives this one the time to arrive.
function sendAndWarn(event: BeforeUnloadEvent): void {
  sendPending();
  event.preventDefault();
}

function change(part: Partial<Shown>): void {
  shown.value = { ...shown.value, ...part };
  if (shown.value.pending === undefined) removeEventListener('beforeunload', sendAndWarn);
  else addEventListener('beforeunload', sendAndWarn);
}

export function openDialog(dialog: ComponentChildren): void {
  change({ dialog, number: shown.value.number + 1 });
}

export function closeDialog(): void {
  change({ dialog: null });
}

export function tell(notice: Notice | undefined): void {
  if (notice?.held === undefined) {
    change({ notice });
    return;
  }
  // Only the latest action can be undone.
  sendPending();
  change({
    notice: undefined,
    pending: { text: notice.text, send: notice.held, number: shown.value.number },
  });
}

export function sendPending(): void {
  const { pending } = shown.value;
  if (pending === undefined) return;
  change({ pending: undefined, notice: { text: pending.text } });
  pending.send().then(tell, (error: unknown) => tell({ text: formatRejection(error) }));
}

export function undoPending(): void {
  change({ pending: undefined, notice: { text: 'Undone. Nothing was changed.' } });
}

export function useShown(): Shown {
  return useSharedValue(shown);
}
