/**
 * Finds the rows of loops that a move would repeat, run in spite of a skip, or drop, the kept results that it would repeat, and
 * the finished work that could no longer be compensated (spec 30 §9.2).
 */
import {
  type ActivateInstruction,
  type ConflictingWork,
  type Key,
  NO_KEY,
  type TokenConflictValue,
  tokenConflict,
} from '@grevy/protocol';
import { itemsOf } from '../../behaviours/activities/loop-input.js';
import type { ElementContext } from '../../elements/element.js';
import { contextOfInstance } from '../../elements/transitions.js';
import { isFailure } from '../../failure.js';
import { type ElementInstance, isActive } from '../../state/element-instance.js';
import type { EngineState } from '../../state/engine-state.js';
import { isFinished } from '../../state/job.js';
import { elementsBelow, finishedStepIn } from '../multi-instance/finished-steps.js';
import type { Course } from './intended-steps.js';

interface Touched {
  readonly instance: ElementInstance;
  /** The element itself or, if it runs in a called process, the call activity of the modified instance. */
  readonly placeId: string;
}

/** The running loops that a move may end or leave, and the steps with a kept result that it ends, as they were before the move. */
export interface TouchedWork {
  readonly loops: readonly (Touched & { readonly finishedRows: number; readonly futureRows: number })[];
  readonly keptResults: readonly Touched[];
  /** The loops and sub-processes whose finished work is compensated only if they do not get terminated. */
  readonly compensableScopes: readonly ElementInstance[];
}

/** An element, the work in it that a move harms, and the number of such rows. */
type Harm = readonly [elementId: string, work: ConflictingWork, count: number];

const KIND_OF: Readonly<Partial<Record<ConflictingWork, TokenConflictValue['kind']>>> = {
  'future-rows': 'SKIPPED_STEP',
  'finished-work': 'LOST_COMPENSATION',
};

export function touchedWorkOf(root: ElementContext, terminated: readonly ElementInstance[]): TouchedWork {
  const { state } = root.processing;
  const instances = new Map<Key, ElementInstance>();
  for (const { key, value } of terminated)
    for (const each of [...scopesFrom(state, value.flowScopeKey), ...elementsBelow(state, key)])
      instances.set(each.key, each);
  const placeOf = ({ value }: ElementInstance): string =>
    value.processInstanceKey === root.key
      ? value.elementId
      : placeOf(state.instanceOf(state.instanceOf(value.processInstanceKey).value.parentElementInstanceKey));
  const all = [...instances.values()];
  return {
    loops: all.filter(isBody).map((instance) => ({
      instance,
      placeId: placeOf(instance),
      finishedRows: finishedRowsOf(state, instance),
      futureRows: futureRowsOf(root, instance),
    })),
    keptResults: all
      .filter(({ jobKey }) => isFinished(state.jobs.get(jobKey)))
      .map((instance) => ({ instance, placeId: placeOf(instance) })),
    compensableScopes: all.filter(
      (instance) =>
        instance.value.flowScopeKey !== NO_KEY &&
        instance.value.processInstanceKey === root.key &&
        hasCompensableWork(state, instance),
    ),
  };
}

function hasCompensableWork(state: EngineState, instance: ElementInstance): boolean {
  if (state.compensationSubscriptions.hasOpenIn(instance.key)) return true;
  const element = state.modelElement(instance.value);
  return (
    element.elementType === 'MULTI_INSTANCE_BODY' &&
    element.compensations.length > 0 &&
    finishedRowsOf(state, instance) > 0
  );
}

function isBody(instance: ElementInstance | undefined): boolean {
  return instance?.value.bpmnElementType === 'MULTI_INSTANCE_BODY';
}

/** Returns an element instance and the scopes around it, from the inside out. */
export function scopesFrom(state: EngineState, key: Key): readonly ElementInstance[] {
  const scope = state.elementInstances.get(key);
  return scope === undefined ? [] : [scope, ...scopesFrom(state, scope.value.flowScopeKey)];
}

/** A row that only waits for its end listeners, its output mappings or a resumption counts too. */
function finishedRowsOf(state: EngineState, { key, completedChildren }: ElementInstance): number {
  const isEnding = (row: ElementInstance) =>
    row.state === 'ELEMENT_COMPLETING' || finishedStepIn(state, row) !== undefined;
  return completedChildren + [...state.childrenOf(key)].filter(isEnding).length;
}

