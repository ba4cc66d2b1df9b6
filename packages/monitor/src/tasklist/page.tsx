/** The frame of a task and of a start form: a title, a body that scrolls, and the main button below it. */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { Icon } from '../parts/icon.js';
import { useScrollArea } from '../parts/scroll-area.js';
import { texts } from '../texts/texts.js';

interface PageProps {
  readonly title: string;
  /** The URL of the list to which the back link leads. */
  readonly back: string;
  readonly head?: ComponentChildren;
  readonly button?: ComponentChildren;
  readonly children?: ComponentChildren;
}

export function Page({ title, back, head, button, children }: PageProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  const body = useScrollArea<HTMLDivElement>();
  useEffect(() => {
    const before = document.title;
    document.title = `${title} · Grevy`;
    // Focuses the heading, so that screen readers announce the page and Tab continues from there. The focus stays if the user is
    // typing in an input.
    if (!(document.activeElement instanceof HTMLInputElement)) heading.current?.focus();
    return () => void (document.title = before);
  }, [title]);
  return (
    <article class="page">
      <div class="page-body" ref={body}>
        <a class="back" href={back}>
          <Icon name="left" size={12} />
          {texts.task.back}
        </a>
        <header>
          <h1 ref={heading} tabIndex={-1}>
            {title}
          </h1>
          {head}
        </header>
        {children}
      </div>
      {button && <footer>{button}</footer>}
    </article>
  );
}
