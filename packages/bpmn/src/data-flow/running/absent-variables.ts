/** Finds the variables that running instances lack after a release, because a writer has dropped them or a reader is new. */
import { similarNames } from '../mistakes/similar-names.js';
import { listed, NOUNS } from '../violations/violation.js';
import type { Write } from '../variable.js';
import { elementOf } from './kept-misfits.js';
import type { Need } from './needs.js';
import type { Outlook } from './outlook.js';
import type { Comparison, Hazard } from './release.js';

export function* absentVariables(comparison: Comparison): Generator<Hazard> {
  for (const need of comparison.after.needs) {
    const olds = comparison.before.needsByKey.get(need.key) ?? [];
    const old = olds.find(({ point }) => point.stage === need.point.stage) ?? olds[0];
    if (old !== undefined) yield* droppedByModel(need, old, comparison);
    const isNew =
      old === undefined || (comparison.release.files.has(need.place.file) && isStricter(need, old));
    if (need.input || isNew) yield* newlyNeeded(need, comparison);
    else yield* droppedByProgram(need, comparison);
  }
}

export function formatReader({ input, by }: Need, { release, after }: Comparison): string {
  return input
    ? `The ${NOUNS.get(input.exchange.section)} '${input.exchange.name}'`
    : `The new ${release.replacedAt(by, after)}`;
}

function isStricter(need: Need, old: Need): boolean {
  return (old.isOptional && !need.isOptional) || need.writes.length < old.writes.length;
}

/**
 * Whether a running instance will lack a variable that it needs once the new models are deployed. Open user tasks keep their old
 * form, and called instances keep their old version. The variables that these write still count as written.
 */
function lacks(need: Need, after: Outlook, before: Outlook): boolean {
  const { flow } = before.version;
  const arrives = ({ by }: Pick<Write, 'by'>): boolean =>
    [by, ...before.version.callsTo(by.process)].every(
      (each) =>
        each.element.id === need.by.element.id ||
        each.assignments.every(({ kind }) => kind !== 'output') ||
        each.assignments.some(({ variable }) => variable === need.name),
    );
  const kept = (before.state.keptLinks ?? []).flatMap((link) => {
    const by = elementOf(link, before.version);
    return by ? { by, results: link.model.results } : [];
  });
  const isCurrent = ({ by }: Write): boolean =>
    !kept.some((link) => link.by === by || before.version.callsTo(by.process).includes(link.by));
  return (
    after.lacksUnlessBypassed(need) &&
    !kept.some((link) => link.results.has(need.name) && arrives(link)) &&
    !flow.writes.get(need.name)?.some((write) => before.isFixed(write) && isCurrent(write) && arrives(write))
  );
}

/**
 * Returns whether the variable is the output element of an enclosing multi-instance activity. Each iteration initialises it to
 * null, so its existence does not show that anything has written it.
 */
function isLoopResult({ name, by }: Need): boolean {
  for (let scope = by.element; 'flowScope' in scope; scope = scope.flowScope)
    if ('loop' in scope && scope.loop.output?.elementVariable === name && scope.loop.inputElement !== name)
      return true;
  return false;
}

/** Finds a variable that the running version reads, but that a new form or called process does not write any more. */
function* droppedByModel(need: Need, old: Need, { release, before }: Comparison): Generator<Hazard> {
  if (release.files.has(need.place.file)) return;
  const writerOf = ({ by }: Write): string =>
    by.process.id === need.by.process.id ? `element ${by.element.id}` : `process ${by.process.id}`;
  const kept = new Set(need.writes.map(writerOf));
  for (const write of old.writes.filter((each) => !kept.has(writerOf(each)))) {
    const { form, process } = write.by;
    const writer =
      form && process === before.process
        ? `form '${String(form.properties['id'])}'`
        : `process '${process.id}'`;
    // Nothing writes this variable any more. If the new version of the process still reads it, the author presumably intends to
    // use a value that was set earlier.
    const isIntended = release.needs.has(need.key);
    if (isIntended && need.isOptional && release.needs.get(need.key)?.writes.length !== 0) continue;
    yield {
      kind: 'breaking-change',
      by: need.by,
      message: `The new ${writer} no longer writes '${need.name}', which this element reads. Keep the name, give the new ${writer} another ID, or migrate the instances.`,
      hits: (after, earlier) =>
        earlier.willMeet(write) &&
        after.reaches(need) &&
        (!isIntended || isLoopResult(need) || after.lacks(need)),
    };
  }
}

/**
 * Reports a variable that running instances lack although they will need it. It may be needed by a worker, or by a new form,
 * decision or called process.
 */
