/** Reads a list of parts without stopping at the first failure, so that the failures of all parts are reported. */

/** Reads every part, even after one has failed. Returns undefined if any part has failed. */
export function allRead<Part, Result>(
  parts: readonly Part[],
  read: (part: Part, index: number) => Result | undefined,
): readonly Result[] | undefined {
  const results: Result[] = [];
  for (const [index, part] of parts.entries()) {
    const result = read(part, index);
    if (result !== undefined) results.push(result);
  }
  return results.length === parts.length ? results : undefined;
}
