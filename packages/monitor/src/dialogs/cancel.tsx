/** The dialogs that cancel one process instance, or all that a search has found. */
import type { Selection } from '../instances/selection.js';
import { commandLine, searchCommand } from '../format/commands.js';
import { counted, numberText } from '../format/numbers.js';
import { BatchDialog, Skipped } from './batch-dialog.js';
import { RequestDialog } from './request-dialog.js';
import { useOption } from './use-option.js';

const UNDO = 'You can undo this for 5 seconds.';

interface CancelInstanceProps {
  readonly processInstanceKey: string;
  /** The names of the instance's active elements. */
  readonly running: readonly string[];
  readonly calledCount: number;
}

export function CancelInstance({ processInstanceKey, running, calledCount }: CancelInstanceProps) {
  const { option, flag, checkbox } = useSkipListeners();
  const called =
    calledCount === 0
      ? ''
      : `Also cancels ${counted(calledCount, 'called instance')}, including nested calls.`;
  return (
    <RequestDialog
      title="Cancel this instance"
      isDangerous
      close="Go back"
      action="Cancel instance"
      pending="Canceling the instance"
      path={`/process-instances/${processInstanceKey}/cancellation`}
      body={option}
      done="Instance canceled."
      command={commandLine('cancel', processInstanceKey) + flag}
    >
      <p>
        Cancels the instance{running.length > 0 && ` at ${namesText(running)}`}. {called} {UNDO}
      </p>
      {checkbox}
    </RequestDialog>
  );
}

const SHOWN_NAMES = 4;

function namesText(names: readonly string[]): string {
  const others = names.length - SHOWN_NAMES;
  const shown = others > 1 ? [...names.slice(0, SHOWN_NAMES), `${numberText(others)} others`] : names;
  return [shown.slice(0, -1).join(', '), ...shown.slice(-1)].filter((each) => each !== '').join(' and ');
}

interface CancelInstancesProps extends Selection {
  /** The number of selected instances. It may include ended or called instances, which are skipped. */
  readonly count: number;
}

export function CancelInstances({ count, terms, ...selection }: CancelInstancesProps) {
  const { option, flag, checkbox } = useSkipListeners();
  return (
    <BatchDialog
      {...selection}
      verb="Cancel"
      pending="Canceling"
      isDangerous
      close="Go back"
      path="/process-instances/cancellation"
      options={option}
      command={searchCommand('cancel', terms) + flag}
    >
      {(items, instances) => (
        <>
          {Boolean(items) && (
            <p>
              Cancels {instances}, including any called instances. {UNDO} After that, a restart cannot undo
              everything. Suspend stops instances without ending them.
            </p>
          )}
          <Skipped items={items} count={count}>
            You can cancel only active or suspended instances that have no parent, of processes on which you
            have the permission CANCEL_PROCESS_INSTANCE.
          </Skipped>
          {checkbox}
        </>
      )}
    </BatchDialog>
  );
}

function useSkipListeners() {
  return useOption(
    'skipListeners',
    '--skip-listeners',
    'Skip listeners, and any clean-up that they would do',
  );
}
