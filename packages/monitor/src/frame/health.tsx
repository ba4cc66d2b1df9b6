/** Polls the server's health, and shows it in the top bar of every screen and in a dialog. */
import type { HoldPurpose, ServerHealth } from '@grevy/api';
import { useLayoutEffect, useState } from 'preact/hooks';
import { toCluster } from '../address.js';
import { SameAs } from '../parts/copy.js';
import { Dialog } from '../parts/dialog.js';
import { Icon, type IconName } from '../parts/icon.js';
import { ListTable } from '../parts/list-table.js';
import { onConnection } from '../server/changes.js';
import { noteMasks } from '../server/masks.js';
import { get, isProviderOutage, Rejection } from '../server/request.js';
import { useDeniedText } from '../sign-in/denial.js';
import { NEEDS } from '../sign-in/needs.js';
import { noteSignedIn } from '../sign-in/personal-storage.js';
import { texts } from '../texts/texts.js';
import { gigabytes, numberText } from '../format/numbers.js';
import { formatDown, formatDownPartitions } from '../format/outages.js';
import { durationText, timeZoneText } from '../format/times.js';
import { MissingHistoryDetails } from './missing-history.js';

const POLL_INTERVAL_MS = 5_000;
/** How long the connection must be down before the page reports it. Shorter interruptions are ignored. */
const LOST_AFTER_MS = 3_000;
const BEHIND_FROM_MS = 10_000;

export type HealthState = 'ok' | 'held' | 'incomplete' | 'warn' | 'degraded' | 'bad' | 'lost';

export interface Health {
  readonly state: HealthState;
  readonly word: string;
  readonly response: ServerHealth | undefined;
  /** When the connection to the server was lost, or undefined while the page is connected. */
  readonly lostSince: Date | undefined;
  /** The error message of a server that responds but is unavailable, such as a gateway that reaches no broker. */
  readonly outage: string | undefined;
  /** Whether the server cannot check the session, because the identity provider does not respond. */
  readonly isProviderDown: boolean;
  readonly behindMs: number;
  readonly downPartitionIds: readonly number[];
  readonly hold: HoldPurpose | undefined;
  readonly canWrite: boolean;
  /** Why the user may not use the monitor at all, or undefined if they may. */
  readonly rejection: string | undefined;
}

export function useHealth(): Health {
  const [response, setResponse] = useState<ServerHealth>();
  const [lostSince, setLostSince] = useState<Date>();
  const [rejection, setRejection] = useState<string>();
  const [outage, setOutage] = useState<string>();
  const [isProviderDown, setProviderDown] = useState(false);
  // A layout effect starts the request early, because the navigation needs the user's permissions from the first response.
  useLayoutEffect(() => {
    let lostTimer: ReturnType<typeof setTimeout> | undefined;
    const connected = () => {
      clearTimeout(lostTimer);
      lostTimer = undefined;
      setLostSince(undefined);
    };
    const lost = () => {
      const since = new Date();
      lostTimer ??= setTimeout(() => setLostSince(since), LOST_AFTER_MS);
    };
    const ask = () => {
      get<ServerHealth>('/grevy/health').then(
        (health) => {
          if (health.user?.name) noteSignedIn(health.user.name);
          noteMasks(health.hasMasks);
          connected();
          setResponse(health);
          setRejection(undefined);
          setProviderDown(false);
          setOutage(health.partitionsCount === 0 ? 'No broker of the cluster is reachable.' : undefined);
        },
        (error: unknown) => {
          setProviderDown(isProviderOutage(error));
          setOutage(error instanceof Rejection && error.status === 503 ? error.message : undefined);
          if (error instanceof Rejection && error.status === 403) setRejection(error.message);
          else lost();
        },
      );
    };
    ask();
    const timer = setInterval(() => document.visibilityState === 'visible' && ask(), POLL_INTERVAL_MS);
    const stop = onConnection((connection) => (connection === 'open' ? connected() : lost()));
    return () => {
      clearInterval(timer);
      clearTimeout(lostTimer);
      stop();
    };
  }, []);
  const health = { ...healthOf(response, lostSince, outage), rejection, isProviderDown };
  return isProviderDown
    ? { ...health, word: 'Sign-in is down', outage: `${texts.signIn.outage.title}.` }
    : health;
}

function healthOf(
  response: ServerHealth | undefined,
  lostSince: Date | undefined,
  outage: string | undefined,
): Omit<Health, 'rejection' | 'isProviderDown'> {
  const partitions = response?.partitions ?? [];
  const behindMs = Math.max(0, ...partitions.map(({ behindMs }) => behindMs));
  // The response omits partitions that have no leader, so a missing partition counts as down.
  const downPartitionIds = Array.from(
    { length: response?.partitionsCount ?? 0 },
    (_, index) => index + 1,
  ).filter((id) => !partitions.some(({ partitionId, health }) => partitionId === id && health === 'HEALTHY'));
  const hold = partitions.find((partition) => partition.hold !== undefined)?.hold;
  const shared = { response, lostSince, outage, behindMs, downPartitionIds, hold };
  const canWrite =
    lostSince === undefined && response?.isReadOnly !== true && response?.user?.role !== 'viewer';
  if (outage !== undefined) return { ...shared, state: 'lost', word: 'Unavailable', canWrite: false };
  if (lostSince !== undefined) return { ...shared, state: 'lost', word: 'Reconnecting', canWrite };
  if (downPartitionIds.length > 0)
    return { ...shared, state: 'bad', word: formatDown('Partition', downPartitionIds), canWrite };
  if (hold !== undefined) return { ...shared, state: 'held', word: 'On hold', canWrite };
  if (behindMs >= BEHIND_FROM_MS) {
    return { ...shared, state: 'warn', word: `${durationText(behindMs)} behind`, canWrite };
  }
  if (response?.missingHistory !== undefined) {
    return { ...shared, state: 'incomplete', word: 'History is incomplete', canWrite };
  }
  const downBrokerIds = response?.downBrokerIds ?? [];
  if (downBrokerIds.length > 0)
    return { ...shared, state: 'degraded', word: formatDown('Broker', downBrokerIds), canWrite };
  return { ...shared, state: 'ok', word: 'Healthy', canWrite };
}

