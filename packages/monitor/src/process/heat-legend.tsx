/** The legend of the heat map: its options, its colour scale, and a note on its accuracy. */
import { setQuery } from '../address.js';
import { type Option, Select } from '../parts/select.js';
import { type Period, PERIODS } from '../performance/periods.js';
import { type Colouring, COLOURINGS, type Heat } from './heat.js';

interface HeatLegendProps {
  readonly colouring: Colouring;
  readonly period: Period | undefined;
  readonly heat: Heat | undefined;
}

export function HeatLegend({ colouring, period, heat }: HeatLegendProps) {
  return (
    <>
      <label>
        Color by{' '}
        <Select
          options={COLOURINGS.map(({ id, name }) => [id, name])}
          value={colouring.id}
          onChange={(by) => setQuery({ by })}
        />
      </label>
      <label>
        Started{' '}
        <Select
          options={[
            ['', 'at any time'],
            ...PERIODS.map(({ id, name }): Option => [id, `in the ${name.toLowerCase()}`]),
          ]}
          value={period?.id ?? ''}
          onChange={(id) => setQuery({ period: id })}
        />
      </label>
      <ol>
        {heat?.labels.map((text, index) => (
          <li key={index} class={`heat-${index + 1}`}>
            {text}
          </li>
        ))}
      </ol>
      {heat !== undefined && <p class="heat-note">{noteOf(heat, colouring, period)}</p>}
    </>
  );
}

function noteOf({ elements, isSampled }: Heat, colouring: Colouring, period: Period | undefined): string {
  if (elements.length === 0) return 'No data for these instances.';
  const times = colouring.id === 'count' ? '' : ' Times are accurate to about 10%.';
  const sampled = period === undefined ? 'Waiting times' : 'All numbers';
  return `Includes active tokens, shown in blue.${times}${isSampled ? ` ${sampled} are estimated from a sample.` : ''}`;
}
