/** A table with a row of column headings, in the style of the monitor's lists. */
import type { ComponentChildren } from 'preact';

/** A column's heading, optionally with its class: `r` aligns it to the right, and `wide-only` hides it on narrow screens. */
type Heading = string | readonly [title: string, className: string];

interface ListTableProps {
  /** A heading that is `false` is left out. */
  readonly headings: readonly (Heading | false)[];
  readonly class?: string;
  readonly label?: string;
  /** The rows. */
  readonly children: ComponentChildren;
}

export function ListTable({ headings, class: className, label, children }: ListTableProps) {
  const cells = headings
    .filter((heading) => heading !== false)
    .map((heading) =>
      typeof heading === 'string' ? <th>{heading}</th> : <th class={heading[1]}>{heading[0]}</th>,
    );
  return (
    <table class={className === undefined ? 'list' : `list ${className}`} aria-label={label}>
      <thead>
        <tr>{cells}</tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  );
}
