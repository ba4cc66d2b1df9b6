/** Pauses or resumes the timer start events of a process. */
import { DEFAULT_TENANT } from '../address.js';
import { commandLine } from '../format/commands.js';
import { RequestDialog } from './request-dialog.js';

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
  return (
    <RequestDialog
      title={`${action} schedule`}
      effect={effect}
      action={action}
      path={path}
      body={body}
      done={done}
      command={command}
    />
  );
}
