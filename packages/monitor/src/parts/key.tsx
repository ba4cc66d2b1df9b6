/** The component that displays a key, such as a process instance key. */

const SHOWN_DIGITS = 6;

/** Shows a key with emphasis on its last digits, in which keys differ. The whole key can still be searched for and copied. */
export function Key({ value }: { value: string }) {
  return (
    <span class="key" title={value}>
      <span class="key-head">{value.slice(0, -SHOWN_DIGITS)}</span>
      {value.slice(-SHOWN_DIGITS)}
    </span>
  );
}
