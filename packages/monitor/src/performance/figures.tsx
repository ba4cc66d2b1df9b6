/**
 * Formats the performance figures of a period, an interval or a version: as text, as links to the counted instances, and as CSV.
 */
import type { PerformanceFigures } from '@grevy/api';
import type { Cell } from '@grevy/api/csv';
import type { ComponentChildren } from 'preact';
import { numberText } from '../format/numbers.js';
import { roughDurationText } from '../format/times.js';
import { ListTable } from '../parts/list-table.js';
import type { TimeRange } from './periods.js';

export const NO_FIGURES: PerformanceFigures = {
  started: 0,
  hadIncident: 0,
  completed: 0,
  canceled: 0,
  p50Ms: null,
  p95Ms: null,
  p99Ms: null,
};

/** Performance figures, with the time range and the link builder for listing the instances that they count. */
export interface LinkedFigures {
  readonly figures: PerformanceFigures;
  readonly range: TimeRange;
  readonly toList: (filter: string) => string;
}

export function incidentPercent({ started, hadIncident }: PerformanceFigures): number | null {
  return started === 0 ? null : (100 * hadIncident) / started;
}

export function percentText(percent: number | null): string {
  if (percent === null) return '–';
  if (percent > 0 && percent < 0.1) return '< 0.1%';
  if (percent > 99.9 && percent < 100) return '> 99.9%';
  return `${Number(percent.toFixed(1))}%`;
}

export function percentileText(ms: number | null): string {
  return ms === null ? '–' : `≈ ${roughDurationText(ms)}`;
}

function count(field: 'started' | 'completed' | 'canceled', state: string, term: 'started' | 'ended') {
  return ({ figures, range, toList }: LinkedFigures) => {
    if (figures[field] === 0) return <span class="zero">0</span>;
    const filter = `state:${state} ${term}:>=${range.from} ${term}:<${range.to}`;
    return (
      <a class="link" href={toList(filter)}>
        {numberText(figures[field])}
      </a>
    );
  };
}

export const FIGURES: readonly (readonly [string, (linked: LinkedFigures) => ComponentChildren])[] = [
  ['Started', count('started', 'any', 'started')],
  ['Completed', count('completed', 'completed', 'ended')],
  ['Canceled', count('canceled', 'canceled', 'ended')],
  ['Median', ({ figures }) => percentileText(figures.p50Ms)],
  ['95th percentile', ({ figures }) => percentileText(figures.p95Ms)],
  ['99th percentile', ({ figures }) => percentileText(figures.p99Ms)],
  ['Incident rate', ({ figures }) => percentText(incidentPercent(figures))],
];

export const CSV_COLUMNS = [
  'Started',
  'Started and had an incident',
  'Completed',
  'Canceled',
  'Median (approx. ms)',
  '95th percentile (approx. ms)',
  '99th percentile (approx. ms)',
];

export function csvCellsOf(figures: PerformanceFigures): readonly Cell[] {
  const { started, hadIncident, completed, canceled, p50Ms, p95Ms, p99Ms } = figures;
  return [started, hadIncident, completed, canceled, p50Ms, p95Ms, p99Ms];
}

interface FigureTableProps {
  /** The header of the first column, which says what each row represents. */
  readonly heading: string;
  readonly rows: readonly (LinkedFigures & { readonly name: string })[];
}

export function FigureTable({ heading, rows }: FigureTableProps) {
  return (
    <div class="wide-table" role="group" aria-label={`Figures by ${heading.toLowerCase()}`} tabIndex={0}>
      <ListTable headings={[heading, ...FIGURES.map(([name]) => [name, 'r'] as const)]}>
        {rows.map((row) => (
          <tr key={row.name}>
            <td class="num">{row.name}</td>
            {FIGURES.map(([name, show]) => (
              <td key={name} class="r">
                {show(row)}
              </td>
            ))}
          </tr>
        ))}
      </ListTable>
    </div>
  );
}
