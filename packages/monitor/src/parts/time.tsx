/** How a date is shown: short, and whole on hover. */
import { fullTime, timeText } from '../format/times.js';

export function Time({ date }: { date: string }) {
  return (
    <time dateTime={date} title={fullTime(date)}>
      {timeText(date)}
    </time>
  );
}
