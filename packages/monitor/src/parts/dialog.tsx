/**
 * The dialog component. A dialog opens beside the page or replaces it, but never overlays it, so it never covers a diagram's
 * bpmn.io logo.
 */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { texts } from '../texts/texts.js';
import { Icon } from './icon.js';
import { useScrollArea } from './scroll-area.js';
import { closeDialog } from './stage.js';

export interface DialogProps {
  readonly title: string;
  readonly subtitle?: ComponentChildren;
  readonly children: ComponentChildren;
  readonly foot?: ComponentChildren;
  /** Whether the dialog replaces the page instead of opening beside it. */
  readonly isWide?: boolean;
}

const FIRST_FIELD = '.sheet-body input, .sheet-body textarea, .sheet-body select, footer button';

export function Dialog({ title, subtitle, children, foot, isWide = false }: DialogProps) {
  const sheet = useRef<HTMLElement>(null);
  const body = useScrollArea<HTMLDivElement>();
  // The focused element is read before the first render, because the dialog may hide that element.
  const opener = useRef(document.activeElement);
  useEffect(() => {
    // `before` gets the focus back when this dialog closes. Normally it is the element that opened the dialog. If that element is
    // gone, because it was in a dialog that this one has replaced, the currently focused element is used.
    const before = opener.current?.isConnected === true ? opener.current : document.activeElement;
    const first =
      sheet.current?.querySelector('[data-first]') ??
      sheet.current?.querySelector(FIRST_FIELD) ??
      sheet.current?.querySelector('button');
    if (first instanceof HTMLElement) first.focus({ preventScroll: true });
    return () => {
      if (before instanceof HTMLElement) before.focus({ preventScroll: true });
    };
  }, []);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Escape') {
      closeDialog();
      event.stopPropagation();
    }
    // Inside a form, Enter does not confirm the dialog, because the form uses it for other things, such as choosing an option.
    if (!event.ctrlKey && event.target instanceof Element && event.target.closest('form') !== null) return;
    const isField = event.target instanceof HTMLInputElement;
    if (event.key === 'Enter' && (event.ctrlKey || isField)) {
      event.preventDefault();
      sheet.current?.querySelector<HTMLButtonElement>('footer .primary, footer .danger')?.click();
    }
  };
  return (
    <section
      ref={sheet}
      class={isWide ? 'sheet wide' : 'sheet'}
      role="dialog"
      aria-labelledby="dialog-title"
      onKeyDown={onKeyDown}
    >
      {/* Without a role of their own, the header and the footer would be landmarks of the whole page. */}
      <header role="none">
        <h2 id="dialog-title">{title}</h2>
        <button type="button" class="ghost square" onClick={closeDialog} aria-label={texts.close}>
          <Icon name="close" size={12} />
        </button>
        {subtitle !== undefined && <p class="soft">{subtitle}</p>}
      </header>
      <div class="sheet-body" ref={body}>
        {children}
      </div>
      {foot !== undefined && <footer role="none">{foot}</footer>}
    </section>
  );
}
