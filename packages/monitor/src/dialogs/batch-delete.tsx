/** The dialog that deletes the selected instances from the history, if they have ended. */
import { callText } from '../format/commands.js';
import { counted, numberText } from '../format/numbers.js';
import { startBatchOperation } from '../operations/start-batch-operation.js';
import { SameAs } from '../parts/copy.js';
import { jsonOf } from '../server/json-text.js';
import { ActionDialog } from './action-dialog.js';
import { useItemCount } from './use-item-count.js';

const PATH = '/process-instances/deletion';

/**
 * Asks for confirmation, then starts the batch operation that deletes the instances.
 * @param count the number of selected instances, including running ones, which are skipped
 */
export function DeleteInstances({ count, filter }: { count: number; filter: object }) {
  const body = { filter };
  const { items, status } = useItemCount(PATH, body);
  const instances = items === undefined ? 'instances' : counted(items, 'instance');
  return (
    <ActionDialog
      title={`Delete ${instances}`}
      isDangerous
      close="Go back"
      action={`Delete ${instances}`}
      isReady={items !== undefined && items > 0}
      send={async () => ({
        text: `Deleting ${instances}`,
        held: () => startBatchOperation(PATH, body),
      })}
    >
      {items === undefined && <p>{status}</p>}
      {items !== undefined && items > 0 && (
        <p>
          Permanently deletes {instances} from the history, including variables and incidents. Their called
          instances and documents stay; Erase removes those too. You can undo this for 5 seconds.
        </p>
      )}
      {items !== undefined && items < count && (
        <p class="soft">
          Skips {numberText(count - items)} of the {numberText(count)} selected. You can delete only completed
          and canceled instances, of processes on which you have the permission DELETE_PROCESS_INSTANCE.
        </p>
      )}
      <SameAs command={undefined} call={callText('POST', PATH, jsonOf(body, 2))} />
    </ActionDialog>
  );
}
