/** Compares what an element instance, its job or a subscription was created with to what the target declares (spec 30 §8.6). */
import {
  CHANGED_EVENT_PROPERTIES,
  type Key,
  type KeptDeclaration,
  type KeptPropertyName,
  type KeptPropertyValue,
  type MigrationRemedy,
} from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import type { ElementInstance } from '../../state/element-instance.js';
import type { Declaration } from './declared-properties.js';
import { eventValue, type Migration } from './migration.js';
import { isSameDeclaration } from './same-declaration.js';

export interface Difference extends KeptPropertyValue {
  /** The element instance, the job or the subscription that has the property. */
  readonly ownerKey: Key;
  /**
   * The old values to record on the element instance if the migration leaves this property unchanged. By default, only the text
   * in the field `kept` is recorded.
   */
  readonly notes?: readonly Declaration[] | undefined;
}

export interface Comparison {
  readonly ownerKey: Key;
  /** The id of the element in the target process. */
  readonly elementId: string;
  readonly source: readonly Declaration[];
  readonly target: readonly Declaration[];
  /**
   * The property values that the engine has stored for the instance. They take precedence over the values in the source model,
   * because after an earlier migration the instance may still have a value from an even older version.
   */
  readonly stored?: Partial<Record<KeptPropertyName, readonly Declaration[] | undefined>>;
  /** Returns the remedy for a difference, or undefined if the target's declaration already applies or gives the same value. */
  readonly remedyOf: (declaration: Declaration) => MigrationRemedy | undefined;
}

export function compare(
  { keptDeclarations }: ElementInstance,
  comparison: Comparison,
): readonly Difference[] {
  const { ownerKey, elementId, source, target, stored = {}, remedyOf } = comparison;
  const noted = keptDeclarations.filter((each) => each.ownerKey === ownerKey && each.property !== 'INPUT');
  const kept = byIdentity([
    ...[...source, ...noted].filter(({ property }) => stored[property] === undefined),
    ...Object.values(stored).flatMap((each) => each ?? []),
  ]);
  const wanted = byIdentity(target);
  return [...new Map([...kept, ...wanted])].flatMap(([identity, declaration]) => {
    const texts = { kept: kept.get(identity)?.text ?? '', target: wanted.get(identity)?.text ?? '' };
    const remedy = isSameDeclaration(declaration, texts.kept, texts.target)
      ? undefined
      : remedyOf(declaration);
    if (remedy === undefined) return [];
    const { property, name } = declaration;
    return { ownerKey, elementId, property, name, ...texts, remedy, remedyElementId: elementId };
  });
}

function byIdentity(declarations: readonly Declaration[]): ReadonlyMap<string, Declaration> {
  return new Map(declarations.map((each) => [`${each.property} ${each.name}`, each]));
}

export function isOfSubscription(
  property: KeptPropertyName,
): property is (typeof CHANGED_EVENT_PROPERTIES)[number] {
  return CHANGED_EVENT_PROPERTIES.some((each) => each === property);
}

/**
 * Returns whether the migration request asks to apply the target's value for this difference, for example by resubscribing the
 * event or recreating the job.
 */
export function isRemedied(migration: Migration, { remedy, elementId }: Difference): boolean {
  const requestedIds: Readonly<Record<MigrationRemedy, ReadonlySet<string> | undefined>> = {
    RESUBSCRIBE: migration.resubscribedIds,
    RECREATE_JOB: migration.recreatedJobIds,
    UPDATE_TASK: migration.updatedTaskIds,
    REPLACE_FORM: migration.replacedFormIds,
    RESTART: undefined,
    NONE: undefined,
  };
  return requestedIds[remedy]?.has(elementId) === true;
}

/**
 * After a migration, an element instance may keep properties of the old model, such as its job type. This records them on the
 * instance, so that a later migration can update them even if the old definition has been deleted. Headers are not recorded,
 * because the job or user task stores them.
 */
export function noteKeptDeclarations(context: ElementContext, kept: readonly Difference[]): void {
  const notes = kept
    .filter(({ remedy, property }) => remedy !== 'NONE' && property !== 'HEADER')
    .flatMap(({ ownerKey, property, name, kept: text, notes = [{ property, name, text }] }) =>
      notes.map((note): KeptDeclaration => ({ ownerKey, ...note })),
    );
  writeKeptDeclarations(context, notes);
}

export function writeKeptDeclarations(
  context: ElementContext,
  keptDeclarations: readonly KeptDeclaration[],
): void {
  const { processing, key } = context;
  if (JSON.stringify(keptDeclarations) === JSON.stringify(processing.state.instanceOf(key).keptDeclarations))
    return;
  processing.event('PROCESS_INSTANCE_MIGRATION', 'DECLARATIONS_KEPT', key, {
    ...eventValue(context),
    keptDeclarations,
  });
}
