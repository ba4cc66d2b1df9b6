/**
 * Finds the warnings of a deployment: parts of its files that deploy, but are not executed or cannot work. The gateway computes
 * them, so they appear in no record (ADR 185).
 */
import { ignoredBpmnParts, type IgnoredPart, modelKindOf } from '@grevy/bpmn';
import { resultsOf } from '@grevy/protocol/file-cache';
import type { ModelWarning } from '@grevy/protocol';
import { parseXml, type XmlDocument, type XmlElement } from '@grevy/xml';
import { MAX_MODEL_WARNINGS } from '../limits.js';
import { camunda7Uses } from './camunda-7.js';
import { formWarnings, isFormFile } from './form-warnings.js';
import { ignoredDeadlines } from './ignored-deadlines.js';
import { ignoredDmnParts } from './ignored-dmn-parts.js';
import { drawnElementOf, placeOf, shortened } from './model-place.js';

export interface ModelFile {
  readonly name: string;
  readonly content: Uint8Array;
}

export interface WarnedPart extends Omit<IgnoredPart, 'kind'> {
  readonly kind?: NonNullable<IgnoredPart['kind']> | 'camunda-7';
}

/** Returns the warnings of the files, in file order. An unparsable file has no warnings, because its deployment is rejected. */
export function modelWarnings(files: readonly ModelFile[]): readonly ModelWarning[] {
  const warnings: ModelWarning[] = [];
  for (const file of files) {
    for (const warning of resultsOf(file.content)(`warnings ${file.name}`, () => firstWarningsOf(file))) {
      if (warnings.length === MAX_MODEL_WARNINGS) {
        const { resourceName } = warning;
        const message = `${resourceName}: the warnings after the first ${MAX_MODEL_WARNINGS} of this deployment are left out (MAX_MODEL_WARNINGS).`;
        return [...warnings, { resourceName, message }];
      }
      warnings.push(warning);
    }
  }
  return warnings;
}

/** Returns one more warning than a deployment reports, which shows that the rest is left out. */
function firstWarningsOf(file: ModelFile): readonly ModelWarning[] {
  const warnings: ModelWarning[] = [];
  for (const warning of warningsOf(file)) if (warnings.push(warning) > MAX_MODEL_WARNINGS) break;
  return warnings;
}

export function documentOf(content: Uint8Array): XmlDocument | undefined {
  const parsed = resultsOf(content)('document', () => parseXml(content));
  return parsed.ok ? parsed.document : undefined;
}

function* warningsOf({ name, content }: ModelFile): Generator<ModelWarning> {
  if (isFormFile(name)) {
    const resourceName = shortened(name);
    for (const { text, label: _, ...place } of formWarnings(content)) {
      const line = place.line === undefined ? '' : `, line ${place.line}`;
      yield { resourceName, ...place, message: `${resourceName}${line}: ${shortened(text)}.` };
    }
    return;
  }
  // Generic resources are skipped even if they are XML. Unlike models, they were not parsed under a budget at deployment, so
  // parsing them here could take too long.
  if (modelKindOf(content) === undefined) return;
  const document = documentOf(content);
  if (document === undefined) return;
  for (const part of warnedParts(name, document)) yield warningOf(part, shortened(name));
}

/** Yields the parts of a BPMN or DMN document that deserve a warning. The document need not be valid. */
export function* warnedParts(resourceName: string, document: XmlDocument): Generator<WarnedPart> {
  for (const [element, names] of camunda7UsesByElement(document)) {
    const text = `${[...names].join(', ')} ${names.size === 1 ? 'has' : 'have'} no effect here`;
    yield { element, text, kind: 'camunda-7' };
  }
  yield* resourceName.endsWith('.dmn') ? ignoredDmnParts(document) : ignoredBpmnParts(document);
  yield* ignoredDeadlines(document);
}

function camunda7UsesByElement(document: XmlDocument): ReadonlyMap<XmlElement, ReadonlySet<string>> {
  const uses = new Map<XmlElement, Set<string>>();
  for (const { element, name } of camunda7Uses(document)) {
    const drawn = drawnElementOf(element);
    uses.set(drawn, (uses.get(drawn) ?? new Set<string>()).add(name));
  }
  return uses;
}

function warningOf({ element, text, kind }: WarnedPart, resourceName: string): ModelWarning {
  const { line, elementId } = placeOf(element);
  const place = elementId === undefined ? `line ${line}` : `line ${line}, element '${elementId}'`;
  const afterName = kind === 'camunda-7' ? ' was made for Camunda 7:' : ',';
  const message = `${resourceName}${afterName} ${place}: ${shortened(text)}.`;
  return { resourceName, ...(elementId === undefined ? {} : { elementId }), line, message };
}
