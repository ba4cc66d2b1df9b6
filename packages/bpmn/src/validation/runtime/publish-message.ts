/** Validates the expressions of `zeebe:publishMessage`. */
import { MESSAGE_PUBLICATION } from '../../document/semantics.js';
import type { ExpressionCompiler } from '../../expression/expression-compiler.js';
import { parseInterval } from '../../timer/interval.js';
import type { Rule } from '../rule.js';
import { attributeRule } from './expression-rules.js';

export function publishMessageRule(compiler: ExpressionCompiler): Rule {
  const rule = attributeRule(compiler, {
    correlationKey: {},
    messageId: {},
    timeToLive: { checkStatic: checkStaticTimeToLive },
  });
  return (extension, document) =>
    document.semantics.enables(MESSAGE_PUBLICATION) ? rule(extension, document) : [];
}

function checkStaticTimeToLive(text: string): string | undefined {
  if (/^\d*$/.test(text) || parseInterval(text).ok) return undefined;
  return `Expected the time to live to be a duration, e.g. 'PT10M', or a number of milliseconds, but found '${text}'.`;
}
