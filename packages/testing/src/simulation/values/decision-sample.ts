/** Sample inputs for the decisions of a DMN file. */
import type { JsonObject } from '@grevy/client';
import { evaluateDecision, readDmn } from '@grevy/dmn';
import { fromJson, type FeelRuntime } from '@grevy/feel';
import { descendantsOf, parseXml } from '@grevy/xml';
import { readDecisionTable } from './decision-table.js';
import { Domain } from './domain.js';
import { ExpressionReader } from './expression-reader.js';
import { sampleOf } from './sample.js';

const NUMBER_TYPES = ['number', 'integer', 'long', 'double'];

/** Returns sample inputs for which as many decisions as possible have a result. It also works for XML that is not valid DMN. */
export function sampleOfDecisions(xml: string, runtime: FeelRuntime): JsonObject {
  const bytes = new TextEncoder().encode(xml);
  const parsed = parseXml(bytes);
  if (!parsed.ok) return {};
  const read = readDmn(bytes, { isStored: true });
  const model = read.ok ? read.model : undefined;
  const variables = new Domain();
  const reader = new ExpressionReader(variables);
  /** The names that are not inputs: results of decisions, entries of contexts, and parameters. */
  const omittedNames = new Set<string>();
  for (const element of descendantsOf(parsed.document.root)) {
    const { localName, parent } = element;
    const text = element.children.find((child) => child.localName === 'text')?.text() ?? '';
    if (localName === 'decisionTable') readDecisionTable(reader, element);
    else if (localName === 'literalExpression' || localName === 'outputEntry') reader.read(text);
    else if (localName === 'inputExpression') {
      const type = element.attribute('typeRef') ?? '';
      reader.read(text, NUMBER_TYPES.includes(type) ? 'number' : type === 'boolean' ? type : undefined);
    } else if (localName === 'decision') omittedNames.add(element.attribute('id') ?? '');
    else if (
      localName === 'formalParameter' ||
      (localName === 'variable' && parent?.localName !== 'inputData')
    )
      omittedNames.add(element.attribute('name') ?? '');
  }
  reader.finish();
  const score = (sample: JsonObject): number => {
    const lookup = (name: string) =>
      Object.hasOwn(sample, name) ? fromJson(JSON.stringify(sample[name])) : undefined;
    const evaluations = model?.decisions.map((decision) =>
      evaluateDecision(model, decision, lookup, runtime),
    );
    return evaluations?.filter((evaluation) => evaluation.ok && evaluation.value !== null).length ?? 0;
  };
  const today = new Date(runtime.nowMs).toISOString().slice(0, 10);
  return sampleOf(variables, { today, allowed: new Map(), omittedNames, score });
}
