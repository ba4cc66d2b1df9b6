/**
 * Restricts migrations during a rolling upgrade to those that brokers of earlier releases can replay (spec 11 §11.21.1, ADR 107).
 */
import type { ExecutableProcess } from '@grevy/bpmn';
import type { ExecutableElement } from '../../elements/element.js';
import type { ElementPlan } from './element-plan.js';
import type { Migration } from './migration.js';

const EARLIER_TYPES: ReadonlySet<string> = new Set([
  'PROCESS',
  'SERVICE_TASK',
  'USER_TASK',
  'SUB_PROCESS',
  'CALL_ACTIVITY',
]);

/**
 * Returns a description of the part of the migration that is not possible during a rolling upgrade, or undefined if there is
 * none.
 */
export function partThatNeedsUpgrade(
  migration: Migration,
  elements: readonly ElementPlan[],
): string | undefined {
  const movesStartLock = elements.some(({ startLock }) => startLock !== undefined);
  if (movesStartLock && !migration.processing.state.featureLevel.has('HARDENING'))
    return 'the correlation key of its start message';
  if (migration.isUpgraded) return undefined;
  if ([migration.source, migration.target].some(hasEventSubProcess)) return 'event sub-processes';
  for (const { instance, source, target } of elements) {
    if (!EARLIER_TYPES.has(source.elementType)) return `the ${source.elementType} '${source.id}'`;
    if ([source, target].some(hasOtherBoundaryEvents)) return `the boundary events of '${source.id}'`;
    if (instance.takenSequenceFlows.length > 0) return 'tokens that wait at a gateway';
    if (instance.interruptingElementId !== '') return `the interrupted scope '${source.id}'`;
  }
  return undefined;
}

function hasEventSubProcess({ elements }: ExecutableProcess): boolean {
  return elements.some(({ elementType }) => elementType === 'EVENT_SUB_PROCESS');
}

function hasOtherBoundaryEvents(element: ExecutableElement): boolean {
  return (
    'boundaryEvents' in element && element.boundaryEvents.some(({ eventType }) => eventType !== 'MESSAGE')
  );
}
