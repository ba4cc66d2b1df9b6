/** Maps the values of enumerations to the names that a record format shows for them (spec 03 §13). */
import type { RecordFormat } from '../schema/since.js';
import { nameIn8_3 } from './names-of-8.3.js';
import { nameIn8_9 } from './names-of-8.9.js';

/**
 * Returns the name that the format shows for a value of an enumeration.
 * @param enumeration must be the same array object that the field's schema uses
 */
export function nameInFormat(format: RecordFormat, enumeration: readonly string[], name: string): string {
  switch (format) {
    case '8.3':
      return nameIn8_3(enumeration, name);
    case '8.9':
      return nameIn8_9(enumeration, name);
    case '8.10':
      return name;
  }
}
