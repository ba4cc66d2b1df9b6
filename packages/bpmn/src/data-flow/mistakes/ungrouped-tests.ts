/** Finds conditions such as `tier in ["a", "b"] and total > 5`, in which FEEL parses everything after `in` as a single test. */
import type { DataFlow } from '../data-flow.js';
import type { Mistake } from './mistake.js';

export function* ungroupedTests({ reads }: DataFlow): Generator<Mistake> {
  for (const { read, place } of reads) {
    if (read.kind !== 'ungrouped-test') continue;
    const { operand, operator } = read;
    const name = operand.name ?? 'x';
    yield {
      kind: 'ungrouped-test',
      place,
      message:
        `FEEL reads \`${name} in A ${operator} B\` as \`${name} in (A ${operator} B)\`, so this expression does not check whether the value is in A. ` +
        `Write \`(${name} in A) ${operator} B\`.`,
      isCertain: true,
    };
  }
}
