/** A number by hour as small bars; what it says stands beside it as text. */
const HEIGHT = 18;
const WIDTH = 72;
const GAP = 1;

export function Spark({ values }: { values: readonly number[] }) {
  const highest = Math.max(1, ...values);
  const step = WIDTH / values.length;
  // One element for all bars: a page may show hundreds of these.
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
