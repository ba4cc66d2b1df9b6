/** Builds the title of a group of incidents that have the same cause, and the link to the group's instances. */
import type { IncidentGroup } from '@grevy/api';
import { lineOf } from '@grevy/api/search';
import { summaryOf } from '@grevy/api/error-messages';
import { incidentInPlainWords } from '@grevy/api/plain-words';
import { toProcess } from '../address.js';

/**
 * Returns the title of a group. It uses the newest error message, which reads better than the normalized cause with its
 * placeholders.
 */
export function titleOf({ errorType, errorMessage }: IncidentGroup): string {
  return summaryOf(incidentInPlainWords(errorType, errorMessage)) || 'No error message';
}

/**
 * Returns the URL that lists the process instances of an incident group. If the group's error message is masked, it has no cause
 * ID to filter by. The URL then lists all instances with an incident at that element.
 */
export function toCause(group: IncidentGroup): string {
  const { causeId, elementId, processDefinitionId, processDefinitionVersion, tenantId } = group;
  const line = lineOf([
    { name: 'state', value: 'incident' },
    { name: 'blocked', value: elementId },
    ...(causeId === null ? [] : [{ name: 'cause', value: causeId }]),
  ]);
  return toProcess(processDefinitionId, line, processDefinitionVersion, tenantId);
}
