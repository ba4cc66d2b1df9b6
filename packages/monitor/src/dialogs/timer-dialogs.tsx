/** Fires a waiting timer, or gives it another due date. */
import { useState } from 'preact/hooks';
import { timeText } from '../format/times.js';
import { RequestDialog } from './request-dialog.js';

interface TimerProps {
  readonly timerKey: string;
  readonly dueDate: string;
  readonly repetitions: number;
}

export function FireTimer({ timerKey, dueDate, repetitions }: TimerProps) {
  const rest = repetitions === 1 ? '' : ' Later occurrences keep their times.';
  return (
    <RequestDialog
      title="Fire timer"
      effect={`The timer fires now instead of at ${timeText(dueDate)}.${rest}`}
      action="Fire"
      path={`/grevy/timers/${timerKey}/firing`}
      body={{}}
      done="Timer fired."
    />
  );
}

export function RescheduleTimer({ timerKey, dueDate, repetitions }: TimerProps) {
  const [localDate, setLocalDate] = useState(localDateOf(dueDate));
  const dueMs = Date.parse(localDate);
  const isValid = !Number.isNaN(dueMs);
  const body = { dueDate: isValid ? new Date(dueMs).toISOString() : dueDate };
  const rest =
    repetitions === 1 ? '' : ' An interval continues from the new time; a cron expression keeps its times.';
  return (
    <RequestDialog
      title="Reschedule timer"
      effect={`A time in the past fires the timer immediately.${rest}`}
      action="Reschedule"
      isReady={isValid}
      path={`/grevy/timers/${timerKey}/rescheduling`}
      body={body}
      done={`Timer rescheduled to ${timeText(body.dueDate)}.`}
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
    </RequestDialog>
  );
}

/** Formats a date for a `datetime-local` input: in local time, without a time zone. */
function localDateOf(date: string): string {
  const due = new Date(date);
  return new Date(due.getTime() - due.getTimezoneOffset() * 60_000).toISOString().replace(/\.\d+Z$/, '');
}
