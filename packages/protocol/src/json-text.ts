/**
 * Canonical JSON text, the form in which variables are stored, compared, exported and sent to workers. It has no white space,
 * keeps integers and long decimals exact, formats floats with `javaDoubleText` and escapes strings with `jsonString`. Two values
 * are equal if their texts are equal (the names in an object keep their order).
 */

declare const jsonTextBrand: unique symbol;
declare const jsonDocumentBrand: unique symbol;

/** Canonical JSON text of any value. */
export type JsonText = string & { readonly [jsonTextBrand]: true };

/** Canonical JSON text of an object. */
export type JsonDocument = JsonText & { readonly [jsonDocumentBrand]: true };

/** The document without variables. */
export const EMPTY_DOCUMENT = '{}' as JsonDocument;

/** The JSON value null. */
export const JSON_NULL = 'null' as JsonText;

/** The empty string, which a record has in place of an omitted value. It is not valid JSON. */
export const NO_JSON = '' as JsonText;
