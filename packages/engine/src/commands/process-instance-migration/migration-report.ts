/** Builds the part of a migration's response that lists kept properties, tokens that do not fit, and events that fire at once (spec 30 §8.6, §8.9). */
import type { KeptPropertyValue, MigrationReport, ProcessInstanceMigrationValue } from '@grevy/protocol';
import { isConditionMet } from '../../behaviours/events/conditions.js';
import { evaluationContextOf } from '../../behaviours/variables/expressions.js';
import { KEPT_PROPERTY_REPORT } from '../../limits.js';
import { OMITTED } from './declared-properties.js';
import type { ElementPlan } from './element-plan.js';
import { fingerprintOf } from './fingerprint.js';
import type { MigrationPlan } from './migration-plan.js';
import { tooLarge } from './token-conflicts/scope-conflicts.js';
import { tokenConflictsOf } from './token-conflicts/token-conflicts.js';

/** Matches texts that look like credentials. They are withheld from reports, which may end up in the logs of build pipelines. */
const CREDENTIAL = /passw|secret|token|credential|auth|api.?key|access.?key|private.?key|:\/\/[^/\s]*@/i;
const CHARACTERS_BEFORE_DIFFERENCE = 30;

/**
 * Adds the report of what a migration changes and keeps to its record value. Each entry appears once, however many instances of
 * its element are active.
 */
export function withReport(
  value: ProcessInstanceMigrationValue,
  { migration, elements }: MigrationPlan,
): ProcessInstanceMigrationValue {
  const all = elements.flatMap(({ kept }) => kept);
  const properties = value.reportsKeptProperties ? distinct(all.map(reported)) : [];
  const conflicts =
    value.reportsTokenConflicts || value.rejectsConflicts ? tokenConflictsOf(migration, elements) : undefined;
  const leftOut = properties.length > KEPT_PROPERTY_REPORT.properties ? [tooLarge(migration.target)] : [];
  return {
    ...value,
    keptProperties: properties.slice(0, KEPT_PROPERTY_REPORT.properties),
    tokenConflicts: conflicts === undefined ? [] : distinct([...conflicts, ...leftOut]),
    fingerprint: conflicts === undefined ? '' : fingerprintOf(elements, conflicts),
  };
}

/** Completes the report. This is a step of its own, because a condition may read the variables that the migration writes. */
export function withImmediateEvents(
  value: ProcessInstanceMigrationValue,
  { elements }: MigrationPlan,
): ProcessInstanceMigrationValue {
  return {
    ...value,
    immediateEvents: value.reportsImmediateEvents ? distinct(elements.flatMap(immediateEventsOf)) : [],
  };
}

/** Returns the events that trigger at once, among those that the migration resubscribes or that are new in the target. */
function immediateEventsOf({ context, subscriptions }: ElementPlan): MigrationReport['immediateEvents'] {
  const { processing, key } = context;
  return subscriptions.opened
    .filter((awaited) =>
      awaited.kind === 'condition'
        ? isConditionMet(awaited.definition.condition.compiled, evaluationContextOf(processing, key))
        : awaited.kind === 'timer' && awaited.occurrence.dueDateMs <= processing.now,
    )
    .map(({ event, kind }) => ({ elementId: event.id, isTimer: kind === 'timer' }));
}

function distinct<Entry>(entries: readonly Entry[]): readonly Entry[] {
  return [...new Map(entries.map((entry) => [JSON.stringify(entry), entry])).values()];
}

/**
 * Prepares a property that keeps its old value for the migration's report. Headers and inputs that look like credentials are
 * withheld. Long values are shortened to the part where the old and the new one begin to differ.
 */
function reported({
  elementId,
  property,
  name,
  kept,
  target,
  remedy,
  remedyElementId,
}: KeptPropertyValue): KeptPropertyValue {
  const { characters } = KEPT_PROPERTY_REPORT;
  const isConfidential =
    (property === 'HEADER' || property === 'INPUT') && CREDENTIAL.test(`${name} ${kept} ${target}`);
  let common = 0;
  while (common < kept.length && kept[common] === target[common]) common += 1;
  const start =
    Math.max(kept.length, target.length) > characters
      ? Math.max(0, common - CHARACTERS_BEFORE_DIFFERENCE)
      : 0;
  const shown = (text: string) => (isConfidential && text !== '' ? OMITTED : excerpt(text, start));
  return {
    elementId,
    property,
    name: excerpt(name, 0),
    kept: shown(kept),
    target: shown(target),
    remedy,
    remedyElementId,
  };
}

function excerpt(text: string, start: number): string {
  const end = start + KEPT_PROPERTY_REPORT.characters;
  // Remove any half of a surrogate pair that the cut leaves at either end.
  const part = text.slice(start, end).replace(/^[\uDC00-\uDFFF]|[\uD800-\uDBFF]$/g, '');
  return `${start > 0 ? OMITTED : ''}${part}${end < text.length ? OMITTED : ''}`;
}
