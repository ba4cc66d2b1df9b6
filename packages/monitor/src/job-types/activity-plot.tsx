/** The completions and failures of a job type, as one stacked bar for each minute. */
import type { JobActivity } from '@grevy/api';
import { numberText } from '../format/numbers.js';

const HEIGHT = 32;
const STEP = 6;

export function ActivityPlot({ activity: { completed, failed } }: { activity: JobActivity }) {
  const highest = Math.max(...completed.map((count, minute) => count + (failed[minute] ?? 0)));
  // A bar is at least 1 px high, so that a single failure among thousands of completions stays visible.
  const heightOf = (count = 0) => (count === 0 ? 0 : Math.max(1, (count / highest) * (HEIGHT - 1)));
  const bars = (counts: readonly number[], below: readonly number[]) =>
    counts
      .map(
        (count, minute) =>
          `M${minute * STEP} ${HEIGHT - heightOf(below[minute])}h${STEP - 1}v${-heightOf(count)}h${1 - STEP}z`,
      )
      .join('');
  const totalOf = (counts: readonly number[]) => numberText(counts.reduce((sum, count) => sum + count, 0));
  return (
    <figure class="activity-plot">
      <svg
        viewBox={`0 0 ${completed.length * STEP} ${HEIGHT}`}
        height={HEIGHT}
        preserveAspectRatio="none"
        aria-hidden="true"
      >
        <path class="completions" d={bars(completed, failed)} />
        <path class="failures" d={bars(failed, [])} />
      </svg>
      <figcaption class="soft num">
        {totalOf(completed)} completed,{' '}
        <span class={failed.some(Boolean) ? 'red' : ''}>{totalOf(failed)} failed</span>
      </figcaption>
    </figure>
  );
}
