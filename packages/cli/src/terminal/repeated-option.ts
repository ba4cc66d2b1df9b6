/** The parser of an option that may be given several times. It collects the values in their order. */

export function repeated(value: string, earlier: readonly string[] = []): readonly string[] {
  return [...earlier, value];
}
