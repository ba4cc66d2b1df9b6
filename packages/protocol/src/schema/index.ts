/** `@grevy/protocol/schema`: the schema language of record values, for packages that store their own entities. */
export type * from './description.js';
export { describedFields, EMPTY_LIST, isDefault } from './field.js';
export { generated } from './generated.js';
export { NO_BYTES } from './no-bytes.js';
export { object } from './object.js';
export * from './since.js';
