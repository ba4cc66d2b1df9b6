/**
 * Finds mismatches in variable fields, types and enum values between a running process version and the models about to be
 * deployed.
 */
import type { ContractFlow } from '../contract-flow.js';
import type { PlacedRead } from '../data-flow.js';
import type { ElementData } from '../element-data.js';
import { literalOf } from '../literals.js';
import type { Position } from '../reaching-writes.js';
import { optionsOf, type Shape } from '../shape.js';
import type { Write } from '../variable.js';
import { misfits, type Misfit } from '../violations/misfits.js';
import { unhandledOptions } from '../violations/unhandled-options.js';
import { unmetNeeds } from '../violations/unmet-needs.js';
import type { Violation } from '../violations/violation.js';
import { subjectOf, wrongReads } from '../violations/wrong-reads.js';
import { wrongResults } from '../violations/wrong-results.js';
import { formatReader } from './absent-variables.js';
import { writesIn, type Need } from './needs.js';
import type { Comparison, Hazard } from './release.js';
import { closureOf, type RunningFlow } from './running-flow.js';

type WrongValue = Violation & { readonly by: ElementData; readonly position: Position };

/** Caches the wrong values of each flow, because all running versions are compared with the same release. */
const WRONG_VALUES = new WeakMap<ContractFlow, ReadonlyMap<string, WrongValue>>();

export function* changedValues({ release, before, after }: Comparison): Generator<Hazard> {
  const { flow } = after;
  const isDeclared = ({ by, source }: Write): boolean =>
    !source &&
    (flow.exchanges.throws.has(by.element) ||
      flow.exchanges.byElement.get(by)?.some(({ receives }) => receives) === true);
  for (const [key, wrong] of wrongValuesOf(flow)) {
    const { by, position, variable, read, message } = wrong;
    const sources = sourcesOf(wrong, before, after);
    const input = after.needs.find((need) => need.input && need.by === by && need.name === variable);
    const isOld = wrongValuesOf(before.flow).has(key);
    // A wrong value that the running version already had is usually skipped. It is reported only if the contract file declares
    // the variable and the new version does not have the same mistake.
    if (isOld && (wrongValuesOf(release.flow).has(key) || !(input || sources.some(isDeclared)))) continue;
    if (
      read?.kind === 'comparison' &&
      wrong.kind === 'impossible-option' &&
      !divertsOption(wrong, isOld ? release.flow : before.flow, flow)
    )
      continue;
    const replaced = sources.filter(
      (write) => isDeclared(write) || (!isOld && release.replacedAt(write.by, after)),
    );
    const cause = isOld
      ? undefined
      : [...replaced.map((write) => write.by), by]
          .map((each) => release.replacedAt(each, after))
          .find(Boolean);
    const isNewReader = !isOld && release.files.has(wrong.place.file);
    yield {
      kind: 'breaking-change',
      by,
      message: `With the new ${cause ?? 'contract'}: ${message} Keep what this version relies on, or migrate the instances.`,
      hits: (outlook) =>
        (input ? outlook.reaches(input) : outlook.ahead.has(position.point)) &&
        (isNewReader || replaced.length === 0 || replaced.some((write) => outlook.willMeet(write))),
    };
  }
}

/**
 * Finds expressions that read an object's field although the new version of a form no longer writes that field. The other checks
 * miss this, because they assume that an object may have more fields than the form writes.
 */
export function* droppedFields({ release, before, after }: Comparison): Generator<Hazard> {
  if (after === before) return;
  // Collect the reads of undeclared fields that are not reported. A read that the running version already had is not caused by
  // the new deployment. A read that the new version has too is deliberate.
  const expected = new Set([before.flow, release.flow].flatMap((flow) => [...unlistedFieldsOf(flow).keys()]));
  for (const [key, placed] of unlistedFieldsOf(after.flow)) {
    const { by, place, read } = placed;
    const position = after.flow.positionOfRead(placed);
    if (!by || !position || read.kind !== 'unlisted-field') continue;
    if (expected.has(key) || release.files.has(place.file)) continue;
    for (const write of sourcesOf({ position, place, read }, before, after)) {
      const writer = release.replacedAt(write.by, after);
      if (writer === undefined) continue;
      yield {
        kind: 'breaking-change',
        by,
        message: `The new ${writer} no longer writes the field '${read.name}', which this element reads. Keep the name, give the new ${writer} another ID, or migrate the instances.`,
        hits: (outlook) => outlook.ahead.has(position.point) && outlook.willMeet(write),
      };
    }
  }
}

/**
 * Returns the reads of object fields that neither a model nor the contract declares. They are keyed by process, element, object
 * and field name, so that they can be compared across versions.
 */
function unlistedFieldsOf({ reads }: ContractFlow): ReadonlyMap<string, PlacedRead> {
  return new Map(
    reads.flatMap((placed) => {
      const { by, read } = placed;
      return by && 'owner' in read
        ? [[JSON.stringify([by.process.id, by.element.id, read.owner.name, read.name]), placed] as const]
        : [];
    }),
  );
}

/**
 * Finds values that running instances have already stored, but that their reader will no longer accept. This happens if a release
 * changes both the element that writes a variable and the element that reads it, while an instance is between the two.
 */
