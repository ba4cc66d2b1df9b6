/** Makes one press of a key or a button cause one action, even if the page puts another action in its place meanwhile. */
import { FIELDS } from '../parts/row-keys.js';

/** The shortcuts that act on a task, an incident or an instance. */
const ACTION_KEYS: readonly string[] = ['c', 'n', 'r', 'x'];

export function ignoreRepeatedPresses(): void {
  const ignore = (event: Event) => {
    event.preventDefault();
    event.stopPropagation();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const { key, target } = event;
    // While an input method composes a word, Enter only accepts that word.
    if (key === 'Enter' && event.isComposing) event.stopPropagation();
    if (!event.repeat || !(target instanceof Element)) return;
    const addsLine = target instanceof HTMLTextAreaElement && !event.ctrlKey && !event.metaKey;
    if (key === 'Enter' ? !addsLine : ACTION_KEYS.includes(key) && target.closest(FIELDS) === null)
      ignore(event);
  };
  const onClick = (event: MouseEvent) => {
    if (event.detail > 1 && event.target instanceof Element && event.target.closest('[data-submit]') !== null)
      ignore(event);
  };
  addEventListener('keydown', onKeyDown, { capture: true });
  addEventListener('click', onClick, { capture: true });
}
