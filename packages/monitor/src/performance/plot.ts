/** Draws a chart with uPlot (ADR 189). Only the performance page loads this file. */
import uPlot from 'uplot';

export interface Series {
  readonly name: string;
  /** The name of the CSS custom property that holds the series' colour. */
  readonly colour: string;
  /** The value for each interval. Null leaves a gap. */
  readonly values: readonly (number | null)[];
}

export interface PlotOptions {
  readonly kind: 'bars' | 'lines';
  readonly series: readonly Series[];
  /** The label of each interval on the time axis. */
  readonly ticks: readonly string[];
  /** The allowed distances between the grid lines of the value axis. */
  readonly steps: readonly number[];
  readonly format: (value: number) => string;
  readonly onPoint: (index: number | undefined) => void;
}

export interface Plot {
  update(options: PlotOptions): void;
  close(): void;
}

const HEIGHT = 190;
const TICK_WIDTH = 72;
const BAR_GROUP_WIDTH = 0.84;
const MAX_GRID_LINES = 4;
// oxlint-disable-next-line typescript/no-unsafe-enum-assignment -- uPlot has this enum only in its types.
const AXIS_UNITS: uPlot.Series.BarsPathBuilderFacetUnit = 1;

export function openPlot(place: HTMLElement, first: PlotOptions): Plot {
  let options = first;
  const colourOf = (property: string) => () => getComputedStyle(place).getPropertyValue(property);
  const axis = { stroke: colourOf('--ink-2'), font: `11px ${getComputedStyle(place).fontFamily}` };
  const line = { stroke: colourOf('--line-c'), width: 1 };
  const plot = new uPlot(
    {
      width: place.clientWidth,
      height: HEIGHT,
      padding: [10, 12, 0, 0],
      legend: { show: false },
      cursor: { y: false, drag: { x: false, y: false }, points: { show: false } },
      scales: {
        x: { time: false, range: () => [-0.5, options.ticks.length - 0.5] },
        y: { range: () => [0, gridOf(options).at(-1) ?? 1] },
      },
      axes: [
        {
          ...axis,
          size: 28,
          grid: { show: false },
          ticks: { ...line, size: 4 },
          splits: () => labelledIndexes(options.ticks, place.clientWidth),
          values: (_, indexes) => indexes.map((index) => options.ticks[index] ?? ''),
        },
        {
          ...axis,
          size: 62,
          grid: line,
          ticks: { show: false },
          splits: () => gridOf(options),
          values: (_, values) => values.map((value) => (value === 0 ? '0' : options.format(value))),
        },
      ],
      series: [
        {},
        ...first.series.map(({ colour }, index): uPlot.Series => {
          const paint = colourOf(colour);
          return first.kind === 'lines'
            ? { stroke: paint, width: 1.5, points: { show: true, size: 5, fill: paint } }
            : { fill: paint, width: 0, points: { show: false }, paths: barsOf(index, first.series.length) };
        }),
      ],
      hooks: { setCursor: [({ cursor }) => options.onPoint(cursor.idx ?? undefined)] },
    },
    dataOf(first),
    place,
  );
  const sizes = new ResizeObserver(() => plot.setSize({ width: place.clientWidth, height: HEIGHT }));
  sizes.observe(place);
  // A canvas does not react to CSS changes, so the chart is redrawn when the theme changes.
  const themes = new MutationObserver(() => plot.redraw(false));
  themes.observe(document.documentElement, { attributeFilter: ['data-theme'] });
  return {
    update(next) {
      options = next;
      plot.setData(dataOf(next));
    },
    close() {
      sizes.disconnect();
      themes.disconnect();
      plot.destroy();
    },
  };
}

function dataOf({ ticks, series }: PlotOptions): uPlot.AlignedData {
  return [[...ticks.keys()], ...series.map(({ values }) => [...values])];
}

/** Returns the values of the grid lines, from 0 up to at least the highest value. */
function gridOf({ series, steps }: PlotOptions): number[] {
  const highest = Math.max(1, ...series.flatMap(({ values }) => values.map((value) => value ?? 0)));
  const step = steps.find((each) => each * MAX_GRID_LINES >= highest) ?? highest;
  return Array.from({ length: Math.ceil(highest / step) + 1 }, (_, index) => index * step);
}

/**
 * Returns the indexes of the intervals that get an axis label: as many as fit. If adjacent intervals have the same label, only
 * the first can get it.
 */
function labelledIndexes(ticks: readonly string[], width: number): number[] {
  const indexes = [...ticks.keys()].filter((index) => index > 0 && ticks[index] !== ticks[index - 1]);
  const every = Math.ceil((indexes.length * TICK_WIDTH) / width);
  return indexes.filter((_, position) => (indexes.length - 1 - position) % every === Math.floor(every / 2));
}

/** Returns the path builder for the bars of one series. The bars of all series stand side by side within an interval. */
function barsOf(index: number, count: number): uPlot.Series.PathBuilder {
  const width = BAR_GROUP_WIDTH / count;
  const offset = index * width - BAR_GROUP_WIDTH / 2;
  const bars = uPlot.paths.bars?.({
    disp: {
      x0: { unit: AXIS_UNITS, values: ({ data }) => Array.from(data[0], (x) => x + offset) },
      size: { unit: AXIS_UNITS, values: () => [width] },
    },
  });
  return bars ?? (() => null);
}
