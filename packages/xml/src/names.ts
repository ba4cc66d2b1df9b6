/** Checks element and attribute names against the rules of XML with namespaces. */

const NAME_START =
  'A-Z_a-z\\u00C0-\\u00D6\\u00D8-\\u00F6\\u00F8-\\u02FF\\u0370-\\u037D\\u037F-\\u1FFF\\u200C-\\u200D\\u2070-\\u218F' +
  '\\u2C00-\\u2FEF\\u3001-\\uD7FF\\uF900-\\uFDCF\\uFDF0-\\uFFFD';
const NAME_CHARACTER = `\\u0300-\\u036F${NAME_START}\\-.0-9\\u00B7\\u203F\\u2040`;

/** A name without a colon. */
export const NC_NAME = new RegExp(`^[${NAME_START}][${NAME_CHARACTER}]*$`);
const QUALIFIED_NAME = new RegExp(
  `^[${NAME_START}][${NAME_CHARACTER}]*(?::[${NAME_START}][${NAME_CHARACTER}]*)?$`,
);
const BEGINS_AS_NAME = new RegExp(`^[${NAME_START}]`);

/** Finds the malformed names that saxes lets pass, such as `p:1`. It judges the first character itself. */
export function isMalformedName(name: string): boolean {
  return !QUALIFIED_NAME.test(name) && BEGINS_AS_NAME.test(name);
}
