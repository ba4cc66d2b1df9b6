/**
 * A lookup table by value type and intent. It is read for every record, and maps are faster than objects with this many
 * properties.
 */

type ByIntent<T> = Readonly<Record<string, T | undefined>>;

export function intentTable<T>(
  table: Readonly<Record<string, ByIntent<T>>>,
): (valueType: string, intent: string) => T | undefined {
  const maps = new Map(
    Object.entries(table).map(([valueType, byIntent]) => [valueType, new Map(Object.entries(byIntent))]),
  );
  return (valueType, intent) => maps.get(valueType)?.get(intent);
}
