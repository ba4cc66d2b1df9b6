/**
 * `@grevy/feel/forms`: the FEEL dialect that form-js uses in forms. It implements only the differences from the FEEL of
 * processes.
 */
export { compileFormExpression, compileFormUnaryTests } from './compile.js';
export { readFormExpression, readFormUnaryTests } from './grammar.js';
export { formDialectDifferences } from './remaining-differences.js';
export { formValueToJson } from './texts.js';