function futureRowsOf(root: ElementContext, instance: ElementInstance): number {
  const { element, ...body } = contextOfInstance(root, instance);
  if (element.elementType !== 'MULTI_INSTANCE_BODY' || !isActive(instance)) return 0;
  const { loopCardinality, loopCounter, skippedItems } = instance;
  // The list of a sequential loop may have grown since the loop began.
  const items = element.loop.isSequential ? itemsOf({ ...body, element }, body.key) : undefined;
  const length = items === undefined || isFailure(items) ? loopCardinality : items.length;
  return length - loopCounter - skippedItems.filter((number) => number > loopCounter).length;
}

/** Returns the conflicts of a move that has been applied. */
export function loopConflictsOf(
  root: ElementContext,
  { loops, keptResults, compensableScopes }: TouchedWork,
  activated: readonly ActivateInstruction[],
  course: Course,
): readonly TokenConflictValue[] {
  const { state } = root.processing;
  const enteredKeys = new Set(activated.flatMap(({ ancestorScopeKeys }) => ancestorScopeKeys));
  const ofRunning = loops
    .flatMap(({ instance, placeId, finishedRows, futureRows }): readonly Harm[] => {
      const { key, value, completedChildren, skippedItems } = instance;
      if (enteredKeys.has(key)) return [];
      const rest = state.elementInstances.get(key);
      if (!course.reaches(placeId))
        return rest === undefined ? [[value.elementId, 'future-rows', futureRows]] : [];
      return [
        [
          value.elementId,
          'finished-rows',
          Math.max(finishedRows, completedChildren + (rest?.childCount ?? 0)),
        ],
        [value.elementId, 'skipped-rows', skippedItems.length],
      ];
    })
    .filter(([, , count]) => count > 0);
  const harms = [
    ...ofRunning,
    ...notedSkipsOf(root, activated, course).filter(
      ([loopId]) => !ofRunning.some(([id, work]) => id === loopId && work === 'skipped-rows'),
    ),
    ...keptResults
      .filter(({ placeId }) => course.reaches(placeId))
      .map(({ instance }): Harm => [instance.value.elementId, 'kept-result', 1]),
    ...compensableScopes
      .filter(({ key }) => !state.elementInstances.has(key))
      .map(({ value }): Harm => [value.elementId, 'finished-work', 0]),
  ];
  const conflicts = new Map<string, TokenConflictValue>();
  for (const [elementId, otherElementId, count] of harms) {
    const id = `${elementId} ${otherElementId}`;
    const kind = KIND_OF[otherElementId] ?? 'REPEATED_STEP';
    const rowCount = state.featureLevel.has('GREVY_2_2') ? count + (conflicts.get(id)?.rowCount ?? 0) : 0;
    conflicts.set(id, tokenConflict.create({ kind, elementId, otherElementId, rowCount }));
  }
  return [...conflicts.values()];
}

/** Returns the skipped rows of the loops to which a move returns, even if those loops have ended. */
function notedSkipsOf(
  { processing: { state }, key }: ElementContext,
  activated: readonly ActivateInstruction[],
  course: Course,
): readonly Harm[] {
  // A token in the row of a loop repeats only the inner loops of that row.
  const rowKeys = new Set(
    activated.map(
      ({ ancestorScopeKeys: keys }) =>
        keys[keys.findLastIndex((each) => isBody(state.elementInstances.get(each))) + 1],
    ),
  );
  const notes = (state.elementInstances.get(key)?.skipNotes ?? []).filter(
    ({ elementId, scopeKeys, outerScopeKeys }) =>
      course.returnsTo(elementId) && [key, ...scopeKeys, ...outerScopeKeys].some((each) => rowKeys.has(each)),
  );
  // A restart leaves several notes about the same rows.
  return Array.from(
    Map.groupBy(notes, ({ loopId }) => loopId),
    ([loopId, same]) => [
      loopId,
      'skipped-rows',
      new Set(same.flatMap(({ rows }) => rows.map(({ number }) => number))).size,
    ],
  );
}
