/** Finds comparisons with a value that the forms, decisions and mappings never give. */
import type { Node } from '@grevy/feel/syntax';
import type { DataFlow } from '../data-flow.js';
import { kindOfLiteral } from '../literals.js';
import { kindOf, type Shape } from '../shape.js';
import type { Mistake } from './mistake.js';
import { similarNames } from './similar-names.js';
import { isMappingOfUnknownResult } from './unknown-writers.js';

export function* impossibleComparisons({ reads, models }: DataFlow): Generator<Mistake> {
  for (const placed of reads) {
    const { read, place } = placed;
    if (read.kind !== 'comparison' || read.operand.name === undefined || isMappingOfUnknownResult(placed))
      continue;
    const problem = problemOf(read.operand.shape, read.other);
    if (problem !== undefined)
      yield { kind: 'impossible-comparison', place, message: `'${read.operand.name}' ${problem}` };
    if (!models.budget.spend(8)) return;
  }
}

function problemOf(shape: Shape, other: Node): string | undefined {
  if (other.kind === 'variable' && shape.strings.has(other.name))
    return `is compared with the variable '${other.name}', which no model writes. Did you mean the string "${other.name}"?`;
  // A test for an empty field is harmless, whatever the type of the field is.
  if (other.kind !== 'literal' || other.value === '') return undefined;
  const { value } = other;
  const [kind, otherKind] = [kindOf(shape), kindOfLiteral(value)];
  if (kind === 'unknown' || kind === 'temporal' || otherKind === undefined) return undefined;
  if (kind !== otherKind) return `is of the type ${kind}, but is compared with a ${otherKind} value.`;
  if (typeof value !== 'string' || shape.strings.has(value)) return undefined;
  const isComplete = !shape.scalars.has('string');
  // Look for an inflected form of the value, as when a condition tests for "rejected" while the form offers "reject".
  const inflected = [`${value}ed`, value.replace(/ed$/, '')].find(
    (each) => isComplete && shape.strings.has(each),
  );
  const meant =
    inflected ?? similarNames(value, shape.strings).find(({ isTypo }) => isTypo || isComplete)?.name;
  return meant && `is compared with "${value}", which no model gives it. Did you mean "${meant}"?`;
}
