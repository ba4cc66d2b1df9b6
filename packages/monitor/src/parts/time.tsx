/** Shows a date in short form, with the full date and time in a tooltip. */
import { fullTime, timeText } from '../format/times.js';

export function Time({ date }: { date: string }) {
  return (
    <time dateTime={date} title={fullTime(date)}>
      {timeText(date)}
    </time>
  );
}
