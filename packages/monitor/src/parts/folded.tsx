/** A collapsible section for secondary content, which is hidden under a summary line. */
import type { ComponentChildren } from 'preact';
import { Icon } from './icon.js';

interface FoldedProps {
  readonly summary: string;
  readonly class?: string;
  readonly isOpen?: boolean;
  readonly children: ComponentChildren;
}

export function Folded({ summary, class: className, isOpen, children }: FoldedProps) {
  return (
    <details class={className === undefined ? 'same' : `same ${className}`} open={isOpen}>
      <summary>
        <Icon name="right" size={10} />
        {summary}
      </summary>
      {children}
    </details>
  );
}
