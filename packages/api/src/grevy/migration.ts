/** A migration in which the engine maps the elements with equal ids, and its dry run. */
import { CHANGED_EVENT_PROPERTIES } from '@grevy/protocol';
import { processInstanceResource } from '../resources/process-instances.js';
import { listOf, object } from '../schema/composites.js';
import { targets } from '../schema/filter.js';
import type { Result } from '../schema/result.js';
import { choice, flag, integer, key, text } from '../schema/scalars.js';
import { optional } from '../schema/schema.js';
import { batchOperationCreatedFields } from '../types/batch-operations.js';

const planFields = {
  targetProcessDefinitionKey: key,
  /** For the elements whose ids differ. Without a target, the element is not mapped although its id is equal. */
  mappingInstructions: optional(
    listOf(object({ sourceElementId: text, targetElementId: optional(text, '') })),
    [],
  ),
  /** Catch events of the target that are to wait for what the target says, although they are mapped. */
  resubscribeElementIds: optional(listOf(text), []),
};

export const automaticMigration = object(planFields);

export const automaticBatchMigration = object({
  filter: targets(processInstanceResource.filter),
  ...planFields,
});

const instanceFields = {
  count: integer,
  /** Of the first few. */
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

export const migrationResult = object({ changedEvents: listOf(changedEvent) });

/** The changed events are those of a dry run of the first instances. */
export const batchMigrationResult = object({
  ...batchOperationCreatedFields,
  changedEvents: listOf(changedEvent),
});

export const migrationDryRun = object({
  checked: integer,
  migratable: integer,
  /** The most frequent first. */
  rejections: listOf(migrationRejection),
  changedEvents: listOf(changedEvent),
  /** The filter matches more instances than one request checks. */
  isIncomplete: flag,
});

export type MigrationRejection = Result<typeof migrationRejection>;
export type ChangedEvent = Result<typeof changedEvent>;
export type MigrationResult = Result<typeof migrationResult>;
export type MigrationDryRun = Result<typeof migrationDryRun>;

const MAX_EXAMPLES = 5;

/** One entry for each reason, the most frequent first. */
export function groupedByReason(rejections: readonly MigrationRejection[]): readonly MigrationRejection[] {
  return grouped(rejections, ({ reason }) => reason);
}

/** One entry for each change, the most frequent first. */
export function groupedByChange(events: readonly ChangedEvent[]): readonly ChangedEvent[] {
  return grouped(events, ({ elementId, property, kept, target }) =>
    JSON.stringify([elementId, property, kept, target]),
  );
}

function grouped<Entry extends MigrationRejection | ChangedEvent>(
  entries: readonly Entry[],
  likenessOf: (entry: Entry) => string,
): readonly Entry[] {
  const groups = new Map<string, Entry>();
  for (const entry of entries) {
    const likeness = likenessOf(entry);
    const group = groups.get(likeness);
    const keys = [...(group?.processInstanceKeys ?? []), ...entry.processInstanceKeys];
    const count = entry.count + (group?.count ?? 0);
    groups.set(likeness, { ...entry, count, processInstanceKeys: keys.slice(0, MAX_EXAMPLES) });
  }
  return [...groups.values()].sort((left, right) => right.count - left.count);
}