function* newlyNeeded(need: Need, comparison: Comparison): Generator<Hazard> {
  const { release } = comparison;
  const { name, by, input } = need;
  if (need.isOptional && (input || !replacesRead(need, comparison))) return;
  // Skip an input that can also be missing in new instances of the new models. `grevy check` already warns about that, so it need
  // not be reported for running instances too.
  if (input && need.presence === 'skipped' && release.needs.get(need.key)?.presence === 'skipped') return;
  const needs = `${formatReader(need, comparison)} needs '${name}'`;
  const isUnknown = (after: Outlook): boolean =>
    !release.flow.writes.has(name) && after.meetsUnknownWriter(need);
  yield {
    kind: 'breaking-change',
    by,
    message: `${needs}, which the instances lack. Make it optional, or set it in the instances first.`,
    missingVariable: name,
    hits: (after, before) => lacks(need, after, before) && !isUnknown(after),
  };
  // An earlier task of the same process may have a worker whose outputs are not declared. That worker may supply the variable, so
  // the `unchecked` warning below is left out.
  const { flow } = comparison.after;
  const hasOwnWriter =
    release.files.has(by.file) &&
    [...flow.reaching.unlistedWriters.keys()].some(
      (point) =>
        flow.dataOf(point.element)?.process === by.process &&
        comparison.after.preceding(need.point).has(point),
    );
  if (hasOwnWriter) return;
  yield {
    kind: 'unchecked',
    by,
    message: `${needs}, which the instances lack so far. If a program still sends it, declare that in the contract.`,
    hits: (after, before) => lacks(need, after, before) && isUnknown(after),
  };
}

/**
 * Returns whether the element has stopped reading a variable in the new model, which suggests that the variable was renamed. For
 * example, `express = true` becomes `isExpress = true`. Running instances lack the new variable, so that condition would silently
 * give the wrong result.
 */
function replacesRead({ by }: Need, { before, after }: Comparison): boolean {
  return before.needs.some(
    (old) =>
      old.by.process.id === by.process.id &&
      old.by.element.id === by.element.id &&
      !after.needsByKey.has(old.key),
  );
}

/**
 * Finds a variable that running instances read, but that a worker or message sender no longer supplies. What that program
 * supplied before is unknown, so a change is inferred from one of two signs:
 * - The program supplies a variable that the running version does not read, which suggests a rename.
 * - The new process version no longer reads the variable.
 */
function* droppedByProgram(need: Need, { release, before, after }: Comparison): Generator<Hazard> {
  const { name, by, writes, origins, isOptional } = need;
  const oldWrites = before.needsByKey.get(need.key)?.flatMap((old) => old.writes) ?? [];
  if (oldWrites.length > writes.length || (writes.length > 0 && origins.has('unwritten'))) return;
  const isStillRead = release.needs.has(need.key) || !release.hasProcess(by.process.id);
  if (isStillRead && (isOptional || origins.has('undeclared') || writes.length > 0)) return;
  const readNames = new Set(after.needs.flatMap((each) => (each.input ? [] : each.name)));
  const replacements = [...release.needs.values()].filter(
    (each) => each.by.process.id === by.process.id && !each.input && !readNames.has(each.name),
  );
  // The variable may be missing for another reason than a changed worker: its name may be misspelt, or a form or a called process
  // may have dropped it in an earlier release.
  const hasOtherCause =
    similarNames(name, after.flow.writes).some(({ isTypo }) => isTypo) ||
    replacements.some(
      (each) =>
        each.by.element.id === by.element.id &&
        each.writes.some((write) => write.by.form ?? write.by.process !== each.by.process),
    );
  const replaces = (result: string): boolean =>
    isStillRead
      ? !readNames.has(result) && !hasOtherCause
      : replacements.some((each) => each.name === result);
  const suspects = after.flow.exchanges.all.flatMap(
    ({ by: sender, section, name: entry, receives, isUndeclared }) => {
      if (!receives || isUndeclared || section === 'processes') return [];
      const isRenamed = [...receives.fields.keys()].some(replaces);
      const { point } = after.flow.positionOf(sender, 'result');
      const isEarlier = after.preceding(need.point).has(point);
      return isEarlier && (isRenamed || !(isOptional || isStillRead || hasOtherCause))
        ? { point, text: `${NOUNS.get(section)} '${entry}'` }
        : [];
    },
  );
  if (suspects.length === 0) return;
  yield {
    kind: 'breaking-change',
    by,
    message: `This element reads '${name}', which the contract does not promise for the ${listed([...new Set(suspects.map(({ text }) => text))], ' or the ')}. Keep sending and declaring it, or migrate the instances.`,
    hits: (outlook, earlier) =>
      suspects.some(({ point }) => outlook.precedes(point, need.point)) &&
      (lacks(need, outlook, earlier) || (writes.length === 0 && isLoopResult(need))) &&
      !outlook.meetsUnknownWriter(need),
  };
}
