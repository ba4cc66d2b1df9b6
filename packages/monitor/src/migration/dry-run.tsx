/** Shows the result of a migration's dry run. */
import type { MigrationDryRun } from '@grevy/api';
import { uncheckedParts } from '@grevy/api/migration-conflicts';
import {
  commandToSet,
  formatImmediateEvent,
  formatMissingVariable,
  MISSING_VARIABLE_ADVICE,
} from '@grevy/api/migration-words';
import { counted, numberText } from '../format/numbers.js';
import { formatRejection } from '../format/rejections.js';
import { InstanceLink } from '../parts/instance-link.js';
import type { QueryState } from '../server/use-query.js';
import { type Acceptance, TokenConflicts } from './token-conflicts.js';

interface DryRunProps extends Acceptance {
  readonly dryRun: QueryState<MigrationDryRun>;
  /** The command-line arguments that select the same instances. */
  readonly selection: string;
}

export function DryRun({ dryRun: { value, rejection }, selection, ...acceptance }: DryRunProps) {
  if (rejection !== undefined) {
    return (
      <p class="red" role="alert">
        {formatRejection(rejection)}
      </p>
    );
  }
  if (value === undefined) return <p role="status">Checking the instances…</p>;
  const { checked, migratable, rejections, isIncomplete, missingVariables, tokenConflicts } = value;
  const command = commandToSet(missingVariables, selection);
  return (
    <>
      <p role="status">
        <b>
          {numberText(migratable)} of {isIncomplete ? 'the first ' : ''}
          {counted(checked, 'instance')} can be migrated.
        </b>
      </p>
      {rejections.map(({ reason, count, processInstanceKeys: [example = ''] }) => (
        <div key={reason} class="error-box">
          <p>
            {numberText(count)} cannot be migrated, for example <InstanceLink instanceKey={example} />
          </p>
          <p class="message">{reason}</p>
        </div>
      ))}
      <TokenConflicts conflicts={tokenConflicts} {...acceptance} />
      {value.immediateEvents.map((event) => (
        <p key={event.elementId} class="error-box finding">
          {counted(event.count, 'instance')}: {formatImmediateEvent(event)}
        </p>
      ))}
      {missingVariables.length > 0 && (
        <div class="error-box finding" role="group" aria-label="Missing variables">
          {missingVariables.map(({ processInstanceKeys: [example = ''], ...variable }) => (
            <p key={variable.name}>
              In {counted(variable.count, 'instance')}, {formatMissingVariable(variable)} For example:{' '}
              <InstanceLink instanceKey={example} />
            </p>
          ))}
          <p class="soft">{MISSING_VARIABLE_ADVICE}</p>
          {command !== undefined && (
            <p class="soft">
              To set one value in all of them, run <code>{command}</code>
            </p>
          )}
        </div>
      )}
      {uncheckedParts(value).map(({ id, message }) => (
        <p key={id} class="soft">
          {message}
        </p>
      ))}
    </>
  );
}
