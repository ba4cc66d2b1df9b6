/** A migration in which the engine maps the elements with equal ids, and its dry run. */
import {
  CHANGED_EVENT_PROPERTIES,
  KEPT_PROPERTIES,
  MIGRATION_REMEDIES,
  type MigrationReport,
  TOKEN_CONFLICTS,
} from '@grevy/protocol';
import { processInstanceResource } from '../resources/process-instances.js';
import { listOf, object } from '../schema/composites.js';
import { targets } from '../schema/filter.js';
import type { Result } from '../schema/result.js';
import { choice, flag, integer, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';
import { batchOperationCreatedFields } from '../types/batch-operations.js';

const planFields = {
  targetProcessDefinitionKey: key,
  /** Maps the elements whose ids differ. An instruction without a target leaves its element unmapped although the id is equal. */
  mappingInstructions: optional(
    listOf(object({ sourceElementId: text, targetElementId: optional(text, '') })),
    [],
  ),
  /** Catch events of the target that are to wait for what the target says, although they are mapped. */
  resubscribeElementIds: optional(listOf(text), []),
  /** Elements of the target whose jobs are created anew if anything about them differs. */
  recreateJobElementIds: optional(listOf(text)),
  /** User tasks of the target whose open tasks get the target's form. */
  replaceFormElementIds: optional(listOf(text), []),
  /** Native user tasks of the target whose open tasks get the properties that the target has changed. */
  updateTaskElementIds: optional(listOf(text), []),
};

export const automaticMigration = object({
  ...planFields,
  /** From a dry run. The migration is rejected if the instance has moved on since then. */
  fingerprint: optional(text),
});

export const automaticBatchMigration = object({
  filter: targets(processInstanceResource.filter),
  ...planFields,
});

const instanceFields = {
  count: integer,
  /** The keys of the first few instances. */
  processInstanceKeys: listOf(key),
};

/** The instances that the engine would reject for one reason. */
const migrationRejection = object({ reason: text, ...instanceFields });

/** The instances in which a mapped catch event goes on waiting for something else than the target says. */
const changedEvent = object({
  /** In the target. */
  elementId: text,
  property: choice(...CHANGED_EVENT_PROPERTIES),
  kept: text,
  target: text,
  ...instanceFields,
});

/** The instances in which a job keeps another type than the target gives it. */
const changedJob = object({ elementId: text, kept: text, target: text, ...instanceFields });

/** The instances in which an element or an event keeps something that the target declares otherwise. */
const keptProperty = object({
  /** In the target. */
  elementId: text,
  property: choice(...KEPT_PROPERTIES),
  /** The name of the header, the input or another property of which an element has several. */
  name: text,
  /** Empty if the model lacks the property, and `…` if the text is withheld. */
  kept: text,
  target: text,
  remedy: choice(...MIGRATION_REMEDIES),
  remedyElementId: text,
  ...instanceFields,
});

/** The instances that lack a variable which the target reads ahead of them, but writes only in steps that they have passed. */
const missingVariable = object({
  name: text,
  /** The ids of one such pair of elements in the target. */
  writtenBy: text,
  readBy: text,
  ...instanceFields,
});

/** The instances in which an open task keeps another form, or a called instance another version, than the target would use. */
const keptModel = object({
  /** The called process that has the element; null for an element of the target itself. */
  calledProcessId: nullable(text),
  elementId: text,
  kind: choice('process', 'form'),
  /** The ID of the kept form or process. */
  id: text,
  /** A sentence for each result that the target would misread. */
  misfits: listOf(text),
  ...instanceFields,
});

/** The instances whose tokens do not fit the target. All ids are those of the target. */
const tokenConflict = object({
  kind: choice(...TOKEN_CONFLICTS),
  /** The join, one of the unjoined tokens, the step, or the process that is too large to be checked. */
  elementId: text,
  /** The end of the branch that gets no token, or the other unjoined token. */
  otherElementId: text,
  /** The first steps that both of the unjoined tokens would run. */
  repeatedIds: listOf(text),
  /** A modification after the migration that leaves no conflict of tokens. Both are empty if none was found. */
  activateIds: listOf(text),
  terminateIds: listOf(text),
  ...instanceFields,
});

/** The instances in which a new or resubscribed event fires at once. It is a timer, or else a conditional event. */
const immediateEvent = object({ elementId: text, isTimer: flag, ...instanceFields });

/** A finding of any kind that a strict migration refuses. Findings that differ only in their values have the same ID. */
const conflict = object({ id: text, message: text, count: integer });

const reportFields = {
  tokenConflicts: listOf(tokenConflict),
  /** During a rolling upgrade, no tokens are checked. */
  instancesWithUncheckedTokens: integer,
  keptProperties: listOf(keptProperty),
  /** During a rolling upgrade, only events and job types are compared. */
  partlyComparedInstances: integer,
  /** During a rolling upgrade, this list is empty. */
  immediateEvents: listOf(immediateEvent),
  /** These two lists are the part of `keptProperties` that earlier releases have reported. */
  changedEvents: listOf(changedEvent),
  changedJobs: listOf(changedJob),
};

export const migrationResult = object(reportFields);

/** The kept properties are those of a dry run of the first instances. */
export const batchMigrationResult = object({
  ...batchOperationCreatedFields,
  ...reportFields,
});

export const migrationDryRun = object({
  checked: integer,
  migratable: integer,
  /** The most frequent first. */
  rejections: listOf(migrationRejection),
  ...reportFields,
  missingVariables: listOf(missingVariable),
  keptModels: listOf(keptModel),
  /** How many of the migratable instances `missingVariables` and `keptModels` say nothing about. */
  instancesWithUncheckedVariables: integer,
  uncheckedVariableReasons: listOf(text),
  conflicts: listOf(conflict),
  /** The fingerprints of the migratable instances whose tokens were checked. */
  fingerprints: listOf(object({ processInstanceKey: key, fingerprint: text })),
  /** The filter matches more instances than one request checks. */
  isIncomplete: flag,
});

export type MigrationRejection = Result<typeof migrationRejection>;
export type ChangedJob = Result<typeof changedJob>;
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

/** One entry for each reason, the most frequent first. */
export function groupedByReason(rejections: readonly MigrationRejection[]): readonly MigrationRejection[] {
  return grouped(rejections, ({ reason }) => reason);
}

/** The engine's report about one instance. */
export function resultOfReport(processInstanceKey: string, report: MigrationReport): MigrationResult {
  const counted = <Entry>(entry: Entry) => ({
    ...entry,
    count: 1,
    processInstanceKeys: [processInstanceKey],
  });
  const keptProperties = report.keptProperties.map(counted);
  return groupedByChange([
    {
      tokenConflicts: report.tokenConflicts.map(counted),
      instancesWithUncheckedTokens: report.reportsTokenConflicts ? 0 : 1,
      immediateEvents: report.immediateEvents.map(counted),
      changedEvents: report.changedEvents.map(counted),
      changedJobs: report.changedJobs.map(counted),
      ...(report.reportsKeptProperties ? { keptProperties } : { partlyComparedInstances: 1 }),
    },
  ]);
}

/** One entry for each change, the most frequent first. The results of an older server lack some lists. */
export function groupedByChange(results: readonly Partial<MigrationResult>[]): MigrationResult {
  const events = results.flatMap(({ changedEvents = [] }) => changedEvents);
  const jobs = results.flatMap(({ changedJobs = [] }) => changedJobs);
  const likenessOf = ({ elementId, kept, target }: ChangedJob) => JSON.stringify([elementId, kept, target]);
  return {
    tokenConflicts: grouped(
      results.flatMap(({ tokenConflicts = [] }) => tokenConflicts),
      ({ kind, elementId, otherElementId, activateIds, terminateIds }) =>
        JSON.stringify([kind, elementId, otherElementId, activateIds, terminateIds]),
    ),
    instancesWithUncheckedTokens: results.reduce(
      (sum, each) => sum + (each.instancesWithUncheckedTokens ?? 0),
      0,
    ),
    keptProperties: grouped(results.flatMap(keptPropertiesOf), (each) =>
      [each.property, each.name, each.remedy, each.remedyElementId, likenessOf(each)].join(),
    ),
    partlyComparedInstances: results.reduce((sum, each) => sum + (each.partlyComparedInstances ?? 0), 0),
    immediateEvents: grouped(
      results.flatMap(({ immediateEvents = [] }) => immediateEvents),
      ({ elementId }) => elementId,
    ),
    changedEvents: grouped(events, (event) => event.property + likenessOf(event)),
    changedJobs: grouped(jobs, likenessOf),
  };
}

/** A server of 1.4 reports only events and job types, and does not name the element that a new correlation key has to restart. */
function keptPropertiesOf({
  keptProperties,
  changedEvents = [],
  changedJobs = [],
}: Partial<MigrationResult>): readonly KeptProperty[] {
  const named = (change: ChangedJob) => ({ ...change, name: '', remedyElementId: change.elementId });
  return (
    keptProperties ?? [
      ...changedEvents.map(({ property, ...event }): KeptProperty => {
        return {
          ...named(event),
          property,
          remedy: property === 'CORRELATION_KEY' ? 'RESTART' : 'RESUBSCRIBE',
        };
      }),
      ...changedJobs.map((job): KeptProperty => ({
        ...named(job),
        property: 'JOB_TYPE',
        remedy: 'RECREATE_JOB',
      })),
    ]
  );
}

/** One entry for each variable and each kept model, the most frequent first. */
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
