/** Builds the filters of searches that the server makes itself. */
import type { Comparison, Filter } from '@grevy/api';

export const where = (field: string, comparison: Comparison): Filter => ({
  kind: 'field',
  field,
  comparison,
});
export const allOf = (...filters: readonly Filter[]): Filter => ({ kind: 'all', filters });
export const anyOf = (...filters: readonly Filter[]): Filter => ({ kind: 'any', filters });
export const lacks = (field: string): Filter => where(field, { operator: '$exists', value: false });
export const is = (field: string, value: string | boolean): Filter =>
  where(field, { operator: '$eq', value });
export const isIn = (field: string, value: readonly string[]): Filter =>
  where(field, { operator: '$in', value });
