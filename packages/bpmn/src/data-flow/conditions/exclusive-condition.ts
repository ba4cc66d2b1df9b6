/** Rewrites a condition so that it is false whenever one of some other conditions is true, and otherwise keeps its result. */
import { isSameExpression } from '@grevy/feel/syntax';

/**
 * Returns a condition that is true only if `own` is true and none of `others` is. Returns undefined if it cannot be written on
 * one line.
 * @param mayBeNull whether one of `others` may have no boolean result while `own` is true
 */
export function exclusiveCondition(
  own: string,
  others: readonly string[],
  mayBeNull: boolean,
): string | undefined {
  const write = (part: (text: string) => string): string => {
    if (mayBeNull) return `if ${others.map(part).join(' or ')} then false else ${part(own)}`;
    return [...(own === 'true' ? [] : [part(own)]), ...others.map((text) => `not(${oneLine(text)})`)].join(
      ' and ',
    );
  };
  if (![own, ...others].every((text) => isSameExpression(`(${oneLine(text)})`, text))) return undefined;
  const [plain, grouped] = [write(oneLine), write((text) => `(${oneLine(text)})`)];
  return isSameExpression(plain, grouped) ? plain : grouped;
}

function oneLine(text: string): string {
  return text.replace(/[\r\n]\s*/g, ' ');
}
