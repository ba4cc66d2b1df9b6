/** A migration in which the engine maps the elements with equal ids, and its dry run. */
import { KEPT_PROPERTIES, MIGRATION_REMEDIES, type MigrationReport, TOKEN_CONFLICTS } from '@grevy/protocol';
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { choice, flag, integer, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';
import { batchOperationCreatedFields } from '../types/batch-operations.js';
import { BATCH_SELECTION } from '../types/process-instances.js';

const planFields = {
  targetProcessDefinitionKey: key,
  /**
   * Elements with equal IDs are mapped automatically, so instructions are needed only for the others. An instruction without a
   * target turns off the automatic mapping for its element.
   */
  mappingInstructions: optional(
    listOf(object({ sourceElementId: text, targetElementId: optional(text, '') })),
    [],
  ),
  /**
   * Catch events of the target process whose subscriptions are recreated from the target model. A mapped event would otherwise
   * keep its existing subscription.
   */
  resubscribeElementIds: optional(listOf(text), []),
  /** The elements of the target whose jobs are recreated if the target defines them differently in any way. */
  recreateJobElementIds: optional(listOf(text), []),
  /** User tasks of the target whose open tasks get the target's form. */
  replaceFormElementIds: optional(listOf(text), []),
  /** Native user tasks of the target whose open tasks get the properties that the target has changed. */
  updateTaskElementIds: optional(listOf(text), []),
  /** A conflict that repeats, skips or strands work rejects the migration of an instance, unless this list has its ID. */
  acceptedConflictIds: optional(listOf(text), []),
};

export const automaticMigration = object({
  ...planFields,
  /** The fingerprint that a dry run returned. The migration is rejected if the instance has advanced since that dry run. */
  fingerprint: optional(text),
});

export const automaticBatchMigration = object({
  ...BATCH_SELECTION,
  ...planFields,
});

const instanceFields = {
  count: integer,
  /** The keys of the first few instances. */
  processInstanceKeys: listOf(key),
};

/** A group of instances whose migration the engine would reject for the same reason. */
const migrationRejection = object({ reason: text, ...instanceFields });

/** The instances in which an element or an event keeps a property value that differs from the target model. */
const keptProperty = object({
  /** The ID of the element in the target process. */
  elementId: text,
  property: choice(...KEPT_PROPERTIES),
  /**
   * Tells apart properties of the same kind on one element. For example, it is the name of the task header or of the input
   * mapping.
   */
  name: text,
  /**
   * The value that the instances keep. Like `target`, it is empty if the model lacks the property, and `…` if the text is
   * withheld.
   */
  kept: text,
  target: text,
  remedy: choice(...MIGRATION_REMEDIES),
  remedyElementId: text,
  ...instanceFields,
});

/**
 * A group of instances that lack a variable. The target process reads that variable in a later step, but writes it only in steps
 * that these instances have already passed.
 */
const missingVariable = object({
  name: text,
  /** The ID of a target element that writes the variable. `readBy` is the ID of an element that reads it. */
  writtenBy: text,
  readBy: text,
  ...instanceFields,
});

/**
 * A group of instances that keep an old model after the migration. Either an open task keeps its form, or a called instance keeps
 * its process version, although the target process would use another one.
 */
const keptModel = object({
  /**
   * The ID of the called process that contains the element, or null if the element is in the migration's target process itself.
   */
  calledProcessId: nullable(text),
  elementId: text,
  kind: choice('process', 'form'),
  /** The ID of the old form or called process that the instances keep using after the migration. */
  id: text,
  /** The results of the old form or called process that the target process would misinterpret, each described in one sentence. */
  misfits: listOf(text),
  ...instanceFields,
});

/** The instances whose tokens do not fit the target model. All element IDs refer to the target. */
const tokenConflict = object({
  kind: choice(...TOKEN_CONFLICTS),
  /**
   * The element at which the conflict occurs. Depending on `kind`, it is the join that would wait for ever, the element of the
   * first of two tokens that are never joined, the step that would be repeated or skipped, the process that is too large to
   * check, the completed activity that would not be compensated, the event that would fire again, or the element of a listener.
   */
  elementId: text,
  /**
   * For a join that would wait for ever, the last element of the branch that gets no token. For two tokens that would never be
   * joined, the element of the second token. For a lost compensation, its boundary event in the old version, and for a new one,
   * its handler. For a step that has moved into or out of a called process, the call activity. For a repeated event, its ID in the
   * old version. For a listener, its job type.
   */
  otherElementId: text,
  /** The first elements that would run twice, once for each of two tokens that are never joined. */
  repeatedIds: listOf(text),
  /**
   * The elements to activate after the migration to resolve all token conflicts. This list and `terminateIds` are empty if no
   * such modification was found.
   */
  activateIds: listOf(text),
  terminateIds: listOf(text),
  /** For a lost compensation or a repeated event, the event of the target to which the old one can probably be mapped. Otherwise empty. */
  suggestedElementId: text,
  ...instanceFields,
});

/**
 * A new or resubscribed event that would fire right after the migration, with the affected instances. It is a timer event if
 * `isTimer` is set, and a conditional event otherwise.
 */
const immediateEvent = object({ elementId: text, isTimer: flag, ...instanceFields });

/** A finding that makes a strict migration fail. Findings that differ only in their values share one ID. */
const conflict = object({ id: text, message: text, count: integer });

const reportFields = {
  tokenConflicts: listOf(tokenConflict),
  keptProperties: listOf(keptProperty),
  /** The events that would fire at once after the migration. */
  immediateEvents: listOf(immediateEvent),
};

export const migrationResult = object(reportFields);

/**
 * The result of starting a batch migration. Its findings, such as `keptProperties`, come from a dry run of only the first
 * instances.
 */
export const batchMigrationResult = object({
  ...batchOperationCreatedFields,
  ...reportFields,
});

export const migrationDryRun = object({
  checked: integer,
  migratable: integer,
  /** The rejections grouped by reason, most frequent first. */
  rejections: listOf(migrationRejection),
  ...reportFields,
  missingVariables: listOf(missingVariable),
  keptModels: listOf(keptModel),
  /** The number of migratable instances for which the checks behind `missingVariables` and `keptModels` were skipped. */
  instancesWithUncheckedVariables: integer,
  uncheckedVariableReasons: listOf(text),
  conflicts: listOf(conflict),
  /**
   * For each migratable instance, a fingerprint of its state. If a migration request includes the
   * fingerprint, it is rejected if the instance has advanced since this dry run.
   */
  fingerprints: listOf(object({ processInstanceKey: key, fingerprint: text })),
  /** Whether the filter matches more instances than one request checks. */
  isIncomplete: flag,
});

export type MigrationRejection = Result<typeof migrationRejection>;
export type KeptProperty = Result<typeof keptProperty>;
export type TokenConflict = Result<typeof tokenConflict>;
export type ImmediateEvent = Result<typeof immediateEvent>;
export type MigrationConflict = Result<typeof conflict>;
export type MigrationResult = Result<typeof migrationResult>;
export type MigrationDryRun = Result<typeof migrationDryRun>;
export type MissingVariable = Result<typeof missingVariable>;
export type KeptModel = Result<typeof keptModel>;
export type MigrationVariables = Pick<
  MigrationDryRun,
  'missingVariables' | 'keptModels' | 'instancesWithUncheckedVariables' | 'uncheckedVariableReasons'
>;

const MAX_EXAMPLES = 5;

/** Groups the rejections of a migration by reason, with the most frequent reason first. */
export function groupedByReason(rejections: readonly MigrationRejection[]): readonly MigrationRejection[] {
  return grouped(rejections, ({ reason }) => reason);
}

/** Returns a function that counts an entry of a report for one instance, so that it can be grouped with those of others. */
export function countedFor(processInstanceKey: string) {
  return <Entry>(entry: Entry) => ({ ...entry, count: 1, processInstanceKeys: [processInstanceKey] });
}

/** Converts the engine's report about one instance into a migration result. */
export function resultOfReport(processInstanceKey: string, report: MigrationReport): MigrationResult {
  const counted = countedFor(processInstanceKey);
  return groupedByChange([
    {
      tokenConflicts: report.tokenConflicts.map(counted),
      keptProperties: report.keptProperties.map(counted),
      immediateEvents: report.immediateEvents.map(counted),
    },
  ]);
}

/** Merges results into one entry per change, most frequent first. */
export function groupedByChange(results: readonly Partial<MigrationResult>[]): MigrationResult {
  return {
    tokenConflicts: grouped(
      results.flatMap(({ tokenConflicts = [] }) => tokenConflicts),
      ({ kind, elementId, otherElementId, activateIds, terminateIds }) =>
        JSON.stringify([kind, elementId, otherElementId, activateIds, terminateIds]),
    ),
    keptProperties: grouped(
      results.flatMap(({ keptProperties = [] }) => keptProperties),
      ({ elementId, property, name, kept, target, remedy, remedyElementId }) =>
        JSON.stringify([elementId, property, name, kept, target, remedy, remedyElementId]),
    ),
    immediateEvents: grouped(
      results.flatMap(({ immediateEvents = [] }) => immediateEvents),
      ({ elementId }) => elementId,
    ),
  };
}

/**
 * Merges the results of several instances into one entry for each missing variable, and one for each old form or called process
 * that instances keep. The most frequent entries come first.
 */
export function groupedByVariable(results: readonly Partial<MigrationVariables>[]): MigrationVariables {
  const variables = results.flatMap(({ missingVariables = [] }) => missingVariables);
  return {
    missingVariables: grouped(variables, ({ name }) => name),
    keptModels: grouped(
      results.flatMap(({ keptModels = [] }) => keptModels),
      ({ calledProcessId, elementId, id, misfits }) =>
        JSON.stringify([calledProcessId, elementId, id, misfits]),
    ),
    instancesWithUncheckedVariables: results.reduce(
      (sum, each) => sum + (each.instancesWithUncheckedVariables ?? 0),
      0,
    ),
    uncheckedVariableReasons: [...new Set(results.flatMap((each) => each.uncheckedVariableReasons ?? []))],
  };
}

function grouped<Entry extends Omit<MigrationRejection, 'reason'>>(
  entries: readonly Entry[],
  likenessOf: (entry: Entry) => string,
): readonly Entry[] {
  const groups = new Map<string, Entry>();
  for (const entry of entries) {
    const likeness = likenessOf(entry);
    const group = groups.get(likeness);
    const keys = [...(group?.processInstanceKeys ?? []), ...entry.processInstanceKeys];
    const count = entry.count + (group?.count ?? 0);
    groups.set(likeness, { ...(group ?? entry), count, processInstanceKeys: keys.slice(0, MAX_EXAMPLES) });
  }
  return [...groups.values()].sort((left, right) => right.count - left.count);
}
