/** Checks that no request fails with 500 or INTERNAL, that no instance is banned, and that no error is logged. */
import { type Oracle, Violation, withoutValues } from '../oracle.js';
import type { Product } from '../product.js';

export const FAILURES: readonly (number | string)[] = [500, 502, 'INTERNAL', 'UNKNOWN', 'DATA_LOSS'];

export function errorsOracle(product: Product): Oracle {
  let checkedRecords = 0;
  const inspect = (): void => {
    for (const { recordType, valueType, value, rejectionType, rejectionReason } of product.records.slice(
      checkedRecords,
    )) {
      if (recordType === 'EVENT' && valueType === 'ERROR') {
        const rule = `no instance is banned, but: ${withoutValues(value.exceptionMessage)}`;
        throw new Violation(rule, `${value.exceptionMessage}\n${value.stacktrace}`);
      }
      if (rejectionType === 'PROCESSING_ERROR') {
        throw new Violation(`no command fails, but: ${withoutValues(rejectionReason)}`, rejectionReason);
      }
    }
    checkedRecords = product.records.length;
    const [logged] = product.loggedErrors;
    if (logged !== undefined)
      throw new Violation(`no error is logged, but: ${withoutValues(logged.message)}`, logged.detail);
  };
  return {
    afterCall({ request, response: { status, body } }) {
      if (FAILURES.includes(status))
        throw new Violation(`${request.operation} does not give ${status}`, JSON.stringify(body));
      inspect();
    },
    inspect,
  };
}
