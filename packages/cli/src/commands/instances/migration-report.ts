/** The text of a migration's dry run and of its warnings. */
import type {
  ChangedEvent,
  ChangedJob,
  KeptModel,
  MigrationDryRun,
  MigrationRejection,
  MigrationResult,
  MigrationVariables,
  MissingVariable,
} from '@grevy/api';
import {
  CORRELATION_KEY_ADVICE,
  formatChangedEvent,
  formatChangedJob,
  formatKeptModel,
  formatMissingVariable,
  formatUncheckedVariables,
  keptModelAdvice,
  MISSING_VARIABLE_ADVICE,
  RECREATED_JOB_WARNING,
  resubscribableIds,
} from '@grevy/api/changed-event-words';
import { counted } from '../../terminal/counted.js';

export const NOUN = 'process instance';

export type DryRun = Omit<MigrationDryRun, 'isIncomplete'>;

export function formatDryRun(
  { checked, migratable, rejections, ...changes }: DryRun,
  destination: string,
): string {
  return [
    `This would migrate ${migratable.toLocaleString('en')} of ${counted(checked, NOUN)} ${destination}.`,
    ...(rejections.length === 0 ? [] : [`${counted(checked - migratable, NOUN)} would not move:`]),
    ...rejections.map((rejection) => groupLine(rejection, rejection.reason)),
    ...formatWarnings(changes),
  ].join('\n');
}

export function formatWarnings(result: MigrationResult & MigrationVariables): readonly string[] {
  const unchecked = result.instancesWithUncheckedVariables;
  return [
    ...formatKeptModels(result.keptModels),
    ...formatChanges(result),
    ...formatMissingVariables(result.missingVariables),
    ...(unchecked === 0 ? [] : [formatUncheckedVariables(counted(unchecked, NOUN))]),
  ];
}

export function formatKeptModels(models: readonly KeptModel[]): readonly string[] {
  if (models.length === 0) return [];
  const misfitting = models.filter(({ misfits }) => misfits.length > 0);
  const advised = models.filter((model) => model.kind === 'form' || misfitting.includes(model));
  return [
    misfitting.length > 0
      ? 'Warning: some open tasks or called instances do not fit the target, so instances can take a wrong path:'
      : 'Some open tasks or called instances stay as they are:',
    ...models.map((model) => groupLine(model, formatKeptModel(model))),
    ...new Set(advised.map(keptModelAdvice)),
  ];
}

function formatMissingVariables(variables: readonly MissingVariable[]): readonly string[] {
  if (variables.length === 0) return [];
  return [
    'Some instances lack variables that the target needs:',
    ...variables.map((variable) => groupLine(variable, formatMissingVariable(variable))),
    MISSING_VARIABLE_ADVICE,
  ];
}

export function formatChanges({ changedEvents, changedJobs }: MigrationResult): readonly string[] {
  return [...formatChangedEvents(changedEvents), ...formatChangedJobs(changedJobs)];
}

function formatChangedJobs(jobs: readonly ChangedJob[]): readonly string[] {
  if (jobs.length === 0) return [];
  const ids = [...new Set(jobs.map(({ elementId }) => elementId))];
  return [
    'Some jobs still need a worker for their old type:',
    ...jobs.map((job) => groupLine(job, formatChangedJob(job))),
    `To create them anew with the type of the target, run the command with --recreate-job ${ids.join(',')}`,
    RECREATED_JOB_WARNING,
  ];
}

function formatChangedEvents(events: readonly ChangedEvent[]): readonly string[] {
  if (events.length === 0) return [];
  const ids = resubscribableIds(events);
  const lines = [
    'Some events go on waiting for what the old version says:',
    ...events.map((event) => groupLine(event, formatChangedEvent(event))),
  ];
  if (ids.length > 0)
    lines.push(`To wait for what the target says, run the command with --resubscribe ${ids.join(',')}`);
  if (events.some(({ property }) => property === 'TIMER'))
    lines.push(
      'A resubscribed timer starts again in every selected instance, also in those that run the target already.',
    );
  if (events.some(({ elementId }) => !ids.includes(elementId))) lines.push(CORRELATION_KEY_ADVICE);
  return lines;
}

function groupLine({ count, processInstanceKeys }: Omit<MigrationRejection, 'reason'>, text: string): string {
  return `  ${count.toLocaleString('en')}, such as ${processInstanceKeys[0] ?? ''}: ${text}`;
}
