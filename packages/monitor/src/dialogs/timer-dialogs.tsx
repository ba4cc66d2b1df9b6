/** Fires a waiting timer, or gives it another due date. */
import { useState } from 'preact/hooks';
import { callText } from '../format/commands.js';
import { timeText } from '../format/times.js';
import { SameAs } from '../parts/copy.js';
import { jsonOf } from '../server/json-text.js';
import { ActionDialog, postWithNotice } from './action-dialog.js';

interface TimerProps {
  readonly timerKey: string;
  readonly dueDate: string;
  readonly repetitions: number;
}

export function FireTimer({ timerKey, dueDate, repetitions }: TimerProps) {
  const path = `/grevy/timers/${timerKey}/firing`;
  const rest = repetitions === 1 ? '' : ' Later occurrences keep their times.';
  return (
    <ActionDialog
      title="Fire timer"
      effect={`The timer fires now instead of at ${timeText(dueDate)}.${rest}`}
      action="Fire"
      send={() => postWithNotice(path, {}, 'Timer fired.')}
    >
      <SameAs command={undefined} call={callText('POST', path, '{}')} />
    </ActionDialog>
  );
}

export function RescheduleTimer({ timerKey, dueDate, repetitions }: TimerProps) {
  const [localDate, setLocalDate] = useState(localDateOf(dueDate));
  const dueMs = Date.parse(localDate);
  const isValid = !Number.isNaN(dueMs);
  const path = `/grevy/timers/${timerKey}/rescheduling`;
  const body = { dueDate: isValid ? new Date(dueMs).toISOString() : dueDate };
  const rest =
    repetitions === 1 ? '' : ' An interval continues from the new time; a cron expression keeps its times.';
  return (
    <ActionDialog
      title="Reschedule timer"
      effect={`A time in the past fires the timer immediately.${rest}`}
      action="Reschedule"
      isReady={isValid}
      send={() => postWithNotice(path, body, `Timer rescheduled to ${timeText(body.dueDate)}.`)}
    >
      <label class={isValid ? 'field' : 'field wrong'}>
        <span>Due date (local time)</span>
        <input
          type="datetime-local"
          step={1}
          value={localDate}
          onInput={({ currentTarget }) => setLocalDate(currentTarget.value)}
        />
      </label>
      <SameAs command={undefined} call={callText('POST', path, jsonOf(body))} />
    </ActionDialog>
  );
}

/** Formats a date for a `datetime-local` input: in local time, without a time zone. */
function localDateOf(date: string): string {
  const due = new Date(date);
  return new Date(due.getTime() - due.getTimezoneOffset() * 60_000).toISOString().replace(/\.\d+Z$/, '');
}
