/** The dialog that retries the incidents of one cause, or those of the selected instances. */
import type { ListedProblem } from '@grevy/api';
import { incidentInPlainWords } from '@grevy/api/plain-words';
import type { Selection } from '../instances/selection.js';
import { ErrorMessage } from '../parts/error-message.js';
import { searchCommand } from '../format/commands.js';
import { counted } from '../format/numbers.js';
import { BatchDialog } from './batch-dialog.js';

interface BatchRetryProps {
  readonly problem: ListedProblem;
  readonly causeId: string;
  readonly definitionKeys: readonly string[];
}

export function BatchRetry({ problem, causeId, definitionKeys }: BatchRetryProps) {
  const {
    processDefinitionName,
    processDefinitionId,
    elementId = '',
    errorType = '',
    errorMessage = '',
  } = problem;
  return (
    <RetryInstances
      count={(problem.instances ?? problem.count) - (problem.suspendedInstances ?? 0)}
      filter={{ processDefinitionKey: { $in: definitionKeys }, incidentCauseId: causeId }}
      where={`${processDefinitionName ?? processDefinitionId} › ${problem.elementName ?? elementId}`}
      message={incidentInPlainWords(errorType, errorMessage)}
      command={searchCommand('resolve', [
        { name: 'definition', value: definitionKeys.join() },
        { name: 'cause', value: causeId },
      ])}
    />
  );
}

interface RetryInstancesProps extends Omit<Selection, 'terms'> {
  /** The number of selected instances. */
  readonly count: number;
  readonly where: string;
  readonly message?: string;
  readonly command: string;
}

export function RetryInstances({ count, where, message, ...batch }: RetryInstancesProps) {
  return (
    <BatchDialog
      {...batch}
      verb="Retry"
      pending="Retrying"
      noun="incident"
      subtitle={where}
      path="/process-instances/incident-resolution"
    >
      {(items, incidents) => (
        <>
          {message !== undefined && (
            <div class="error-box">
              <ErrorMessage message={message} />
            </div>
          )}
          <ul class="plain">
            {items !== undefined && items !== count && (
              <li>
                The selection has {incidents} in {counted(count, 'instance')}, including called instances.
              </li>
            )}
            <li>Each failed job is retried once.</li>
            <li>Suspended instances are not included, nor are incidents that occur from now on.</li>
          </ul>
        </>
      )}
    </BatchDialog>
  );
}
