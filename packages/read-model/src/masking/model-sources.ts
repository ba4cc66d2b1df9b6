/** Reads the values that a BPMN or DMN file produces by itself, and that are therefore not copies of masked variables. */
import { createHash } from 'node:crypto';
import { inflateRawSync } from 'node:zlib';
import { BoundedMap } from '@grevy/runtime';
import { parseXml, type XmlElement } from '@grevy/xml';
import { MAX_KEPT_MODEL_BYTES, MAX_KEPT_MODEL_SOURCES } from '../limits.js';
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
  /** The variables that the model calculates without referring to a masked variable. */
  readonly computedNames: readonly string[];
  /** Whether a mapping may copy the code or the message of a BPMN error into a variable. */
  readonly readsCaughtErrors: boolean;
}

export function namesIn(expression: string): readonly string[] {
  return [...expression.matchAll(FEEL_TOKEN)].flatMap(([, quoted, plain]) => quoted ?? plain ?? []);
}

/**
 * Caches the result of `modelSourcesOf`, because parsing a model takes longer than masking a whole page of results. The cache key
 * is a hash of the file, because resource keys are reused after a purge.
 */
const keptSources = new BoundedMap<string, ModelSources>(MAX_KEPT_MODEL_SOURCES);

/**
 * Analyses a BPMN or DMN file for values that are safe to show unmasked: its constants, and the variables that it computes
 * without reading a masked variable.
 * @param content the compressed file, as it is stored
 */
export function modelSourcesOf(content: Uint8Array, names: MaskedNames): ModelSources {
  const id = `${createHash('sha256').update(content).digest('base64')} ${names.pattern.source}`;
  const kept = keptSources.get(id);
  if (kept !== undefined) return kept;
  const file = inflateRawSync(content);
  const sources = readSources(file, names);
  if (file.length <= MAX_KEPT_MODEL_BYTES) keptSources.set(id, sources);
  return sources;
}

function readSources(file: Uint8Array, names: MaskedNames): ModelSources {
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
    constants: [...new Set(elements.flatMap(constantsOf))],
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
