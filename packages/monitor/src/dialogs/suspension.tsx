/** The dialogs that suspend or resume one process instance, or all that a search has found. */
import { commandLine, searchCommand } from '../format/commands.js';
import type { Selection } from '../instances/selection.js';
import { BatchDialog, Skipped } from './batch-dialog.js';
import { RequestDialog } from './request-dialog.js';
import { useOption } from './use-option.js';

const CHANGES = {
  suspend: {
    verb: 'Suspend',
    done: 'suspended',
    pathEnd: 'suspension',
    eligible: 'active',
    effect:
      'Workers get no jobs, timers do not fire, and messages do not arrive. Signals are lost, and so are messages that expire ' +
      'before the resumption. The results of running jobs wait for the resumption. You can still set variables, skip rows, migrate and cancel.',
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
  const { option, flag, checkbox } = useWithCalled(change);
  return (
    <RequestDialog
      title={`${verb} this instance`}
      action={`${verb} instance`}
      path={`/process-instances/${processInstanceKey}/${pathEnd}`}
      body={option}
      done={`Instance ${done}.`}
      command={commandLine(change, processInstanceKey) + flag}
    >
      <p>{effect}</p>
      {hasCalledInstances && checkbox}
    </RequestDialog>
  );
}

interface ChangeSuspensionsProps extends Selection {
  readonly change: SuspensionChange;
  /** The number of selected instances, including those whose state does not allow the change. */
  readonly count: number;
}

export function ChangeSuspensions({ change, count, terms, ...selection }: ChangeSuspensionsProps) {
  const { verb, pathEnd, eligible, effect } = CHANGES[change];
  const { option, flag, checkbox } = useWithCalled(change);
  return (
    <BatchDialog
      {...selection}
      verb={verb}
      path={`/process-instances/${pathEnd}`}
      options={option}
      command={searchCommand(change, terms) + flag}
    >
      {(items) => (
        <>
          {items !== undefined && <p>{effect}</p>}
          <Skipped items={items} count={count}>
            You can {change} only {eligible} instances, of processes on which you have the permission
            SUSPEND_PROCESS_INSTANCE.
          </Skipped>
          {checkbox}
        </>
      )}
    </BatchDialog>
  );
}

function useWithCalled(change: SuspensionChange) {
  return useOption('includeCalledInstances', '--with-called', `Also ${change} called instances`);
}
