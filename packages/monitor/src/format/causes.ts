/** A group of incidents with one cause: its title, and the search that finds exactly its instances. */
import type { IncidentGroup } from '@grevy/api';
import { lineOf } from '@grevy/api/search';
import { summaryOf } from '@grevy/api/error-messages';
import { incidentInPlainWords } from '@grevy/api/plain-words';
import { toProcess } from '../address.js';

/** The newest message stands for all, because it reads better than the cause with its placeholders. */
export function titleOf({ errorType, errorMessage }: IncidentGroup): string {
  return summaryOf(incidentInPlainWords(errorType, errorMessage)) || 'No error message';
}

/** A cause that is masked has no id, so its link lists all instances that are blocked at its element. */
export function toCause(group: IncidentGroup): string {
  const { causeId, elementId, processDefinitionId, processDefinitionVersion, tenantId } = group;
  const line = lineOf([
    { name: 'state', value: 'incident' },
    { name: 'blocked', value: elementId },
    ...(causeId === null ? [] : [{ name: 'cause', value: causeId }]),
  ]);
  return toProcess(processDefinitionId, line, processDefinitionVersion, tenantId);
}
