/** Keyboard navigation through the rows of a list. */

/** The selector of the input fields in which letter keys type text instead of triggering shortcuts. */
export const FIELDS = 'input:not([type=range], [type=checkbox]), textarea, select';

export function rowOf(element: Element): HTMLElement | undefined {
  return element.closest<HTMLElement>('[data-row]') ?? undefined;
}

export function step(row: HTMLElement | undefined, by: 1 | -1): void {
  const rows = [...document.querySelectorAll<HTMLElement>('main [data-row]')];
  const next = row === undefined ? rows[0] : rows[rows.indexOf(row) + by];
  next?.focus();
  next?.scrollIntoView({ block: 'nearest' });
}
