/**
 * All mappings of one direction become one FEEL context expression (spec 10 §5.3.1).
 *
 * Input targets build fresh contexts. Output targets that are nested keep the other entries of the variable that they
 * write into, at every level: `a.b` becomes `{a:if (a != null) then context merge(a,{b:…}) else {b:…}}`.
 */
import { CAUGHT_ERROR, instanceCalls, readExpression, secretNamesOf } from '@grevy/feel/syntax';
import type { XmlElement } from '@grevy/xml';
import { extensionOf, isZeebe, type BpmnDocument } from '../document/bpmn-document.js';
import { featureOf8_10, featureOf8_9 } from '../document/semantics.js';
import { isFeel } from '../expression/expression-compiler.js';
import { feelTextOf } from '../expression/feel-text.js';
import { BPMN_LIMIT_MESSAGES, BPMN_LIMITS } from '../limits.js';
import type { VariableMapping } from '../model/variable-mapping.js';
import { BuildFailure } from './build-failure.js';
import type { ModelExpressions } from './model-expressions.js';

const INPUTS_WITHOUT_SOURCE = featureOf8_9('input mappings without a source');
const TRAILING_COMMENTS = featureOf8_9('mappings that end in a comment');
const SECRETS = featureOf8_10('references to secrets');

export type Direction = 'input' | 'output';

export function variableMapping(
  element: XmlElement,
  direction: Direction,
  expressions: ModelExpressions,
  document: BpmnDocument,
): VariableMapping | undefined {
  const mappings =
    extensionOf(element, 'ioMapping')?.children.filter((child) => isZeebe(child, direction)) ?? [];
  if (mappings.length === 0) return undefined;
  const targets: TargetTree = new Map();
  for (const mapping of mappings) {
    const path = (mapping.attribute('target') ?? '').split('.');
    addTarget(targets, path, sourceText(mapping.attribute('source'), document));
  }
  const text = contextText(targets, direction, []);
  const result = expressions.tryRead(`=${text}`);
  if (!result.ok || result.expression.kind !== 'feel') {
    throw new BuildFailure(result.ok ? `Malformed variable mapping '${text}'` : result.message, element);
  }
  const names = direction === 'input' ? secretNamesOf(text) : [];
  const secretNames = names.length > 0 && document.semantics.enables(SECRETS) ? names : [];
  const entries = [...targets].map(([name, target]) => ({
    name,
    source: typeof target === 'string' ? target : nestedText(target, direction, [name]),
  }));
  const readsCaughtError = instanceCalls(text, 'expression').some(({ name }) => name === CAUGHT_ERROR);
  return { text, compiled: result.expression.compiled, targets: entries, secretNames, readsCaughtError };
}

/**
 * A tree of mapping targets. Each key is one segment of a target's path, and maps to the text of a source or to the nested
 * targets.
 */
type TargetTree = Map<string, string | TargetTree>;

/**
 * Adds a target to the tree. A target with the same path as an earlier one replaces that one's source, but keeps its position.
 */
function addTarget(targets: TargetTree, path: readonly string[], source: string): void {
  const [head = '', ...rest] = path;
  if (rest.length === 0) {
    targets.set(head, source);
    return;
  }
  const existing = targets.get(head);
  const below: TargetTree = existing instanceof Map ? existing : new Map<string, string | TargetTree>();
  targets.set(head, below);
  addTarget(below, rest, source);
}

/**
 * Returns the FEEL text of a mapping's source. A static source is always a string. An input without a source is null, or an empty
 * string under the semantics before 8.9.
 */
function sourceText(source: string | undefined, document: BpmnDocument): string {
  if (!source) return document.semantics.enables(INPUTS_WITHOUT_SOURCE) ? 'null' : '""';
  if (!isFeel(source)) return feelTextOf(source);
  const text = source.slice(1);
  return endsInLineComment(text) && document.semantics.enables(TRAILING_COMMENTS) ? `${text}\n` : text;
}

/**
 * Whether a FEEL source ends in a `//` comment, which would swallow the rest of the generated context. Only the parser can
 * distinguish a comment from `//` in a string.
 */
function endsInLineComment(text: string): boolean {
  return text.includes('//', text.lastIndexOf('\n') + 1) && !readExpression(`[${text}]`).ok;
}

function contextText(targets: TargetTree, direction: Direction, path: readonly string[]): string {
  const entries: string[] = [];
  let length = 2;
  for (const [name, target] of targets) {
    const entry = `${name}:${typeof target === 'string' ? target : nestedText(target, direction, [...path, name])}`;
    length += entry.length + 1;
    if (length > BPMN_LIMITS.maxMappingLength) throw new BuildFailure(BPMN_LIMIT_MESSAGES.mappingLength);
    entries.push(entry);
  }
  return `{${entries.join(',')}}`;
}

function nestedText(targets: TargetTree, direction: Direction, path: readonly string[]): string {
  const context = contextText(targets, direction, path);
  if (direction === 'input') return context;
  const variable = path.join('.');
  return `if (${variable} != null) then context merge(${variable},${context}) else ${context}`;
}
