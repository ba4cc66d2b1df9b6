/** One place for the dialog and the notice that are shown, so that any part of a page can ask for them. */
import type { ComponentChildren } from 'preact';
import { SharedValue, useSharedValue } from './shared-value.js';

export interface Notice {
  readonly text: string;
  readonly link?: { readonly to: string; readonly text: string };
  /** What happens after five seconds unless it is undone. */
  readonly held?: () => Promise<Notice>;
}

interface Shown {
  readonly dialog: ComponentChildren;
  readonly notice: Notice | undefined;
  /** Tells two dialogs of the same kind apart. */
  readonly number: number;
}

const shown = new SharedValue<Shown>({ dialog: null, notice: undefined, number: 0 });

function change(part: Partial<Shown>): void {
  shown.value = { ...shown.value, ...part };
}

export function openDialog(dialog: ComponentChildren): void {
  change({ dialog, number: shown.value.number + 1 });
}

export function closeDialog(): void {
  change({ dialog: null });
}

export function tell(notice: Notice | undefined): void {
  change({ notice });
}

export function useShown(): Shown {
  return useSharedValue(shown);
}
