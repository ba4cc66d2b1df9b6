/**
 * Merges the many incident causes of one element into one alert condition. Causes are told apart by error message, so without
 * merging, a message that contains a customer's name would make every incident a separate cause.
 */
import { createHash } from 'node:crypto';
import { ALERT_GROWTH_FACTOR, MAX_CAUSES_PER_ELEMENT } from '../limits.js';
import type { Condition } from './alert-source.js';

/** Returns a key for an element, or for the process if no element is given. The key is short enough to be stored. */
export function placeKey(tenantId: string, processDefinitionId: string, elementId?: string): string {
  return createHash('sha256')
    .update(JSON.stringify([tenantId, processDefinitionId, elementId]))
    .digest('base64')
    .slice(0, 11);
}

/**
 * Merges the incident causes of an element into one alert condition if the element has many different causes. A cause whose alert
 * is already firing stays separate, because that alert would otherwise clear while its incidents are still open.
 */
export function foldCauses(
  causes: readonly Condition[],
  firingKeys: ReadonlySet<string | undefined>,
): readonly Condition[] {
  const byElement = Map.groupBy(causes, ({ tenantId, subject }) =>
    placeKey(tenantId, subject.processDefinitionId, subject.elementId),
  );
  return [...byElement].flatMap(([key, ofElement]) => {
    if (ofElement.length <= MAX_CAUSES_PER_ELEMENT && !firingKeys.has(key)) return ofElement;
    const counts = ofElement.map(({ count }) => count).sort((one, other) => one - other);
    const median = counts[Math.floor((counts.length - 1) / 2)] ?? 0;
    // A cause with far more incidents than the median also stays separate, so that an outage is not hidden among the element's
    // rare causes.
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
