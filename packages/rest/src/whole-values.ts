/**
 * Replaces the truncated variable values in a page of results with their full values. A value may have megabytes, so only a few
 * are read at once, and all count towards the memory limit for responses.
 */
import type { Access } from '@grevy/protocol';
import { assembleResult } from '@grevy/read-model';
import { WHOLE_VALUES_PER_READ } from './limits.js';

export function wholeValues<Row extends { readonly isTruncated: boolean }>(
  rows: readonly Row[],
  access: Access,
  find: (row: Row) => Promise<Omit<Row, 'isTruncated'> | undefined>,
): Promise<readonly Row[]> {
  return assembleResult(access, async (count) => {
    const whole = async (row: Row): Promise<Row> => {
      const found = row.isTruncated ? count(await find(row)) : undefined;
      return found === undefined ? row : { ...row, ...found, isTruncated: false };
    };
    count(rows);
    const all: Row[] = [];
    while (all.length < rows.length)
      all.push(...(await Promise.all(rows.slice(all.length, all.length + WHOLE_VALUES_PER_READ).map(whole))));
    return all;
  });
}