const SIGNS: Readonly<Record<HealthState, IconName>> = {
  ok: 'active',
  held: 'idle',
  incomplete: 'idle',
  warn: 'idle',
  degraded: 'idle',
  bad: 'incident',
  lost: 'wait',
};

export function HealthSign({ state, label }: { state: HealthState; label?: string }) {
  return <Icon name={SIGNS[state]} size={10} {...(label !== undefined && { label })} />;
}

export function HealthDialog({ health }: { health: Health }) {
  const { response, state, behindMs, downPartitionIds } = health;
  const mayReadCluster = useDeniedText(NEEDS.readCluster()) === undefined;
  const partitions = response?.partitions ?? [];
  const inFlight = partitions.reduce((sum, { backPressure }) => sum + (backPressure?.inFlight ?? 0), 0);
  const limit = partitions.reduce((sum, { backPressure }) => sum + (backPressure?.limit ?? 0), 0);
  const line =
    state === 'bad'
      ? formatDownPartitions(downPartitionIds).join(' ')
      : `${partitions.length === 1 ? 'The partition is healthy' : `All ${partitions.length} partitions are healthy`}. This page is ${behindMs === 0 ? 'up to date' : `${durationText(behindMs)} behind`}.`;
  return (
    <Dialog
      title="Server"
      subtitle={state === 'lost' ? (health.outage ?? 'The server does not respond.') : line}
    >
      <ListTable class="partitions" headings={['Partition', 'State', ['Read model lag', 'r']]}>
        {partitions.map((partition) => (
          <tr key={partition.partitionId}>
            <td class="num">{partition.partitionId}</td>
            <td class={partition.health === 'HEALTHY' ? '' : 'red'}>{partition.health.toLowerCase()}</td>
            <td class="r num">
              {durationText(partition.behindMs)}
              {partition.behindMs >= BEHIND_FROM_MS && (
                <small>{numberText(partition.position - partition.shownPosition)} records</small>
              )}
            </td>
          </tr>
        ))}
      </ListTable>
      <dl class="facts">
        {response?.downBrokerIds !== undefined && (
          <>
            <dt>Brokers down</dt>
            <dd class="red">{response.downBrokerIds.join(', ')}. Do not stop another broker.</dd>
          </>
        )}
        {limit > 0 && (
          <>
            <dt>Load</dt>
            <dd class="num">
              {numberText(inFlight)} of {numberText(limit)} requests in flight
            </dd>
          </>
        )}
        {response?.disk && (
          <>
            <dt>Disk</dt>
            <dd class="num">
              {gigabytes(response.disk.freeBytes)} free. Below {gigabytes(response.disk.neededBytes)} the
              server rejects commands.
            </dd>
          </>
        )}
        {response?.isReadOnly === true && (
          <>
            <dt>Access</dt>
            <dd>This server is read-only: it was started with --read-only.</dd>
          </>
        )}
        <dt>Times</dt>
        <dd>Shown in {timeZoneText()}, the time zone of this browser</dd>
        {mayReadCluster && (
          <>
            <dt>Cluster</dt>
            <dd>
              <a class="link" href={toCluster()}>
                Brokers, replicas, exporters and backups
              </a>
            </dd>
          </>
        )}
      </dl>
      {response?.missingHistory !== undefined && <MissingHistoryDetails periods={response.missingHistory} />}
      {state === 'bad' && (
        <>
          <h3 class="next">What to do</h3>
          <p>
            Check the server’s log for the cause. After a restart, the partition resumes where it left off.
          </p>
          <SameAs command="grevy status" call="GET /v2/topology" />
        </>
      )}
      {state === 'held' && (
        <>
          <h3 class="next">What to do</h3>
          <p>
            {health.hold === 'IMPORT'
              ? 'The server is on hold for an import. When the import is verified and its source is stopped, an administrator releases it.'
              : 'The server is on hold for an export. If its instances are to go on here, an administrator lifts the hold.'}
          </p>
          {health.hold === 'IMPORT' ? (
            <SameAs command="grevy import release" call="POST /v2/grevy/import/release" />
          ) : (
            <SameAs command="grevy export --lift-hold" call="POST /v2/grevy/import/hold/lift" />
          )}
        </>
      )}
      {state === 'warn' && (
        <>
          <h3 class="next">What to do</h3>
          <p>
            No action is needed while the lag decreases. If it keeps growing, the disk of the read model is
            too slow.
          </p>
        </>
      )}
    </Dialog>
  );
}
