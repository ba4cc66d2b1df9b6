/** The dialog that deletes the selected instances from the history, if they have ended. */
import type { Selection } from '../instances/selection.js';
import { BatchDialog, Skipped } from './batch-dialog.js';

/**
 * Asks for confirmation, then starts the batch operation that deletes the instances.
 * @param count the number of selected instances, including running ones, which are skipped
 */
export function DeleteInstances({ count, ...selection }: Selection & { count: number }) {
  return (
    <BatchDialog
      verb="Delete"
      pending="Deleting"
      isDangerous
      close="Go back"
      path="/process-instances/deletion"
      {...selection}
    >
      {(items, instances) => (
        <>
          {Boolean(items) && (
            <p>
              Permanently deletes {instances} from the history, including variables and incidents. Their
              called instances and documents stay; Erase removes those too. You can undo this for 5 seconds.
            </p>
          )}
          <Skipped items={items} count={count}>
            You can delete only completed and canceled instances, of processes on which you have the
            permission DELETE_PROCESS_INSTANCE.
          </Skipped>
        </>
      )}
    </BatchDialog>
  );
}
