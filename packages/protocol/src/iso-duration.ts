/** Formats a duration in ISO 8601 with hours as the largest unit, as Zeebe's messages and JSON bodies do: `PT1H5M`, `PT0.2S`. */

export function isoDuration(durationMs: number): string {
  const sign = durationMs < 0 ? '-' : '';
  const absoluteMs = Math.round(Math.abs(durationMs));
  const parts = [
    [Math.floor(absoluteMs / 3_600_000), 'H'],
    [Math.floor(absoluteMs / 60_000) % 60, 'M'],
    [(absoluteMs % 60_000) / 1_000, 'S'],
  ] as const;
  return `PT${parts.map(([count, unit]) => (count === 0 ? '' : `${sign}${count}${unit}`)).join('') || '0S'}`;
}
