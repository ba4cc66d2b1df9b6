/** The dialog that retries the incidents of one cause, or those of the selected instances. */
import type { ListedProblem } from '@grevy/api';
import { incidentInPlainWords } from '@grevy/api/plain-words';
import { startBatchOperation } from '../operations/start-batch-operation.js';
import { SameAs } from '../parts/copy.js';
import { ErrorMessage } from '../parts/error-message.js';
import { jsonOf } from '../server/json-text.js';
import { callText, searchCommand } from '../format/commands.js';
import { counted } from '../format/numbers.js';
import { ActionDialog } from './action-dialog.js';
import { useItemCount } from './use-item-count.js';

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
      count={problem.instances ?? problem.count}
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

interface RetryInstancesProps {
  /** The number of selected instances. */
  readonly count: number;
  /** The filter that selects the instances, in the format of `POST /v2/process-instances/search`. */
  readonly filter: object;
  readonly where: string;
  readonly message?: string;
  readonly command: string;
}

export function RetryInstances({ count, filter, where, message, command }: RetryInstancesProps) {
  const path = '/process-instances/incident-resolution';
  const body = { filter };
  const { items, status } = useItemCount(path, body);
  const incidents = items === undefined ? 'incidents' : counted(items, 'incident');
  return (
    <ActionDialog
      title={`Retry ${incidents}`}
      subtitle={where}
      action={`Retry ${incidents}`}
      isReady={items !== undefined && items > 0}
      send={async () => ({
        text: `Retrying ${incidents}`,
        held: () => startBatchOperation(path, body),
      })}
    >
      {message !== undefined && (
        <div class="error-box">
          <ErrorMessage message={message} />
        </div>
      )}
      <ul class="plain">
        {items === undefined && <li>{status}</li>}
        {items !== undefined && items !== count && (
          <li>
            The selection has {incidents} in {counted(count, 'instance')}, including called instances.
          </li>
        )}
        <li>Each failed job is retried once.</li>
        <li>Incidents that occur after the operation starts are not included.</li>
      </ul>
      <SameAs command={command} call={callText('POST', path, jsonOf(body, 2))} />
    </ActionDialog>
  );
}
