/** A section of the performance page, with a button that exports its data as CSV. */
import { type Cell, csvOf } from '@grevy/api/csv';
import type { ComponentChildren } from 'preact';
import { saveFile } from '../parts/save-file.js';

interface SectionProps {
  readonly title: string;
  /** The process ID, with which the name of the exported file begins. */
  readonly processDefinitionId: string;
  /** The rows to export. The first row has the column names. */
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
