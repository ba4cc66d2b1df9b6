/** Shows the periods for which history data is missing, and how to restore it. */
import type { MissingHistory } from '@grevy/api';
import { fullTime } from '../format/times.js';

export function missingHistoryText({ partitionId, from, until }: MissingHistory): string {
  const period =
    from === null ? `before ${fullTime(until)}` : `between ${fullTime(from)} and ${fullTime(until)}`;
  return `partition ${partitionId} ${period}`;
}

export function MissingHistoryDetails({ periods }: { periods: readonly MissingHistory[] }) {
  return (
    <>
      <h3 class="next">The history is incomplete</h3>
      <p>Searches and statistics are missing data from these periods:</p>
      <ul>
        {periods.map(missingHistoryText).map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
      <p>
        An administrator can restore it from a backup with <code>grevy history restore</code>, or dismiss this
        notice with <code>grevy history accept-loss</code>. Active instances are not affected.
      </p>
    </>
  );
}
