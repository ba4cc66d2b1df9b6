/**
 * Compares the results of an old form or called instance, which a running instance keeps, with the results that the process
 * expects from the current version.
 */
import { Budget } from '../budget.js';
import { catchersOf } from '../caught-errors.js';
import type { ElementData } from '../element-data.js';
import { Inference } from '../inference.js';
import { literalOf } from '../literals.js';
import { allows, isUnknown, kindsOf, optionsOf, union, UNKNOWN, type Fields, type Shape } from '../shape.js';
import type { Write } from '../variable.js';
import { formatKinds } from '../violations/misfits.js';
import { thrownBy, type KeptLink } from './kept-model.js';
import type { Need } from './needs.js';
import type { Outlook } from './outlook.js';
import type { RunningFlow } from './running-flow.js';

export interface KeptMisfit {
  /** The user task or call activity that keeps the old form or called instance. */
  readonly by: ElementData;
  /** A sentence that describes the mismatch. It begins with the word "It", which stands for the old form or called instance. */
  readonly message: string;
  /**
   * Whether the mismatch is certainly a mistake for an element that reads the result. If false, the old form or called process
   * merely returns something different from its current version.
   */
  readonly isProven: boolean;
}

type Difference = Omit<KeptMisfit, 'by'>;

export function keptMisfits(
  link: KeptLink,
  outlook: Outlook,
  needs = outlook.version.needs,
): readonly KeptMisfit[] {
  const { version, state } = outlook;
  const by = elementOf(link, version);
  if (by === undefined) return [];
  const { results } = link.model;
  const isFromLink = (write: Write): boolean =>
    write.by === by
      ? write.source === undefined && write.point.stage === 'result'
      : version.callsTo(write.by.process).includes(by);
  const oldNames = [...results.keys()].filter((name) => !version.flow.writes.get(name)?.some(isFromLink));
  const found = [...uncaughtEvents(link, by, version)];
  for (const need of needs) {
    const writes = need.writes.filter(isFromLink);
    const isInside = version.callsTo(need.by.process).includes(by);
    const isShownOnly = need.place.field !== undefined && need.isOptional;
    if (writes.length === 0 || isInside || isShownOnly || !outlook.reaches(need)) continue;
    const kept = results.get(need.name)?.shape;
    if (kept !== undefined) {
      const expected = need.input?.shape ?? union(writes.flatMap(({ infer }) => infer?.() ?? []));
      found.push(...differences([need.name], kept, expected, need, version, results));
      continue;
    }
    const isRenamed = oldNames.length > 0;
    const readsOldName = version.needs.some((other) => other.by === need.by && oldNames.includes(other.name));
    const copes = need.isOptional && (readsOldName || (need.input !== undefined && !isRenamed));
    const isPresent = state.variables.includes(need.name);
    const missing = unwritten(need.name, need, isRenamed);
    // The old form or process does not write this variable. If the instance already has it, that is not certainly a mistake,
    // because the existing value may be the intended one.
    if (!copes && (isRenamed || !isPresent))
      found.push({ ...missing, isProven: missing.isProven && !isPresent });
  }
  return [...new Map(found.map((each) => [each.message, { ...each, by }])).values()];
}

/**
 * Returns the model data of the user task or call activity in which a running instance still uses an old form or an old called
 * instance. Returns undefined if the current version of the process does not have that element.
 */
export function elementOf(
  { calledProcessId, elementId }: KeptLink,
  { flow, process }: RunningFlow,
): ElementData | undefined {
  const owner =
    calledProcessId === null
      ? process
      : flow.models.processes.find((each) => each !== process && each.id === calledProcessId);
  const element = owner?.elementsById.get(elementId);
  return element && flow.dataOf('innerActivity' in element ? element.innerActivity : element);
}

function formatReader({ by, point }: Need): string {
  return by.element === by.process && point.stage === 'exit'
    ? 'a caller of the target'
    : `'${by.element.id}'`;
}

function unwritten(name: string, need: Need, isRenamed: boolean): Difference {
  return {
    message: `It does not write '${name}', which ${formatReader(need)} expects.`,
    isProven: isRenamed || !need.isOptional,
  };
}

