/** Folds the many causes of one element into one condition. Error messages that name customers make a cause of each incident. */
import { createHash } from 'node:crypto';
import { ALERT_GROWTH_FACTOR, MAX_CAUSES_PER_ELEMENT } from '../limits.js';
import type { Condition } from './alert-source.js';

/** Short enough to be stored. Without an element, it identifies the process. */
export function placeKey(tenantId: string, processDefinitionId: string, elementId?: string): string {
  return createHash('sha256')
    .update(JSON.stringify([tenantId, processDefinitionId, elementId]))
    .digest('base64')
    .slice(0, 11);
}

/** A cause whose alert is firing stays apart, or else that alert would clear while its incidents are open. */
export function foldCauses(
  causes: readonly Condition[],
  firingKeys: ReadonlySet<string | undefined>,
): readonly Condition[] {
  const byElement = new Map<string, Condition[]>();
  for (const cause of causes) {
    const key = placeKey(cause.tenantId, cause.subject.processDefinitionId, cause.subject.elementId);
    if (!byElement.has(key)) byElement.set(key, []);
    byElement.get(key)?.push(cause);
  }
  return [...byElement].flatMap(([key, ofElement]) => {
    if (ofElement.length <= MAX_CAUSES_PER_ELEMENT && !firingKeys.has(key)) return ofElement;
    const counts = ofElement.map(({ count }) => count).sort((one, other) => one - other);
    const median = counts[Math.floor((counts.length - 1) / 2)] ?? 0;
    // An outage at the same element must not disappear among the small causes.
    const isApart = (cause: Condition) =>
      firingKeys.has(cause.key) || cause.count >= median * ALERT_GROWTH_FACTOR;
    const others = ofElement.filter((cause) => !isApart(cause));
    return others.length === 0 ? ofElement : [...ofElement.filter(isApart), folded(key, others)];
  });
}

function folded(key: string, causes: readonly Condition[]): Condition {
  const largest = causes.reduce((max, cause) => (cause.count > max.count ? cause : max));
  return {
    ...largest,
    key,
    subject: { ...largest.subject, causes: causes.length },
    count: causes.reduce((sum, { count }) => sum + count, 0),
    ...(largest.incident && { incident: { ...largest.incident, causeId: null } }),
  };
}
