/** Lists IDs in the message of a failed test. */

export function quotedList(ids: readonly string[]): string {
  return ids.map((id) => `'${id}'`).join(', ');
}
