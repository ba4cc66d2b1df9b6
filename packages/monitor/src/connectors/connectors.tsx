/**
 * The connectors screen. It shows the failing outbound calls, each inbound connector with its state and latest events, and the
 * connector runtimes.
 */
import type {
  ConnectorOverview,
  InboundConnectorStatus,
  InboundEventEntry,
  Items,
  JobType,
} from '@grevy/api';
import { CONNECTOR_NAMES, HOW_TO_START_CONNECTORS } from '@grevy/api/connector-types';
import { labelOf } from '@grevy/api/unknown-kind';
import { toInstance, toProcess } from '../address.js';
import { counted, numberText } from '../format/numbers.js';
import { formatRejection } from '../format/rejections.js';
import { State } from '../parts/icon.js';
import { QueryStatus } from '../parts/query-status.js';
import { Time } from '../parts/time.js';
import { get } from '../server/request.js';
import { usePolledQuery } from '../server/use-polled-query.js';
import { FailingCalls, type FailingConnector, failingConnectorsAmong } from './failing-calls.js';

const POLL_INTERVAL_MS = 2_000;
const JOBS_POLL_INTERVAL_MS = 5_000;

const STATES: Readonly<Record<InboundConnectorStatus['state'], string>> = {
  UP: 'Up',
  DEGRADED: 'Partly down',
  DOWN: 'Down',
};

const OUTCOMES: Readonly<Record<InboundEventEntry['outcome'], string>> = {
  CREATED: 'Started an instance',
  PUBLISHED: 'Published a message',
  CORRELATED: 'Correlated a message',
  DUPLICATE: 'Ignored as a duplicate',
  DROPPED: 'Dropped as unmatched',
  REJECTED: 'Rejected',
  FAILED: 'Failed',
};

export function Connectors() {
  const { value: overview, rejection } = usePolledQuery(
    'connectors',
    (signal) => get<ConnectorOverview>('/grevy/connectors', signal),
    POLL_INTERVAL_MS,
  );
  const jobTypes = usePolledQuery(
    'job types',
    (signal) => get<Items<JobType>>('/grevy/job-types', signal),
    JOBS_POLL_INTERVAL_MS,
  );
  const failing = failingConnectorsAmong(jobTypes.value?.items ?? []);
  const downFirst = [...(overview?.items ?? [])].sort(
    (a, b) => Number(a.state === 'UP') - Number(b.state === 'UP'),
  );
  return (
    <main class="operations connectors" tabIndex={0}>
      <QueryStatus value={overview} rejection={rejection} />
      {overview !== undefined && <Summary overview={overview} failing={failing} />}
      {rejection === undefined && jobTypes.rejection !== undefined && (
        <section>
          <p class="soft">Outbound calls cannot be shown. {formatRejection(jobTypes.rejection)}</p>
        </section>
      )}
      {failing.map((connector) => (
        <FailingCalls key={connector.type} connector={connector} />
      ))}
      {downFirst.map((connector) => (
        <InboundConnector
          key={JSON.stringify([connector.tenantId, connector.processDefinitionId, connector.elements[0]])}
          connector={connector}
        />
      ))}
    </main>
  );
}

interface SummaryProps {
  readonly overview: ConnectorOverview;
  readonly failing: readonly FailingConnector[];
}

function Summary({ overview: { runtimes, items }, failing }: SummaryProps) {
  const running = runtimes.filter(({ isRunning }) => isRunning);
  const hosts = [...new Set(running.flatMap(({ host }) => host ?? []))];
  const down = items.filter(({ state }) => state !== 'UP').length;
  const misreading = items.filter(({ state, problems }) => state === 'UP' && problems.length > 0).length;
  const calls = failing.reduce((sum, { incidents, backingOff }) => sum + incidents + backingOff, 0);
  const problems = [
    ...(calls > 0 ? [`${counted(calls, 'outbound call')} failing`] : []),
    ...(down > 0 ? [`${counted(down, 'inbound connector')} down`] : []),
    ...(misreading > 0 ? [`${counted(misreading, 'inbound connector')} with unreadable events`] : []),
  ];
  if (running.length === 0) {
    return (
      <section class="summary">
        <h1>No connectors are running</h1>
        <p>Webhooks do not respond, and the jobs of connectors wait. {HOW_TO_START_CONNECTORS}</p>
      </section>
    );
  }
  return (
    <section class="summary">
      <h1>{problems.length === 0 ? 'The connectors are running' : problems.join(', ')}</h1>
      <p class="soft">
        {counted(items.length, 'inbound connector')}, with {counted(running.length, 'runtime')}
        {hosts.length > 0 && ` on ${hosts.join(', ')}`}
      </p>
    </section>
  );
}

function InboundConnector({ connector }: { connector: InboundConnectorStatus }) {
  const { type, tenantId, processDefinitionId, elements, addresses, state, problems, events } = connector;
  const ids = [...new Set(elements.map(({ elementId }) => elementId))].join(', ');
  const versions = [...new Set(elements.map(({ version }) => version))];
  return (
    <section aria-label={`${processDefinitionId} ${ids}`}>
      <h2>
        <a class="link" href={toProcess(processDefinitionId, '', versions[0], tenantId)}>
          {processDefinitionId}
        </a>{' '}
        › {ids} <span class={state === 'UP' ? 'soft' : 'red'}>· {labelOf(STATES, state)}</span>
      </h2>
      <p class="soft">
        {CONNECTOR_NAMES.get(type) ?? type}, {versions.length === 1 ? 'version' : 'versions'}{' '}
        {versions.join(', ')}
        {tenantId !== '<default>' && `, tenant ${tenantId}`}
      </p>
      {addresses.map((address) => (
        <p key={address}>
          <code>{address}</code>
        </p>
      ))}
      {[...new Set(problems.map(({ problem }) => problem))].map((problem) => (
        <p key={problem} class="red">
          <State name="incident" size={10} label="" /> {problem}
          {state === 'DEGRADED' &&
            ` (on ${problems.flatMap((each) => (each.problem === problem ? each.host : [])).join(', ')})`}
        </p>
      ))}
      <Events events={events} />
    </section>
  );
}

function Events({ events }: { events: InboundConnectorStatus['events'] }) {
  if (events === null)
    return <p class="soft">Its events need the permission to read the instances of the process.</p>;
  if (events.length === 0) return <p class="soft">No events since it was started.</p>;
  return (
    <table class="list" aria-label="Last events">
      <tbody>
        {events.map(({ date, outcome, count, version, processInstanceKey, reason }) => (
          <tr key={`${date} ${outcome} ${processInstanceKey ?? reason ?? ''}`}>
            <td>
              <Time date={date} />
            </td>
            <td class={outcome === 'FAILED' ? 'red' : ''}>
              {labelOf(OUTCOMES, outcome)}
              {count > 1 && ` (${numberText(count)} times)`}
            </td>
            <td>
              {reason}
              {version !== undefined && `Version ${version} `}
              {processInstanceKey !== undefined && (
                <a class="link" href={toInstance(processInstanceKey)}>
                  {processInstanceKey}
                </a>
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
