/** The name of an enumeration as a record format shows it (spec 03 §13). */
import type { RecordFormat } from '../schema/since.js';
import { nameIn8_3 } from './names-of-8.3.js';
import { nameIn8_9 } from './names-of-8.9.js';

/** @param enumeration the very list that the field is described with */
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
