/** A part of the performance page, with the button that exports its table. */
import { type Cell, csvOf } from '@grevy/api/csv';
import type { ComponentChildren } from 'preact';
import { saveFile } from '../parts/save-file.js';

interface SectionProps {
  readonly title: string;
  /** The name of the file begins with it. */
  readonly processDefinitionId: string;
  /** The first row has the names of the columns. */
  readonly csv: readonly (readonly Cell[])[];
  readonly children: ComponentChildren;
}

export function Section({ title, processDefinitionId, csv, children }: SectionProps) {
  const fileName = `${processDefinitionId}-${title.toLowerCase().replaceAll(' ', '-')}.csv`;
  return (
    <section aria-label={title}>
      <header>
        <h2>{title}</h2>
        {csv.length > 1 && (
          <button type="button" onClick={() => saveFile(fileName, csvOf(csv), 'text/csv;charset=utf-8')}>
            Export CSV
          </button>
        )}
      </header>
      {children}
    </section>
  );
}