function* differences(
  path: readonly string[],
  kept: Shape,
  expected: Shape,
  need: Need,
  version: RunningFlow,
  results: Fields,
): Generator<Difference> {
  if (isUnknown(kept) || isUnknown(expected)) return;
  const [name, reader, isInput] = [path.join('.'), formatReader(need), need.input !== undefined];
  const tested = version.flow.reads.flatMap(({ read, place }) =>
    read.kind === 'comparison' && !place.field && read.operand.name === path.at(-1)
      ? (literalOf(read.other) ?? [])
      : [],
  );
  const [kinds, expectedKinds] = [[...kindsOf(kept)], kindsOf(expected)];
  if (!kinds.some((kind) => expectedKinds.has(kind))) {
    const demanded: readonly string[] = tested.map((literal) => typeof literal);
    yield {
      message: `It writes '${name}' as ${formatKinds(kinds)}, but ${reader} expects ${formatKinds(expectedKinds)}.`,
      isProven:
        isInput ||
        (demanded.length > 0 && !kinds.some((kind) => demanded.includes(kind))) ||
        breaksOperation(need, version, results),
    };
    return;
  }
  const isNamed = (option: string | number | boolean): boolean =>
    tested.includes(option) || need.feel?.includes(JSON.stringify(option)) === true;
  for (const option of optionsOf(kept))
    if (!allows(expected, option) && (isInput || !isNamed(option)))
      yield {
        message: `It can set '${name}' to ${JSON.stringify(option)}, which ${reader} does not expect.`,
        isProven: isInput || optionsOf(expected).some((each) => isNamed(each) && !allows(kept, each)),
      };
  if (kept.item && expected.item) yield* differences(path, kept.item, expected.item, need, version, results);
  if (!kept.object || !expected.object) return;
  const { fields } = expected.object;
  const isRenamed = [...kept.object.fields.keys()].some((key) => !fields.has(key));
  for (const [key, field] of fields) {
    if (!isInput && !version.needs.some(({ feel }) => feel?.includes(key))) continue;
    const keptField = kept.object.fields.get(key);
    // A form may submit only some fields of an object, while the others come from an earlier step. So a field that the old form
    // lacks counts as missing only if the current version of the form submits it.
    const isMissing = kept.object.extent !== 'partial' || submitsField(need, [...path, key]);
    if (keptField) yield* differences([...path, key], keptField.shape, field.shape, need, version, results);
    else if (isMissing && !(isInput && field.isOptional)) yield unwritten(`${name}.${key}`, need, isRenamed);
  }
}

/**
 * After a migration, an instance may keep an old form or called process. Returns whether its result has the wrong type for an
 * operator or function in an expression. The result is false if the expression may expect that type, because the operation is
 * conditional or the process tests the variable with `instance of`.
 */
function breaksOperation({ name, by, place, feel }: Need, { needs }: RunningFlow, results: Fields): boolean {
  const isTypeTested = needs.some((other) => other.name === name && other.feel?.includes('instance of'));
  if (feel === undefined || place.field || isTypeTested) return false;
  // The expression's other variables may come from either the old or the current version, so each gets the union of both types.
  const others = needs
    .filter((other) => other.by === by && other.place.xml === place.xml)
    .map(
      (other) =>
        [other.name, { shape: union([other.shape, results.get(other.name)?.shape ?? other.shape]) }] as const,
    );
  const mismatchesWith = (shape = UNKNOWN): number => {
    let count = 0;
    new Inference(new Budget(), ({ kind, isConditional }) => {
      if (kind === 'operand' && isConditional !== true) count++;
    }).expression(feel, { parent: undefined, fields: new Map(others).set(name, { shape }) });
    return count;
  };
  return mismatchesWith(results.get(name)?.shape) > mismatchesWith(UNKNOWN);
}

function submitsField({ writes }: Need, [name = '', ...keys]: readonly string[]): boolean {
  return writes.some(({ by }) =>
    keys.reduce(
      (field, key) => (field?.shape.item ?? field?.shape)?.object?.fields.get(key),
      by.form?.submitted('partial').get(name),
    ),
  );
}

/**
 * Finds the errors and escalations that the old version of a called process can throw, and that the caller does not catch. Codes
 * that the current version throws too are skipped, because an outer caller may catch them or the incident may be intended.
 */
function* uncaughtEvents(
  { model }: KeptLink,
  { element }: ElementData,
  { flow }: RunningFlow,
): Generator<Difference> {
  const called = flow.exchanges.calledBy(element);
  const expected = called ? thrownBy(called) : model.thrown;
  const isCaught = ({ type, code }: (typeof expected)[number]): boolean =>
    catchersOf([element], type, code, () => []).length > 0;
  for (const { type, code } of model.thrown) {
    if (!isCaught({ type, code }) && !expected.some((each) => each.type === type && each.code === code))
      yield {
        message: `It can throw the ${type.toLowerCase()} '${code}', which the calling process does not catch.`,
        isProven: expected.some(isCaught),
      };
  }
}
