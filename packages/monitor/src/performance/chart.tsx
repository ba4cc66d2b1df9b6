/** One chart over time. Its legend shows the values of the interval under the pointer. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { openPlot, type Plot, type PlotOptions } from './plot.js';

interface ChartProps extends Omit<PlotOptions, 'onPoint'> {
  readonly title: string;
  /** The label of each interval. */
  readonly names: readonly string[];
}

export function Chart(props: ChartProps) {
  const { title, names, series, format } = props;
  const place = useRef<HTMLDivElement>(null);
  const plot = useRef<Plot | undefined>(undefined);
  const [pointed, onPoint] = useState<number | undefined>(undefined);
  useEffect(() => {
    if (place.current === null) return;
    if (plot.current === undefined) plot.current = openPlot(place.current, { ...props, onPoint });
    else plot.current.update({ ...props, onPoint });
  }, [series]);
  useEffect(() => () => plot.current?.close(), []);
  const valueText = (value: number | null = null) => (value === null ? '–' : format(value));
  return (
    <figure class="chart">
      <figcaption>
        <h3>{title}</h3>
        <span class="soft num">{pointed !== undefined && names[pointed]}</span>
      </figcaption>
      <div ref={place} role="img" aria-label={`${title}. The table below has the numbers.`} />
      <ul>
        {series.map(({ name, colour, values }) => (
          <li key={name}>
            <i style={{ background: `var(${colour})` }} />
            {name}
            {pointed !== undefined && <b class="num">{valueText(values[pointed])}</b>}
          </li>
        ))}
      </ul>
    </figure>
  );
}
