/** A button that opens a list of other buttons. */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { Icon } from './icon.js';

export function Menu({ label, children }: { label: string; children: ComponentChildren }) {
  const [isOpen, setOpen] = useState(false);
  const whole = useRef<HTMLDivElement>(null);
  const opener = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!isOpen) return undefined;
    const listening = new AbortController();
    const closeIfOutside = ({ target }: Event) => {
      if (!(target instanceof Node) || whole.current?.contains(target) !== true) setOpen(false);
    };
    // The menu closes on `click`. On a phone, closing on `pointerdown` would shift the page before the tap has ended.
    for (const type of ['click', 'keyup']) addEventListener(type, closeIfOutside, listening);
    return () => listening.abort();
  }, [isOpen]);
  // Move the focus to the menu button first. If a menu item opens a dialog, the dialog later returns the focus to the element
  // that had it before. That must not be the menu item, which no longer exists by then.
  const close = () => {
    opener.current?.focus();
    setOpen(false);
  };
  const closeOnEscape = (event: KeyboardEvent) => {
    if (!isOpen || event.key !== 'Escape') return;
    event.preventDefault();
    close();
  };
  return (
    <div class="menu" ref={whole} onKeyDown={closeOnEscape}>
      <button type="button" ref={opener} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {label}
        <Icon name="right" size={9} />
      </button>
      {isOpen && (
        <div role="group" aria-label={label} onClick={close}>
          {children}
        </div>
      )}
    </div>
  );
}
