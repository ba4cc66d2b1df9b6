/** The built-in functions that only forms have, or that forms implement in another way. */
import { type Builtin, builtin } from '../builtins/builtin.js';
import { STEPS } from '../costs.js';
import type { EvaluationState } from '../evaluation.js';
import { chargeList, spend } from '../meter.js';
import { toPosition } from '../numbers/number.js';
import { contextOf } from '../values/context.js';
import { equal } from '../values/equality.js';
import {
  FeelContext,
  FeelFunction,
  type FeelList,
  type FeelValue,
  isList,
  isNumber,
} from '../values/value.js';
import { formString } from './texts.js';

/** The functions that are specific to forms. Each replaces any standard built-in with the same name and parameters. */
export const OWN_FUNCTIONS: readonly Builtin[] = [
  builtin('string', ['from'], ([value = null]) => formString(value)),
  builtin('string length', ['string'], ([text]) =>
    typeof text === 'string' ? codePointsOf(text).length : undefined,
  ),
  builtin('substring', ['string', 'start position'], substring),
  builtin('substring', ['string', 'start position', 'length'], substring),
  builtin('list replace', ['list', 'position', 'newItem'], listReplace),
  builtin('list replace', ['list', 'match', 'newItem'], listReplace),
  builtin('is', ['value1', 'value2'], ([left = null, right = null]) =>
    equal(left, right, { report: () => undefined }),
  ),
  builtin('get entries', ['m'], ([context]) =>
    context instanceof FeelContext ? entriesInOrder(context) : undefined,
  ),
];

export function codePointsOf(text: string): readonly string[] {
  spend(text.length * STEPS.scannedCharacter);
  chargeList(text.length);
  return Array.from(text);
}

/** Returns a substring, counted in code points. Positions outside the text are ignored. */
function substring([text, start, length = Number.MAX_SAFE_INTEGER]: FeelList): FeelValue | undefined {
  if (typeof text !== 'string' || !isNumber(start) || !isNumber(length)) return undefined;
  const position = toPosition(start);
  if (position === 0) return '';
  const rest = codePointsOf(text).slice(position > 0 ? position - 1 : position);
  return rest.slice(0, Math.max(toPosition(length), 0)).join('');
}

function listReplace(
  [list, selector, newItem = null]: FeelList,
  state: EvaluationState,
): FeelValue | undefined {
  if (!isList(list)) return undefined;
  if (selector instanceof FeelFunction) {
    spend(list.length);
    return list.map((item) => (selector.invoke([item, newItem], state) === true ? newItem : item));
  }
  const position = isNumber(selector) ? toPosition(selector) : 0;
  if (position === 0 || Math.abs(position) > list.length) return undefined;
  return list.with(position > 0 ? position - 1 : position, newItem);
}

/** Returns a context's entries in the order in which they were written, so that options built from them keep that order. */
function entriesInOrder(context: FeelContext): FeelList {
  return [...context.entries()].map(([key, value]) => contextOf(Object.entries({ key, value })));
}
