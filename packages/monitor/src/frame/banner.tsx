/**
 * The banner for problems that affect the whole page: a lost connection, stale data, a partition that is down, a server on hold,
 * or missing history.
 */
import { State, type StateName } from '../parts/icon.js';
import { openDialog } from '../parts/stage.js';
import { formatDownPartitions } from '../format/outages.js';
import { durationText, timeText } from '../format/times.js';
import { texts } from '../texts/texts.js';
import { type Health, HealthDialog } from './health.js';
import { missingHistoryText } from './missing-history.js';

export function Banner({ health }: { health: Health }) {
  const notification = notificationOf(health);
  if (notification === undefined) return null;
  const [sign, title, text] = notification;
  return (
    <div class={`banner b-${sign}`} role="status">
      <State name={sign} size={14} label="" />
      <p>
        <b>{title}</b> {text}
      </p>
      {health.state !== 'lost' && (
        <button type="button" class="link" onClick={() => openDialog(<HealthDialog health={health} />)}>
          Details
        </button>
      )}
    </div>
  );
}

function notificationOf({
  state,
  lostSince,
  outage,
  isProviderDown,
  behindMs,
  word,
  downPartitionIds,
  hold,
  response,
}: Health): readonly [StateName, string, string] | undefined {
  if (isProviderDown) return ['wait', `${texts.signIn.outage.title}.`, texts.signIn.outage.effect];
  if (outage !== undefined) return ['incident', 'The server is unavailable.', outage];
  if (state === 'lost') {
    const since = timeText((lostSince ?? new Date()).toISOString());
    return [
      'wait',
      `No connection to the server since ${since}.`,
      'Showing the last known state while reconnecting.',
    ];
  }
  if (state === 'warn') {
    const shown = timeText(new Date(Date.now() - behindMs).toISOString());
    return [
      'idle',
      `This page is ${durationText(behindMs)} behind.`,
      `Showing data as of ${shown}. Instances are not affected, and the page catches up automatically.`,
    ];
  }
  if (state === 'bad') return ['incident', ...formatDownPartitions(downPartitionIds)];
  if (hold !== undefined) {
    const title = `The server is on hold for an ${hold.toLowerCase()}.`;
    return ['idle', title, 'No timer fires, no job is handed out, and instances cannot be changed.'];
  }
  const [first, ...others] = response?.missingHistory ?? [];
  if (first === undefined) return undefined;
  const periods = missingHistoryText(first) + (others.length === 0 ? '' : `, and ${others.length} more`);
  return [
    'idle',
    `${word}: ${periods}.`,
    'An administrator can restore it from a backup, or accept the loss.',
  ];
}
