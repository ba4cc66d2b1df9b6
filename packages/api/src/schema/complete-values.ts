/**
 * Keeps destructive requests from silently dropping a condition. Other requests ignore `null`, `[]` and `{}`, because generated
 * clients send them for unset fields. But a failed lookup in the caller's code produces the same values.
 */
import { JsonList, type JsonText } from '@grevy/protocol';
import { propertiesOf } from './composites.js';
import type { Place, Schema } from './schema.js';

/**
 * Wraps a request's schema so that it rejects empty values, such as `null` or `[]`, at any depth of the named properties. If such
 * a property is itself `{}`, the property's own schema decides whether that is valid.
 */
export function withCompleteValues<T>(
  request: Schema<T>,
  ...names: readonly (keyof T & string)[]
): Schema<T> {
  return {
    ...request,
    read: (json, place) => {
      const value = request.read(json, place);
      // Skip an invalid request, because only a valid one is known to have a limited depth and size.
      if (place.validationErrors.length > 0) return value;
      for (const [name, each] of propertiesOf(json, place) ?? [])
        if (names.some((named) => named === name) && each !== '{}') checkComplete(each, place.property(name));
      return value;
    },
  };
}

function checkComplete(json: JsonText, place: Place): void {
  // An empty `$in` without another operator is allowed, because it is not ignored but matches nothing.
  if (json === '{"$in":[]}' || place.hasEnoughErrors) return;
  if (json === 'null' || json === '[]' || json === '{}') {
    place.invalid(`${place.path} is ${json}, so it would be ignored; give it a value, or leave it out`);
  } else if (json.startsWith('{')) {
    for (const [name, each] of propertiesOf(json, place) ?? []) checkComplete(each, place.property(name));
  } else {
    JsonList.of(json)?.items.forEach((each, index) => checkComplete(each, place.item(index)));
  }
}
