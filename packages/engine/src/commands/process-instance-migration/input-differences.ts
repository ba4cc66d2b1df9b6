/**
 * Compares the input mappings with which an element instance was activated to those of the migration's target (spec 30 §8.6). A
 * different order counts only if it changes what a name refers to: an earlier input instead of a variable, or the reverse.
 */
import { leavesOf, mappedTargetsOf, originOf, type MappedRead, type MappedTarget } from '@grevy/bpmn';
import { isSameExpression } from '@grevy/feel/syntax';
import type { MigrationRemedy } from '@grevy/protocol';
import type { ExecutableElement } from '../../elements/element.js';
import type { Declaration } from './declared-properties.js';
import type { Difference } from './differences.js';
import type { MappedInstance } from './migration.js';

export interface InputComparison {
  readonly kept: readonly MappedTarget[];
  readonly wanted: readonly MappedTarget[];
  /** The inputs and nested fields of the target process that are new, or differ in their expression, reads or fields. */
  readonly changed: ReadonlySet<MappedTarget>;
  /**
   * Maps each input mapping or nested field of the target process to its counterpart with the same path in the source process.
   */
  readonly formerOf: ReadonlyMap<MappedTarget, MappedTarget>;
  /** One finding for each input whose own mapping differs. An input that only reads a changed input has none. */
  readonly findings: readonly Pick<Difference, 'name' | 'kept' | 'target'>[];
}

interface KnownComparison {
  readonly source: ExecutableElement;
  readonly notesKey: string;
  readonly comparison: InputComparison;
  notesToWrite?: readonly Declaration[];
}

/** Caches the last comparison for each target element, because the instances of a loop or batch repeat the same comparison. */
const LAST_COMPARISONS = new WeakMap<ExecutableElement, KnownComparison>();

export function compareInputs(mapped: MappedInstance): InputComparison {
  return knownComparison(mapped).comparison;
}

export function inputDifferences(
  mapped: MappedInstance,
  remedy: MigrationRemedy | undefined,
): readonly Difference[] {
  if (remedy === undefined) return [];
  const { instance, target } = mapped;
  const known = knownComparison(mapped);
  const notes = (known.notesToWrite ??= notesOf(known.comparison));
  return known.comparison.findings.map((finding, index) => ({
    ...finding,
    ownerKey: instance.key,
    elementId: target.id,
    property: 'INPUT',
    remedy,
    remedyElementId: target.id,
    // All differences in the input mappings have one common remedy. So the old mappings that the migration has to store are
    // attached to the first difference only.
    notes: index === 0 ? notes : [],
  }));
}

function knownComparison({ instance, source, target }: MappedInstance): KnownComparison {
  const notes = instance.keptDeclarations.filter(({ property }) => property === 'INPUT');
  const notesKey = JSON.stringify(notes.map(({ name, text }) => [name, text]));
  const last = LAST_COMPARISONS.get(target);
  if (last?.source === source && last.notesKey === notesKey) return last;
  const known = {
    source,
    notesKey,
    comparison: comparisonOf(withNotes(inputsOf(source), notes), inputsOf(target)),
  };
  LAST_COMPARISONS.set(target, known);
  return known;
}

function inputsOf(element: ExecutableElement): readonly MappedTarget[] {
  return mappedTargetsOf('inputMappings' in element ? element.inputMappings : undefined);
}

/**
 * Returns the input mappings with which an element instance was activated. They are the current model's mappings, overridden by
 * `notes`, the old mappings that earlier migrations have stored. The result has the order of `notes` only if `notes` covers every
 * input of the model.
 */
function withNotes(model: readonly MappedTarget[], notes: readonly Declaration[]): readonly MappedTarget[] {
  if (notes.length === 0) return model;
  const noted = new Map(notes.map(({ name, text }) => [name, text]));
  const declared = new Map(model.map((input) => [input.name, textOf(input)]));
  const isComplete = model.every(({ name }) => noted.has(name));
  const first = [...noted].filter(([name]) => isComplete || !declared.has(name));
  const inputs = [...new Map([...first, ...declared, ...noted])].filter(([, text]) => text !== '');
  return mappedTargetsOf({ targets: inputs.map(([name, text]) => ({ name, source: text.slice(1) })) });
}

/**
 * Returns the old input mappings that a migration must store, so that `withNotes` can reconstruct them later. Usually it is
 * enough to store the mappings that differ in the target process. If that would lose the original order, all mappings are stored.
 */
