/** Draws a page of a server. Above every screen of a restored copy, also the sign-in, a line says that it is one. */
import { type ComponentChild, render } from 'preact';
import { texts } from '../texts/texts.js';

export function renderPage(page: ComponentChild): void {
  const place = document.getElementById('app');
  if (place === null) return;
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
