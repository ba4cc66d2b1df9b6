/**
 * Keeps destructive requests from silently dropping a condition. Other requests ignore `null`, `[]` and `{}`, because generated
 * clients send them for unset fields. But a failed lookup in the caller's code produces the same values.
 */
import { JsonList, type JsonText } from '@grevy/protocol';
import { propertiesOf } from './composites.js';
import type { Place, Schema } from './schema.js';

/** Rejects an empty value at any depth of the named properties. A property that is `{}` as a whole is left to its schema. */
export function withCompleteValues<T>(
  request: Schema<T>,
  ...names: readonly (keyof T & string)[]
): Schema<T> {
  return {
    ...request,
    read: (json, place) => {
      const value = request.read(json, place);
      // The schema limits the depth and the size of a valid request.
      if (place.validationErrors.length > 0) return value;
      for (const [name, each] of propertiesOf(json, place) ?? [])
        if (names.some((named) => named === name) && each !== '{}') checkComplete(each, place.property(name));
      return value;
    },
  };
}

function checkComplete(json: JsonText, place: Place): void {
  // Without another operator, an empty list is applied and matches nothing.
  if (json === '{"$in":[]}' || place.hasEnoughErrors) return;
  if (json === 'null' || json === '[]' || json === '{}') {
    place.invalid(`${place.path} is ${json}, so it would be ignored; give it a value, or leave it out`);
  } else if (json.startsWith('{')) {
    for (const [name, each] of propertiesOf(json, place) ?? []) checkComplete(each, place.property(name));
  } else {
    JsonList.of(json)?.items.forEach((each, index) => checkComplete(each, place.item(index)));
  }
}
