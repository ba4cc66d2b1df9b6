/** Renders a web page. If the server is a copy that was restored from a backup, a line above every screen says so. */
import { type ComponentChild, render } from 'preact';
import { texts } from '../texts/texts.js';
import { recoverLostFocus } from './lost-focus.js';
import { ignoreRepeatedPresses } from './single-presses.js';

export function renderPage(page: ComponentChild): void {
  const place = document.getElementById('app');
  if (place === null) return;
  ignoreRepeatedPresses();
  recoverLostFocus();
  render(
    <>
      {document.documentElement.hasAttribute('data-copy') && (
        <p class="restored-copy" role="status">
          <b>{texts.restoredCopy.title}</b> {texts.restoredCopy.effect}
        </p>
      )}
      {page}
    </>,
    place,
  );
}
