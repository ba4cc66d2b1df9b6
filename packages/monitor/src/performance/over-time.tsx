/** The charts of throughput, durations and the incident rate for each interval of the chosen period. */
import type { PerformanceFigures, ProcessPerformance } from '@grevy/api';
import { useMemo } from 'preact/hooks';
import { numberText } from '../format/numbers.js';
import { roughDurationText, ROUND_DURATIONS_MS } from '../format/times.js';
import { Chart } from './chart.js';
import { CSV_COLUMNS, csvCellsOf, FigureTable, incidentPercent, NO_FIGURES, percentText } from './figures.js';
import { intervalName, intervalTick, type Period, type TimeRange } from './periods.js';
import { Section } from './section.js';

const COUNT_STEPS = Array.from({ length: 10 }, (_, power) => [1, 2, 5].map((n) => n * 10 ** power)).flat();
const PERCENT_STEPS = [0.5, 1, 2, 5, 10, 25];

interface OverTimeProps {
  readonly processDefinitionId: string;
  readonly period: Period;
  readonly ranges: readonly TimeRange[];
  readonly intervals: ProcessPerformance['intervals'];
  readonly toList: (filter: string) => string;
}

export function OverTime({ processDefinitionId, period, ranges, intervals, toList }: OverTimeProps) {
  const { rows, axis, throughput, durations, incidents } = useMemo(
    () => seriesOf(period, ranges, intervals),
    [intervals],
  );
  const csv = [
    ['From (UTC)', 'To (UTC)', ...CSV_COLUMNS],
    ...rows.map(({ range, figures }) => [range.from, range.to, ...csvCellsOf(figures)]),
  ];
  const listed = rows.filter(({ figures }) => figures !== NO_FIGURES).map((row) => ({ ...row, toList }));
  return (
    <Section title="Over time" processDefinitionId={processDefinitionId} csv={csv}>
      <div class="charts">
        <Chart
          {...axis}
          title={`Instances per ${period.interval}`}
          kind="bars"
          series={throughput}
          steps={COUNT_STEPS}
          format={numberText}
        />
        <Chart
          {...axis}
          title="Duration (approximate)"
          kind="lines"
          series={durations}
          steps={ROUND_DURATIONS_MS}
          format={roughDurationText}
        />
        <Chart
          {...axis}
          title="Incident rate"
          kind="lines"
          series={incidents}
          steps={PERCENT_STEPS}
          format={percentText}
        />
      </div>
      <details>
        <summary>Show as a table</summary>
        <FigureTable heading="Interval" rows={listed.reverse()} />
      </details>
    </Section>
  );
}

function seriesOf(period: Period, ranges: readonly TimeRange[], intervals: ProcessPerformance['intervals']) {
  const byStart = new Map(intervals.map((interval) => [Date.parse(interval.from), interval]));
  const rows = ranges.map((range) => ({
    range,
    name: intervalName(range, period),
    figures: byStart.get(Date.parse(range.from)) ?? NO_FIGURES,
  }));
  const series = (name: string, colour: string, valueOf: (figures: PerformanceFigures) => number | null) => ({
    name,
    colour,
    values: rows.map(({ figures }) => valueOf(figures)),
  });
  return {
    rows,
    axis: { names: rows.map(({ name }) => name), ticks: ranges.map((range) => intervalTick(range, period)) },
    throughput: [
      series('Started', '--blue', ({ started }) => started),
      series('Completed', '--ink', ({ completed }) => completed),
      series('Canceled', '--edge', ({ canceled }) => canceled),
    ],
    // The median comes last, so that its line is drawn on top.
    durations: [
      series('99th', '--edge', ({ p99Ms }) => p99Ms),
      series('95th', '--heat-5', ({ p95Ms }) => p95Ms),
      series('Median', '--ink', ({ p50Ms }) => p50Ms),
    ],
    incidents: [series('Started and had an incident', '--red', incidentPercent)],
  };
}
