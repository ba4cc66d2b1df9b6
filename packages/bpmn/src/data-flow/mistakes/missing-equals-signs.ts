/** Finds static texts of a process that were meant as expressions, such as `assignee="started by()"`. */
import { instanceCalls, missingFunctions, readExpression } from '@grevy/feel/syntax';
import { BPMN_LIMITS } from '../../limits.js';
import type { DataFlow } from '../data-flow.js';
import type { ElementData, ModelText } from '../element-data.js';
import { Inference } from '../inference.js';
import type { Read } from '../scope.js';
import { kindOf, type Shape } from '../shape.js';
import { syntaxTreeOf } from '../syntax-tree.js';
import type { Mistake } from './mistake.js';

/**
 * Matches the expression syntax of Camunda 7 and of templates, except `{{secrets.NAME}}`, which connectors resolve themselves.
 */
const FOREIGN_EXPRESSION = /^(?:[$#]\{([^{}]+)\}|\{\{(?!\s*secrets\.)([^{}]+)\}\})$/;
/**
 * Matches a text that is meant as a name although it parses: FEEL reads `pay-claim` as a subtraction, and `orders/new` as a
 * division.
 */
const PLAIN_NAME = /^[\p{L}\p{N}_./*-]+$/u;

export function* missingEqualsSigns(flow: DataFlow): Generator<Mistake> {
  const readNames = new Set(flow.reads.flatMap(({ read }) => (read.kind === 'variable' ? read.name : [])));
  for (const by of flow.models.elements) {
    for (const text of by.texts) {
      if (text.feel !== undefined || text.text.length > BPMN_LIMITS.maxJudgedConstantLength) continue;
      const written = text.text.trim();
      const [, juel, template] = FOREIGN_EXPRESSION.exec(written) ?? [];
      const feel = (juel ?? template ?? written.replace(/^=/, '')).trim();
      if (feel === '') continue;
      const isCertain = cannotBeStatic(feel, text);
      if (!isCertain && feel === written && !looksLikeFeel(text, by, flow, readNames)) continue;
      const { shape } = new Inference(flow.models.budget).expression(feel, flow.scopesOf(by).local);
      const meant = text.expected === 'strings' && kindOf(shape) === 'string' ? `[${feel}]` : feel;
      yield {
        kind: 'missing-equals-sign',
        place: { file: by.file, xml: text.xml },
        message: `${text.name} '${text.text}' does not begin with '=', so it is a plain string and is not evaluated. Did you mean '=${meant}'?`,
        isCertain,
      };
    }
  }
}

/**
 * Whether a text without a leading `=` must have been meant as a FEEL expression. For example, a completion condition is never a
 * static string, and no user or group has a name that looks like a function call or a list.
 */
function cannotBeStatic(feel: string, { xml, name }: ModelText): boolean {
  if (name === 'completionCondition') return true;
  if (/\w\(/.test(feel) && instanceCalls(feel, 'expression').length > 0) return true;
  return (
    xml.localName === 'assignmentDefinition' &&
    (callsBuiltIn(feel) || (/^\[\s*"/.test(feel) && readExpression(feel).ok))
  );
}

function callsBuiltIn(feel: string): boolean {
  const hasCall = /\w\(/.test(feel.replace(/"[^"]*"/g, ''));
  return hasCall && readExpression(feel).ok && missingFunctions(feel, 'expression', () => false).length === 0;
}

function looksLikeFeel(
  text: ModelText,
  by: ElementData,
  flow: DataFlow,
  readNames: ReadonlySet<string>,
): boolean {
  const feel = text.text.trim();
  if (!flow.models.budget.spend(feel.length / 4) || !syntaxTreeOf(text).ok) return false;
  if (callsBuiltIn(feel)) return true;
  const isAssignment = text.xml.localName === 'assignmentDefinition';
  if (!PLAIN_NAME.test(feel) && (isAssignment ? /["[]/ : /"\s*\+|\+\s*"/).test(feel)) return true;
  const reads: Read[] = [];
  const inference = new Inference(flow.models.budget, (read) => reads.push(read));
  const { shape, name } = inference.modelText(text, flow.scopeOf(text, flow.scopesOf(by)));
  const isKnown = (read: Read): boolean =>
    read.kind === 'variable'
      ? read.found !== undefined
      : read.kind !== 'missing-field' || (isAssignment && kindOf(read.owner.shape) === 'unknown');
  if (reads.length === 0 || !reads.every(isKnown))
    return feel === text.xml.attribute('target') && /\p{Ll}\p{Lu}/u.test(feel);
  if (!PLAIN_NAME.test(feel)) return true;
  return name !== undefined && meansVariable(text, shape, readNames.has(feel));
}

/**
 * Whether a static text was probably meant as a variable. A matching name alone is not enough, because a job type, a group or a
 * constant may have the name of a variable.
 */
function meansVariable({ xml, name, text, expected }: ModelText, shape: Shape, isRead: boolean): boolean {
  const kind = kindOf(shape);
  if (name === 'source')
    return (
      /\.|\p{Ll}\p{Lu}/u.test(text) ||
      kind === 'number' ||
      xml.attribute('target')?.split('.').at(-1) === text
    );
  if (kind === 'boolean' || kind === 'object') return false;
  if (name === 'candidateGroups')
    return !isRead || text.includes('.') || (shape.item ?? shape).strings.size > 0;
  if (expected === 'string' || expected === 'job-type')
    return !isRead && /\p{Ll}(?:Id|Type|Name|Code)$/u.test(text) && name !== 'decisionId';
  return true;
}