export function* outdatedValues(comparison: Comparison): Generator<Hazard> {
  const { release, before, after } = comparison;
  for (const need of after.needs) {
    const { name, by, input, feel = '' } = need;
    const [old] = before.needsByKey.get(need.key) ?? [];
    if (old === undefined || !(input || release.files.has(need.place.file))) continue;
    const matters = ({ name: path, option, isUnproven }: Misfit): boolean => {
      // The mismatch is a missing field or a wrong type, and not a removed enum option. For a job worker's input, another check
      // finds such mismatches in the stored variables, so they are not reported here.
      if (option === undefined) return !input && !isUnproven && feel.includes(path);
      if (input) return misfits(name, need.shape, input.shape, true).next().done === true;
      const isTestedIn = ({ flow }: RunningFlow): boolean =>
        flow.reads.some(
          (each) =>
            each.by?.element.id === by.element.id &&
            'other' in each.read &&
            literalOf(each.read.other) === option,
        );
      return isTestedIn(before) && !isTestedIn(after);
    };
    for (const { message } of [...misfits(name, old.shape, input?.shape ?? need.shape, true)].filter(matters))
      yield {
        kind: 'breaking-change',
        by,
        message: `${formatReader(need, comparison)} needs ${message} Accept the old value too.`,
        hits: (outlook) => outlook.arrivesUnwritten(need),
      };
  }
}

/**
 * Returns the data-flow violations in which an element gets a wrong value, keyed so that they can be compared across versions.
 * Violations about a missing variable are left out, because whether a variable is missing depends on the instance.
 */
function wrongValuesOf(flow: ContractFlow): ReadonlyMap<string, WrongValue> {
  const known = WRONG_VALUES.get(flow);
  if (known !== undefined) return known;
  const found = new Map<string, WrongValue>();
  for (const find of [wrongReads, wrongResults, unmetNeeds, unhandledOptions]) {
    for (const violation of find(flow, flow.exchanges)) {
      const { position, without, read, kind, message } = violation;
      const by = position && flow.dataOf(position.point.element);
      if (!by || without !== undefined || read?.kind === 'variable') continue;
      found.set(JSON.stringify([by.process.id, by.element.id, kind, read ? subjectOf(read) : message]), {
        ...violation,
        by,
        position,
      });
    }
  }
  WRONG_VALUES.set(flow, found);
  return found;
}

/**
 * Returns the variable writes that a wrong value originally comes from. If a mapping or script of the running process version
 * only passes the value on, the search continues at its source.
 */
function sourcesOf(
  { position, variable, place, read }: Pick<WrongValue, 'position' | 'variable' | 'place' | 'read'>,
  before: RunningFlow,
  { flow, needs, process }: RunningFlow,
): readonly Write[] {
  const operand =
    read && ('owner' in read ? read.owner.name : 'operand' in read ? read.operand.name : undefined);
  // Find out which of the element's input variables has the wrong value. Each of these filters narrows down the candidates. A
  // filter is skipped if no candidate passes it.
  const tests: readonly ((need: Need) => boolean)[] = [
    (need) => need.place.xml === place.xml,
    ({ name, shape }) => name === operand || hasField(shape, operand),
    ({ key, name, shape }) =>
      !misfits(name, shape, before.needsByKey.get(key)?.[0]?.shape ?? shape, true).next().done,
  ];
  const suspects = tests.reduce(
    (left, test) => (left.some(test) ? left.filter(test) : left),
    needs.filter(({ point }) => point === position.point),
  );
  const direct =
    variable === undefined
      ? suspects.flatMap(({ writes }) => writes)
      : writesIn(flow.reaching.originsOf(variable, position));
  const isCopy = ({ source, by }: Write): boolean => source?.feel !== undefined && by.process === process;
  const copied = (write: Write): readonly Write[] =>
    needs.flatMap((need) => (isCopy(write) && need.place.xml === write.source?.xml ? need.writes : []));
  return [...closureOf(direct, copied)].filter((write) => !isCopy(write));
}

function hasField({ object, item }: Shape, wanted: string | undefined): boolean {
  return [...((object ?? item?.object)?.fields ?? [])].some(
    ([name, { shape }]) => name === wanted || hasField(shape, wanted),
  );
}

/** Returns the comparisons with literals that occur anywhere in the process of the given element. */
function testsOf({ reads }: ContractFlow, { process }: ElementData) {
  return reads.flatMap(({ read, by }) =>
    read.kind === 'comparison' && by?.process.id === process.id ? read : [],
  );
}

/**
 * Whether renaming a string value in a new deployment can make running instances take the wrong flow. For example, a form now
 * writes "accepted", but a condition still tests for "approved". A value that was merely removed does no harm.
 * @param other the other process version, whose conditions are compared with those of `flow`
 */
function divertsOption({ by, read }: WrongValue, other: ContractFlow, flow: ContractFlow): boolean {
  if (read?.kind !== 'comparison') return false;
  const testsIn = (each: ContractFlow) =>
    testsOf(each, by).filter(({ operand }) => operand.name === read.operand.name);
  const [tests, otherTests] = [testsIn(flow), testsIn(other)];
  return optionsOf(read.operand.shape)
    .filter((option) => !tests.some((test) => literalOf(test.other) === option))
    .some((option) =>
      otherTests.some(
        (test) => literalOf(test.other) === option || !optionsOf(test.operand.shape).includes(option),
      ),
    );
}
