/** Corrects how form-js responds to keys, clicks and the focus. The listeners capture, so they run before those of its fields. */

const COLLAPSED_ROW = '.fjs-repeat-row-collapsed';

export function followEvents(container: HTMLElement, onSubmit: () => void, signal: AbortSignal): void {
  const options = { capture: true, signal };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    // A select or a tag list would take this key for a plain Enter, which chooses an option.
    event.preventDefault();
    event.stopPropagation();
    onSubmit();
  };
  container.addEventListener('keydown', onKeyDown, options);
  container.addEventListener('click', keepReadOnlyChoice, options);
  container.addEventListener('focusin', expandListsAround, options);
}

/** Browsers ignore `readonly` on checkboxes and radio buttons, so a key would show a choice that the form does not have. */
function keepReadOnlyChoice(event: MouseEvent): void {
  if (event.target instanceof HTMLInputElement && event.target.readOnly) event.preventDefault();
}

/** A collapsed row is shown only while it has an invalid field, so it would vanish at the first key that corrects the field. */
function expandListsAround({ target }: FocusEvent): void {
  let row = target instanceof Element ? target.closest(COLLAPSED_ROW) : null;
  while (row?.parentElement) {
    const footer = row.parentElement.nextElementSibling;
    footer?.querySelector<HTMLElement>('.fjs-repeat-render-collapse')?.click();
    row = row.parentElement.closest(COLLAPSED_ROW);
  }
}
