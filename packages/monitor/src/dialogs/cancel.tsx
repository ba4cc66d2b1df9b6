/** The dialogs that cancel one process instance, or all that a search has found. */
import type { Term } from '@grevy/api/search';
import { useState } from 'preact/hooks';
import { startBatchOperation } from '../operations/start-batch-operation.js';
import { Checkbox } from '../parts/checkbox.js';
import { SameAs } from '../parts/copy.js';
import { jsonOf } from '../server/json-text.js';
import { callText, commandLine, searchCommand } from '../format/commands.js';
import { counted, numberText } from '../format/numbers.js';
import { ActionDialog, postWithNotice } from './action-dialog.js';
import { useItemCount } from './use-item-count.js';

const UNDO = 'You can undo this for 5 seconds.';

interface CancelInstanceProps {
  readonly processInstanceKey: string;
  /** The names of the instance's active elements. */
  readonly running: readonly string[];
  readonly calledCount: number;
}

export function CancelInstance({ processInstanceKey, running, calledCount }: CancelInstanceProps) {
  const path = `/process-instances/${processInstanceKey}/cancellation`;
  const { option, flag, checkbox } = useSkipListeners();
  const called =
    calledCount === 0
      ? ''
      : `Also cancels ${counted(calledCount, 'called instance')}, including nested calls.`;
  return (
    <ActionDialog
      title="Cancel this instance"
      isDangerous
      close="Go back"
      action="Cancel instance"
      send={async () => ({
        text: 'Canceling the instance',
        held: () => postWithNotice(path, option, 'Instance canceled.'),
      })}
    >
      <p>
        Cancels the instance{running.length > 0 && ` at ${namesText(running)}`}. {called} {UNDO}
      </p>
      {checkbox}
      <SameAs
        command={commandLine('cancel', processInstanceKey) + flag}
        call={callText('POST', path, option && jsonOf(option))}
      />
    </ActionDialog>
  );
}

const SHOWN_NAMES = 4;

function namesText(names: readonly string[]): string {
  const others = names.length - SHOWN_NAMES;
  const shown = others > 1 ? [...names.slice(0, SHOWN_NAMES), `${numberText(others)} others`] : names;
  return [shown.slice(0, -1).join(', '), ...shown.slice(-1)].filter((each) => each !== '').join(' and ');
}

interface CancelInstancesProps {
  /** The number of selected instances. It may include ended or called instances, which are skipped. */
  readonly count: number;
  readonly filter: object;
  /** The same selection as `filter`, written as search terms for the equivalent `grevy` command. */
  readonly terms: readonly Term[];
}

export function CancelInstances({ count, filter, terms }: CancelInstancesProps) {
  const path = '/process-instances/cancellation';
  const { option, flag, checkbox } = useSkipListeners();
  const body = { filter, ...option };
  const { items, status } = useItemCount(path, { filter });
  const instances = items === undefined ? 'instances' : counted(items, 'instance');
  return (
    <ActionDialog
      title={`Cancel ${instances}`}
      isDangerous
      close="Go back"
      action={`Cancel ${instances}`}
      isReady={items !== undefined && items > 0}
      send={async () => ({
        text: `Canceling ${instances}`,
        held: () => startBatchOperation(path, body),
      })}
    >
      {items === undefined && <p>{status}</p>}
      {items !== undefined && items > 0 && (
        <p>
          Cancels {instances}, including any called instances. {UNDO} After that, a restart cannot undo
          everything. Suspend stops instances without ending them.
        </p>
      )}
      {items !== undefined && items < count && (
        <p class="soft">
          Skips {numberText(count - items)} of the {numberText(count)} selected. You can cancel only active or
          suspended instances that have no parent, of processes on which you have the permission
          CANCEL_PROCESS_INSTANCE.
        </p>
      )}
      {checkbox}
      <SameAs
        command={searchCommand('cancel', terms) + flag}
        call={callText('POST', path, jsonOf(body, 2))}
      />
    </ActionDialog>
  );
}

/** Returns the "Skip listeners" checkbox, with the request option and the command-line flag that match its state. */
function useSkipListeners() {
  const [isChecked, setChecked] = useState(false);
  return {
    option: isChecked ? { skipListeners: true } : undefined,
    flag: isChecked ? ' --skip-listeners' : '',
    checkbox: (
      <Checkbox isChecked={isChecked} onChange={setChecked}>
        Skip listeners, and any clean-up that they would do
      </Checkbox>
    ),
  };
}
