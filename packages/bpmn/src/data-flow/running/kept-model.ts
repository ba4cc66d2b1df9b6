/**
 * After a migration, an open user task may keep its old form, and a called instance its old process version. This file analyses
 * which variables such an old model returns.
 */
import type { ExecutableProcess } from '../../model/elements.js';
import { catchersOf } from '../caught-errors.js';
import type { ModelData } from '../model-data.js';
import type { Fields } from '../shape.js';
import { resultsOf } from './needs.js';
import { RunningFlow } from './running-flow.js';

export interface KeptModel {
  readonly results: Fields;
  /** The errors and escalations that a called instance throws to its caller. */
  readonly thrown: readonly { readonly type: 'ERROR' | 'ESCALATION'; readonly code: string }[];
}

export interface KeptLink {
  /** The ID of the called process that contains the element, or null if the element belongs to the migrated instance itself. */
  readonly calledProcessId: string | null;
  readonly elementId: string;
  readonly kind: 'form' | 'process';
  /** The ID of the old form or old called process that the element keeps after the migration. */
  readonly id: string;
  readonly model: KeptModel;
}

/**
 * Analyses which variables a form or a called process returns, in the old version that a migrated instance keeps.
 * @param models either one form, or the process with its linked resources
 */
export function readKeptModel(models: ModelData, process?: ExecutableProcess): KeptModel {
  if (process === undefined)
    return { results: models.forms[0]?.submitted('partial') ?? new Map(), thrown: [] };
  const { flow } = new RunningFlow(process, models);
  return {
    results: new Map(resultsOf(flow, process).map(({ name, shape }) => [name, { shape }])),
    thrown: thrownBy(process),
  };
}

export function thrownBy({ elements }: ExecutableProcess): KeptModel['thrown'] {
  return elements.flatMap((element) => {
    if (element.elementType !== 'END_EVENT' && element.elementType !== 'INTERMEDIATE_THROW_EVENT') return [];
    const { event } = element;
    if (event.type !== 'ERROR' && event.type !== 'ESCALATION') return [];
    const { kind, text: code } = event.type === 'ERROR' ? event.errorCode : event.escalationCode;
    return kind === 'static' && catchersOf([element], event.type, code, () => []).length === 0
      ? { type: event.type, code }
      : [];
  });
}
