/** `@grevy/feel/forms`: the dialect of FEEL in which form-js evaluates forms, as differences from the FEEL of processes. */
export { compileFormExpression, compileFormUnaryTests } from './compile.js';
export { readFormExpression, readFormUnaryTests } from './grammar.js';
export { formDialectDifferences } from './remaining-differences.js';
export { formValueToJson } from './texts.js';
