/** The monitor's global keyboard shortcuts. They are ignored while the focus is in an input field or a dialog. */
import { go, HOME, toDecisions } from '../address.js';
import { FIELDS, rowOf, step } from '../parts/row-keys.js';
import { closeDialog, openDialog } from '../parts/stage.js';
import { helpDialog } from './help.js';

/** How long the shortcut `g` ("go to") waits for its second key. */
const SECOND_KEY_MS = 800;

interface Place {
  readonly to: string;
  /** The selector of the row to focus after the navigation. It must not match anything on the page that is being left. */
  readonly row: string;
}

const PLACES: Readonly<Record<string, Place>> = {
  p: { to: HOME, row: '.procs [data-row]' },
  i: { to: HOME, row: '.needs [data-row]' },
  d: { to: toDecisions(), row: '.decisions [data-row]' },
};

export function followKeys(): void {
  let isGoing = false;
  let timeout: ReturnType<typeof setTimeout> | undefined;
  document.addEventListener('keydown', (event) => {
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    if (!(event.target instanceof Element)) return;
    if (event.target.closest('.sheet') !== null || event.target.closest(FIELDS) !== null) return;
    const place = PLACES[event.key];
    if (isGoing && place !== undefined) {
      isGoing = false;
      go(place.to);
      focusWhenShown(place.row);
    } else if (event.key === 'g') {
      isGoing = true;
      clearTimeout(timeout);
      timeout = setTimeout(() => (isGoing = false), SECOND_KEY_MS);
    } else {
      ACTIONS[event.key]?.(event, rowOf(event.target));
    }
  });
  // A click anywhere on a row opens the row's link, unless it hits a control in the row.
  document.addEventListener('click', ({ target }) => {
    if (!(target instanceof Element) || target.closest('a, button, input, label') !== null) return;
    const to = target.closest<HTMLElement>('[data-open]')?.dataset['open'];
    if (to !== undefined && getSelection()?.isCollapsed !== false) go(to);
  });
}

type Action = (event: KeyboardEvent, row: HTMLElement | undefined) => void;

const ACTIONS: Readonly<Record<string, Action>> = {
  '/': (event) => {
    event.preventDefault();
    document.getElementById('search')?.focus();
  },
  '?': () => openDialog(helpDialog()),
  j: (_event, row) => step(row, 1),
  k: (_event, row) => step(row, -1),
  x: (_event, row) => row?.querySelector<HTMLElement>('input[type=checkbox]')?.click(),
  r: (_event, row) =>
    (
      row?.querySelector<HTMLElement>('[data-retry]') ?? document.querySelector<HTMLElement>('[data-retry]')
    )?.click(),
  n: () => document.querySelector<HTMLElement>('[data-step]:not(:disabled)')?.click(),
  Enter: ({ target }, row) => {
    if (row === undefined || target !== row) return;
    const { open } = row.dataset;
    if (open === undefined) row.click();
    else go(open);
  },
  Escape: () => {
    if (document.querySelector('.sheet') !== null) closeDialog();
    else if (location.pathname !== HOME) history.back();
  },
};

/** Focuses the element as soon as it appears on the page. It gives up when the user presses a key or clicks. */
function focusWhenShown(selector: string): void {
  const waiting = new AbortController();
  const focus = () => {
    const row = document.querySelector<HTMLElement>(selector);
    if (row === null) return;
    row.focus();
    waiting.abort();
  };
  const changes = new MutationObserver(focus);
  changes.observe(document.body, { childList: true, subtree: true });
  waiting.signal.addEventListener('abort', () => changes.disconnect());
  for (const type of ['keydown', 'pointerdown'])
    addEventListener(type, () => waiting.abort(), { capture: true, signal: waiting.signal });
  focus();
}