function notesOf({ kept, wanted, findings }: InputComparison): readonly Declaration[] {
  if (findings.length === 0) return [];
  const texts = new Map(kept.map((input) => [input.name, textOf(input)]));
  const notesFor = (names: Iterable<string>): readonly Declaration[] =>
    [...names].map((name) => ({ property: 'INPUT', name, text: texts.get(name) ?? '' }));
  const differing = notesFor(findings.map(({ name }) => name));
  if (comparisonOf(withNotes(wanted, differing), kept).changed.size === 0) return differing;
  return notesFor(new Set([...kept, ...wanted].map(({ name }) => name)));
}

function comparisonOf(kept: readonly MappedTarget[], wanted: readonly MappedTarget[]): InputComparison {
  const [keptByName, wantedByName] = [byName(kept), byName(wanted)];
  const formerOf = new Map<MappedTarget, MappedTarget>();
  const rewritten = new Set<MappedTarget>();
  const redirected = new Map<MappedTarget, readonly Redirection[]>();
  const visit = (former: MappedTarget | undefined, input: MappedTarget): void => {
    const formerFields = byName(former?.fields ?? []);
    if (former !== undefined) formerOf.set(input, former);
    if (former === undefined || !hasSameForm(former, input)) rewritten.add(input);
    else if (input.fields.length === 0) redirected.set(input, redirectionsOf(former, input));
    for (const field of input.fields) visit(formerFields.get(field.name), field);
  };
  for (const input of wanted) visit(keptByName.get(input.name), input);

  const isRewritten = (input: MappedTarget): boolean =>
    rewritten.has(input) || input.fields.some(isRewritten);
  // An input mapping that was added or removed is reported on its own. Other mappings that merely read its variable are therefore
  // not reported as well.
  const isMoved = ({ name }: Redirection) => keptByName.has(name) === wantedByName.has(name);
  const findings = [...new Set([...keptByName.keys(), ...wantedByName.keys()])].flatMap((name) => {
    const [former, input] = [keptByName.get(name), wantedByName.get(name)];
    const texts = { name, kept: textOf(former), target: textOf(input) };
    if (input === undefined || isRewritten(input)) return texts;
    const moved = leavesOf([input])
      .flatMap((leaf) => redirected.get(leaf) ?? [])
      .find(isMoved);
    if (moved === undefined) return [];
    return { name, kept: withRead(texts.kept, moved.before), target: withRead(texts.target, moved.after) };
  });
  const withOtherReads = [...redirected].flatMap(([leaf, reads]) => (reads.length > 0 ? leaf : []));
  return { kept, wanted, changed: new Set([...rewritten, ...withOtherReads]), formerOf, findings };
}

/** Whether two inputs have the same expression or, for contexts, the same field names in any order. */
function hasSameForm(former: MappedTarget, input: MappedTarget): boolean {
  if (former.fields.length + input.fields.length === 0) return isSameExpression(former.source, input.source);
  const names = byName(former.fields);
  return names.size === input.fields.length && input.fields.every(({ name }) => names.has(name));
}

/** A name in an unchanged expression that refers to a different input or variable in the target. */
interface Redirection {
  readonly name: string;
  readonly before: MappedRead;
  readonly after: MappedRead;
}

/**
 * Returns the names in an input mapping's expression that change their meaning through the migration. For example, a name that
 * meant a variable may then mean the result of an earlier input mapping. The name is omitted if its value stays the same, as when
 * that mapping only copies `iban` to `iban`.
 */
function redirectionsOf(former: MappedTarget, input: MappedTarget): readonly Redirection[] {
  return input.reads.flatMap((after, index) => {
    const before = former.reads[index] ?? after;
    if (JSON.stringify(namedBy(before)) === JSON.stringify(namedBy(after))) return [];
    const [from, to] = [before, after].map((passes) => JSON.stringify(originOf({ passes }) ?? null));
    return from === to && from !== 'null' ? [] : { name: after.path[0] ?? '', before, after };
  });
}

/**
 * If an expression reads the result of an earlier input mapping, returns the path of that mapping's target. Returns an empty path
 * if it reads an ordinary variable.
 */
function namedBy({ path, target, rest }: MappedRead): readonly string[] {
  return target?.path.slice(0, target.path.length + rest.length + 1 - path.length) ?? [];
}

function withRead(text: string, read: MappedRead): string {
  const subject =
    read.target === undefined ? `variable ${read.path[0] ?? ''}` : `input ${namedBy(read).join('.')}`;
  return `${text} (reads the ${subject})`;
}

function textOf(input: MappedTarget | undefined): string {
  return input === undefined ? '' : `=${input.source}`;
}

function byName(targets: readonly MappedTarget[]): ReadonlyMap<string, MappedTarget> {
  return new Map(targets.map((target) => [target.name, target]));
}
