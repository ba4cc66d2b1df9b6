/** A sparkline with one bar for each hour. It is hidden from screen readers, because the total is shown beside it as text. */
const HEIGHT = 18;
const WIDTH = 72;
const GAP = 1;

export function Spark({ values }: { values: readonly number[] }) {
  const highest = Math.max(1, ...values);
  const step = WIDTH / values.length;
  // All bars are drawn as one SVG path, because a page may show hundreds of sparklines.
  const bars = values.map((value, index) => {
    const height = Math.max(1, (value / highest) * (HEIGHT - 1));
    return `M${index * step} ${HEIGHT}v${-height}h${step - GAP}v${height}z`;
  });
  return (
    <svg class="spark" width={WIDTH} height={HEIGHT} viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
      <path d={bars.join('')} />
    </svg>
  );
}
