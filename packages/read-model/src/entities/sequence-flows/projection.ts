/** Projects the PROCESS_INSTANCE events of sequence flows. */
import type { ProjectedEvent } from '../../projection/projected-event.js';
import type { Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';
import { tokenArrived, tokenDeleted } from './joins.js';

export function projectSequenceFlows(tables: Tables): Projector<'PROCESS_INSTANCE'> {
  return { PROCESS_INSTANCE: (event) => applySequenceFlow(tables, event) };
}

type Event = ProjectedEvent<'PROCESS_INSTANCE'>;

function applySequenceFlow(tables: Tables, event: Event): void {
  if (event.intent === 'SEQUENCE_FLOW_TAKEN') flowTaken(tables, event);
  else if (event.intent === 'SEQUENCE_FLOW_DELETED') flowDeleted(tables, event);
}

function flowTaken(tables: Tables, event: Event): void {
  const { value, position } = event;
  const flow = tables.elements.idOf(value.processDefinitionKey, value.elementId);
  tables.takenFlows.add(value.processInstanceKey, flow, position);
  tokenArrived(tables, value.flowScopeKey, value.processDefinitionKey, flow);
}

/**
 * Decrements how often a sequence flow was taken, because a migration has moved the token that waited on it. The token is counted
 * again on the flow of the new definition.
 */
function flowDeleted(tables: Tables, { value, position }: Event): void {
  const flow = tables.elements.idOf(value.processDefinitionKey, value.elementId);
  tables.takenFlows.add(value.processInstanceKey, flow, position, -1);
  tokenDeleted(tables, value.flowScopeKey, flow);
}
