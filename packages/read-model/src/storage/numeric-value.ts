/** The expressions of the index `numericVariables`. SQLite uses it only for a query that repeats them exactly. */
import { INDEXED_VALUE_LENGTH } from '../limits.js';

const BEGINNING = `substr(value, 1, ${INDEXED_VALUE_LENGTH})`;

/** The range of first characters of a JSON number, from `-` (inclusive) to `:` (exclusive), which follows `9` in ASCII. */
export const [FIRST_OF_NUMBERS, AFTER_NUMBERS] = ['-', ':'];

export const IS_NUMERIC = `${BEGINNING} >= '${FIRST_OF_NUMBERS}' AND ${BEGINNING} < '${AFTER_NUMBERS}'`;
export const NUMERIC_VALUE = `CAST(${BEGINNING} AS NUMERIC)`;
