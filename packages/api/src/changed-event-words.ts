/** What a migration says about changed events, changed jobs, kept models and missing variables, for the monitor and the command line. */
import type { ChangedEvent, ChangedJob, KeptModel, MissingVariable } from './grevy/migration.js';

const PROPERTY_NAMES: Readonly<Record<ChangedEvent['property'], string>> = {
  MESSAGE_NAME: 'message',
  CORRELATION_KEY: 'correlation key',
  SIGNAL_NAME: 'signal',
  TIMER: 'timer',
  CONDITION: 'condition',
};

export const CORRELATION_KEY_ADVICE =
  'To use a new correlation key for the same message, start the element again after the migration: move its token to itself.';

export function formatChangedEvent({ elementId, property, kept, target }: ChangedEvent): string {
  return `'${elementId}' keeps the ${PROPERTY_NAMES[property]} '${kept}'; the target has '${target}'.`;
}

export const RECREATED_JOB_WARNING =
  'The old job is canceled, even if a worker is working on it. Input mappings are not evaluated again.';

export function formatChangedJob({ elementId, kept, target }: ChangedJob): string {
  return `'${elementId}' keeps the job type '${kept}'; the target has '${target}'.`;
}

type KeptPlace = Pick<KeptModel, 'calledProcessId' | 'elementId' | 'kind' | 'id'>;

export function formatKeptModel({
  calledProcessId,
  elementId,
  kind,
  id,
  misfits,
}: KeptPlace & Pick<KeptModel, 'misfits'>): string {
  const element = `'${elementId}'${calledProcessId === null ? '' : ` in the called process '${calledProcessId}'`}`;
  const kept =
    kind === 'form'
      ? `The open task ${element} keeps its version of the form '${id}'.`
      : `The instance that ${element} has called keeps its version of '${id}'.`;
  return [kept, ...(misfits.length > 0 ? misfits : ['No conflict was found in its variables.'])].join(' ');
}

export function keptModelAdvice({ calledProcessId, elementId, kind, id }: KeptPlace): string {
  if (kind === 'process')
    return `Migrate the called instances too, and begin with "grevy migrate ${id} --dry-run". If one has its result already, leave it and its caller on their versions.`;
  return `To give the open tasks the new form, migrate ${calledProcessId === null ? '' : `${calledProcessId} `}with --replace-form ${elementId}`;
}

export const MISSING_VARIABLE_ADVICE =
  'A missing variable is read as null. Set it before you migrate, unless it is optional or a worker still provides it.';

export function formatMissingVariable({
  name,
  writtenBy,
  readBy,
}: Omit<MissingVariable, 'processInstanceKeys'>): string {
  if (readBy === '')
    return `'${name}' is missing. The calling process may read it, but the target writes it at '${writtenBy}', which is already passed.`;
  if (writtenBy === '') return `'${name}' is missing. The target needs it at '${readBy}'.`;
  return `'${name}' is missing. The target reads it at '${readBy}', but writes it at '${writtenBy}', which is already passed.`;
}

/** @param instances their number with its noun */
export function formatUncheckedVariables(instances: string): string {
  return `The variables of ${instances} were not checked. Either you may not read the instances or the target, or the models or the contract could not be analysed.`;
}

/** The engine cannot resubscribe an event of which only the correlation key has changed. */
export function resubscribableIds(events: readonly ChangedEvent[]): readonly string[] {
  const resubscribable = events.filter(({ property }) => property !== 'CORRELATION_KEY');
  return [...new Set(resubscribable.map(({ elementId }) => elementId))];
}
