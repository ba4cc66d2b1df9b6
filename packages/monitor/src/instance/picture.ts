/** Computes the markers and badges for an instance's diagram, which show the path that it took and its current elements. */
import type { ElementStatistics, InstanceAt, WaitState } from '@grevy/api';
import type { Badge } from '../diagram/badges.js';
import type { Marks } from '../diagram/canvas.js';
import { drawnIdOf } from '../diagram/model.js';
import type { StateName } from '../parts/icon.js';
import { branchesText } from '../format/reasons.js';

const SCOPES = new Set([
  'SUB_PROCESS',
  'EVENT_SUB_PROCESS',
  'MULTI_INSTANCE_BODY',
  'AD_HOC_SUB_PROCESS',
  'AD_HOC_SUB_PROCESS_INNER_INSTANCE',
]);
type ElementState = Extract<StateName, 'done' | 'active' | 'idle' | 'incident'>;
const WEIGHT: readonly ElementState[] = ['done', 'active', 'idle', 'incident'];

/**
 * Returns the markers and badges for the state of an instance at one point in time.
 * @param idleElementIds the elements whose jobs no worker is polling for
 */
export function pictureOf(
  moment: InstanceAt | undefined,
  places: readonly WaitState[],
  idleElementIds: ReadonlySet<string>,
  /**
   * The exact number of element instances for each element. These counts are needed if the parameter `moment` lists only some of
   * the element instances.
   */
  exact: readonly ElementStatistics[],
  selected: string | undefined,
): { readonly marks: Marks; readonly badges: readonly Badge[] } {
  const states = new Map<string, ElementState>();
  const counts = new Map<string, number>();
  const failed = new Map<string, number>();
  const scopes = new Set<string>();
  const blockedCalls = new Set(
    places.flatMap(({ elementInstanceKey, reason }) =>
      reason.kind === 'CALLED_PROCESS' && reason.incident !== undefined ? [elementInstanceKey] : [],
    ),
  );
  for (const element of moment?.elements ?? []) {
    const { elementId: id, type, state } = element;
    const hasIncident = element.hasIncident || blockedCalls.has(element.elementInstanceKey);
    const elementId = drawnIdOf(id);
    if (SCOPES.has(type)) scopes.add(elementId);
    const now =
      state !== 'ACTIVE'
        ? 'done'
        : hasIncident
          ? 'incident'
          : idleElementIds.has(elementId)
            ? 'idle'
            : 'active';
    const known = states.get(elementId);
    if (known === undefined || WEIGHT.indexOf(now) > WEIGHT.indexOf(known)) states.set(elementId, now);
    const tokens = hasIncident ? failed : counts;
    if (state === 'ACTIVE' && !SCOPES.has(type)) tokens.set(elementId, (tokens.get(elementId) ?? 0) + 1);
  }
  for (const { elementId, active, incidents } of exact) {
    if (drawnIdOf(elementId) !== elementId) continue;
    const idle = idleElementIds.has(elementId) ? 'idle' : 'active';
    states.set(elementId, incidents > 0 ? 'incident' : active > 0 ? idle : 'done');
    if (scopes.has(elementId) && !counts.has(elementId) && !failed.has(elementId)) continue;
    counts.set(elementId, active);
    failed.set(elementId, incidents);
  }
  const marks: Record<string, string[]> = {};
  const mark = (id: string, name: string) => (marks[id] ??= []).push(name);
  const badges: Badge[] = [];
  for (const [elementId, state] of states) {
    const isScope = scopes.has(elementId) && state !== 'incident';
    mark(elementId, isScope ? 'm-group' : `m-${state}`);
    const [running, blocked] = [counts.get(elementId) ?? 0, failed.get(elementId) ?? 0];
    const addBadge = (kind: Badge['kind'], count: number) =>
      badges.push({ elementId, kind, shown: running + blocked === 1 ? '' : count, isToken: true });
    if (blocked > 0) addBadge('incident', blocked);
    if (running > 0) addBadge(idleElementIds.has(elementId) ? 'idle' : 'active', running);
  }
  for (const { elementId, reason } of places) {
    if (reason.kind !== 'JOIN') continue;
    mark(elementId, 'm-wait');
    badges.push({ elementId, kind: 'wait', shown: branchesText(reason) });
  }
  for (const flowId of moment?.takenFlowIds ?? []) mark(flowId, 'm-done');
  if (selected !== undefined) mark(selected, 'is-selected');
  return { marks, badges };
}
