/** JSON of responses, in which parts stand as the text that they are: variables lose no digit and are not parsed. */

export class JsonPart {
  constructor(readonly text: string) {}
}

/** Properties that are undefined are left out. */
export function jsonText(value: unknown): string {
  if (value instanceof JsonPart) return value.text;
  // Many times quicker, which counts for answers with thousands of rows.
  if (typeof value !== 'object' || value === null || !hasPart(value)) return JSON.stringify(value) ?? 'null';
  if (Array.isArray(value)) return `[${value.map(jsonText).join(',')}]`;
  const properties = Object.entries(value).flatMap(([name, each]) =>
    each === undefined ? [] : [`${JSON.stringify(name)}:${jsonText(each)}`],
  );
  return `{${properties.join(',')}}`;
}

function hasPart(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return value instanceof JsonPart || Object.values(value).some(hasPart);
}
