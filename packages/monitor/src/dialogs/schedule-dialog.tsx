/** Pauses or resumes the timer start events of a process. */
import { DEFAULT_TENANT } from '../address.js';
import { callText, commandLine } from '../format/commands.js';
import { SameAs } from '../parts/copy.js';
import { jsonOf } from '../server/json-text.js';
import { ActionDialog, postWithNotice } from './action-dialog.js';

const CHANGES = {
  pause: {
    path: '/grevy/schedules/pause',
    action: 'Pause',
    effect:
      'The timer starts no instances until you resume it, even after a new version. Running instances go on.',
    done: 'Schedule paused.',
  },
  resume: {
    path: '/grevy/schedules/resumption',
    action: 'Resume',
    effect: 'The timer goes on with its next regular run. The runs that it has missed are skipped.',
    done: 'Schedule resumed.',
  },
};

interface ChangeScheduleProps {
  readonly change: keyof typeof CHANGES;
  readonly tenantId: string;
  readonly processDefinitionId: string;
  readonly elementId: string | undefined;
}

export function ChangeSchedule({ change, tenantId, processDefinitionId, elementId }: ChangeScheduleProps) {
  const { path, action, effect, done } = CHANGES[change];
  const body = { tenantId, processDefinitionId, ...(elementId !== undefined && { elementId }) };
  const command = commandLine(
    ...['schedules', change, processDefinitionId],
    ...(elementId === undefined ? [] : ['--element', elementId]),
    ...(tenantId === DEFAULT_TENANT ? [] : ['--tenant', tenantId]),
  );
  const send = () => postWithNotice(path, body, done);
  return (
    <ActionDialog title={`${action} schedule`} effect={effect} action={action} send={send}>
      <SameAs command={command} call={callText('POST', path, jsonOf(body))} />
    </ActionDialog>
  );
}
