/** Reads the values that a BPMN or DMN file produces by itself, and that are therefore no copies of masked variables. */
import { parseXml, type XmlElement } from '@grevy/xml';
import { scalarsIn } from './json-tokens.js';
import type { MaskedNames } from './masked-names.js';

/** A string of FEEL, a name in backticks, or a plain name. */
const FEEL_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|`([^`]*)`|([\p{L}_$][\p{L}\p{N}_$]*)/gu;

const ARITHMETIC = /[-+*/]|\b(?:sum|product|mean|count)\s*\(/;

const VALUE_ATTRIBUTES = [
  'source',
  'expression',
  'value',
  'errorCode',
  'assignee',
  'candidateUsers',
  'candidateGroups',
];

export interface ModelSources {
  readonly constants: readonly string[];
  /** The variables that are calculated without naming a masked one. */
  readonly computedNames: readonly string[];
  /** Whether a mapping may copy the code or the message of a BPMN error into a variable. */
  readonly readsCaughtErrors: boolean;
}

export function namesIn(expression: string): readonly string[] {
  return [...expression.matchAll(FEEL_TOKEN)].flatMap(([, quoted, plain]) => quoted ?? plain ?? []);
}

export function modelSourcesOf(file: Uint8Array, names: MaskedNames): ModelSources {
  const parsed = parseXml(file);
  const elements = parsed.ok ? [parsed.document.root] : [];
  const isComputed = new Map<string, boolean>();
  // The loop also visits the elements that it adds.
  for (const element of elements) {
    for (const child of element.children) elements.push(child);
    const target = element.attribute('target') ?? element.attribute('resultVariable');
    const expression = element.attribute('source') ?? element.attribute('expression') ?? '';
    if (target === undefined || isComputed.get(target) === false) continue;
    if (namesIn(expression).some((name) => names.has(name))) isComputed.set(target, false);
    else if (ARITHMETIC.test(expression)) isComputed.set(target, true);
  }
  return {
    constants: elements.flatMap(constantsOf),
    computedNames: [...isComputed.keys()].filter((name) => isComputed.get(name) === true),
    readsCaughtErrors: elements.some(
      (element) => element.attribute('source')?.includes('caught error') === true,
    ),
  };
}

function constantsOf(element: XmlElement): readonly string[] {
  if (element.localName === 'conditionExpression' || element.localName === 'text')
    return scalarsIn(element.text());
  return VALUE_ATTRIBUTES.flatMap((name) => element.attribute(name) ?? []).flatMap((value) =>
    value.startsWith('=') ? scalarsIn(value) : [value, ...value.split(',').map((item) => item.trim())],
  );
}
