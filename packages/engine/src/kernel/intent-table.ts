/** Looks something up by value type and intent. For every record, maps are quicker than objects with that many names. */

type ByIntent<T> = Readonly<Record<string, T | undefined>>;

export function intentTable<T>(
  table: Readonly<Record<string, ByIntent<T>>>,
): (valueType: string, intent: string) => T | undefined {
  const maps = new Map(
    Object.entries(table).map(([valueType, byIntent]) => [valueType, new Map(Object.entries(byIntent))]),
  );
  return (valueType, intent) => maps.get(valueType)?.get(intent);
}
