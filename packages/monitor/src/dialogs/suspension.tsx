/** The dialogs that suspend or resume one process instance, or all that a search has found. */
import type { Term } from '@grevy/api/search';
import { useState } from 'preact/hooks';
import { callText, commandLine, searchCommand } from '../format/commands.js';
import { counted, numberText } from '../format/numbers.js';
import { startBatchOperation } from '../operations/start-batch-operation.js';
import { Checkbox } from '../parts/checkbox.js';
import { SameAs } from '../parts/copy.js';
import { jsonOf } from '../server/json-text.js';
import { ActionDialog, postWithNotice } from './action-dialog.js';
import { useItemCount } from './use-item-count.js';

const CHANGES = {
  suspend: {
    verb: 'Suspend',
    done: 'suspended',
    pathEnd: 'suspension',
    eligible: 'active',
    effect:
      'Workers get no jobs, timers do not fire, and messages do not arrive. Signals are lost, and so are messages that expire ' +
      'before the resumption. You can still set variables, migrate and cancel.',
  },
  resume: {
    verb: 'Resume',
    done: 'resumed',
    pathEnd: 'resumption',
    eligible: 'suspended',
    effect: 'Workers get the jobs again, timers that are due fire, and buffered messages arrive.',
  },
} as const;

export type SuspensionChange = keyof typeof CHANGES;

interface ChangeSuspensionProps {
  readonly change: SuspensionChange;
  readonly processInstanceKey: string;
  readonly hasCalledInstances: boolean;
}

export function ChangeSuspension({ change, processInstanceKey, hasCalledInstances }: ChangeSuspensionProps) {
  const { verb, done, pathEnd, effect } = CHANGES[change];
  const [withCalled, setWithCalled] = useState(false);
  const path = `/process-instances/${processInstanceKey}/${pathEnd}`;
  const body = withCalled ? { includeCalledInstances: true } : undefined;
  return (
    <ActionDialog
      title={`${verb} this instance`}
      action={`${verb} instance`}
      send={() => postWithNotice(path, body, `Instance ${done}.`)}
    >
      <p>{effect}</p>
      {hasCalledInstances && <WithCalled change={change} isChecked={withCalled} onChange={setWithCalled} />}
      <SameAs
        command={withFlag(commandLine(change, processInstanceKey), withCalled)}
        call={callText('POST', path, body && jsonOf(body))}
      />
    </ActionDialog>
  );
}

interface ChangeSuspensionsProps {
  readonly change: SuspensionChange;
  /** The number of selected instances, including those whose state does not allow the change. */
  readonly count: number;
  readonly filter: object;
  /** The same selection as `filter`, written as search terms for the equivalent `grevy` command. */
  readonly terms: readonly Term[];
}

export function ChangeSuspensions({ change, count, filter, terms }: ChangeSuspensionsProps) {
  const { verb, pathEnd, eligible, effect } = CHANGES[change];
  const [withCalled, setWithCalled] = useState(false);
  const path = `/process-instances/${pathEnd}`;
  const body = { filter, ...(withCalled && { includeCalledInstances: true }) };
  const { items, status } = useItemCount(path, { filter });
  const title = `${verb} ${items === undefined ? 'instances' : counted(items, 'instance')}`;
  return (
    <ActionDialog
      title={title}
      action={title}
      isReady={items !== undefined && items > 0}
      send={() => startBatchOperation(path, body)}
    >
      <p>{items === undefined ? status : effect}</p>
      {items !== undefined && items < count && (
        <p class="soft">
          Skips {numberText(count - items)} of the {numberText(count)} selected. You can {change} only{' '}
          {eligible} instances, of processes on which you have the permission SUSPEND_PROCESS_INSTANCE.
        </p>
      )}
      <WithCalled change={change} isChecked={withCalled} onChange={setWithCalled} />
      <SameAs
        command={withFlag(searchCommand(change, terms), withCalled)}
        call={callText('POST', path, jsonOf(body, 2))}
      />
    </ActionDialog>
  );
}

interface WithCalledProps {
  readonly change: SuspensionChange;
  readonly isChecked: boolean;
  readonly onChange: (isChecked: boolean) => void;
}

function WithCalled({ change, isChecked, onChange }: WithCalledProps) {
  return (
    <Checkbox isChecked={isChecked} onChange={onChange}>
      Also {change} called instances
    </Checkbox>
  );
}

function withFlag(command: string, withCalled: boolean): string {
  return withCalled ? `${command} --with-called` : command;
}
