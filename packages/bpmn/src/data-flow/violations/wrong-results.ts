/** Finds expressions whose result raises an incident where it is used, such as a condition that can be null. */
import type { ExpectedResult } from '../../warnings/failing-constants.js';
import type { ContractFlow } from '../contract-flow.js';
import { ACCEPTED_KINDS } from '../mistakes/wrong-types.js';
import { asStored, kindOf, kindsOf, type Shape } from '../shape.js';
import { formatKinds } from './misfits.js';
import { listed, type Violation } from './violation.js';

const NULLABLE: readonly ExpectedResult[] = ['assignee', 'business-id', 'task-date'];

export function* wrongResults(flow: ContractFlow): Generator<Violation> {
  for (const by of flow.models.elements) {
    for (const text of by.texts) {
      const accepted = ACCEPTED_KINDS[text.expected];
      const position = flow.positionOfRead({ by, text });
      if (text.feel === undefined || accepted.length === 0 || position === undefined) continue;
      // An expression may give null if its attribute allows that. The condition of a conditional event may give null too, because
      // the event then just keeps waiting. Null is also accepted if it comes from a variable whose writing element was skipped,
      // because another check reports that.
      let mayBeNull = NULLABLE.includes(text.expected) || text.name === 'condition';
      const nullable = new Set<string>();
      let isUnproven = false;
      const { shape } = flow.evaluate(by, text, (read) => {
        if (read.kind !== 'variable' || read.value === undefined) return;
        isUnproven ||= read.isConditional === true || read.value.tested.length > 0;
        mayBeNull ||= read.value.presence === 'skipped';
        if (!read.isGuarded && read.value.shape.scalars.has('null')) nullable.add(`'${read.name}'`);
      });
      const problem = problemOf(asStored(shape), text.expected, mayBeNull, [...nullable]);
      if (problem === undefined) continue;
      const needed = text.expected === 'strings' ? 'a list of strings' : formatKinds(accepted);
      const message = `${text.name} needs ${needed}, but the expression ${problem}.`;
      yield {
        kind: 'type-mismatch',
        place: { file: by.file, xml: text.xml },
        message,
        position,
        isUnproven: isUnproven && shape.scalars.has('null'),
      };
    }
  }
}

function problemOf(
  shape: Shape,
  expected: ExpectedResult,
  mayBeNull: boolean,
  nullable: readonly string[],
): string | undefined {
  const kinds = kindsOf(shape);
  if (kinds.size > 0 && !kinds.has('unknown') && !ACCEPTED_KINDS[expected].some((kind) => kinds.has(kind)))
    return `gives ${formatKinds(kinds)}`;
  if (shape.scalars.has('null') && !mayBeNull)
    return `gives null if ${listed(nullable, ' or ') || 'a value in it'} is absent or null`;
  const item = shape.item && expected === 'strings' ? kindOf(shape.item) : 'unknown';
  return item === 'unknown' || item === 'string' ? undefined : `gives a list with ${formatKinds([item])}`;
}
