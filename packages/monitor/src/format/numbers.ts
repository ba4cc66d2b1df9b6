/** Formats numbers for display. */

const LARGE = 10_000;

/** Formats a number with thousands separators, such as `1,204`. */
export function numberText(value: number): string {
  // Integers are formatted by hand, because the browser's locale formatting is slow on first use and would delay the first
  // render.
  if (Number.isSafeInteger(value)) return String(value).replace(/\B(?=(\d{3})+$)/g, ',');
  return value.toLocaleString('en-US');
}

/** Abbreviates a large number for a diagram badge, where space is short: `91k` for 91,204. */
export function shortNumber(value: number): string {
  if (value < LARGE) return numberText(value);
  return value < 1_000_000 ? `${Math.round(value / 1_000)}k` : `${(value / 1_000_000).toFixed(1)}M`;
}

/** Formats a count with its noun in the singular or plural: `1 instance`, `2 instances`. */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${numberText(count)} ${count === 1 ? one : many}`;
}

export function gigabytes(bytes: number): string {
  return `${(bytes / 1e9).toFixed(1)} GB`;
}
