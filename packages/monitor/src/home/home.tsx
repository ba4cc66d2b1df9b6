/** The home page, which describes the problems that need attention and lists all processes. */
import type { FinishedInstances, ProcessDefinition, ProcessStatistics, SearchPage } from '@grevy/api';
import { containsWords } from '@grevy/api/search';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { DEFAULT_TENANT, toInstances, toProcess } from '../address.js';
import { FirstStart } from '../first-start/first-start.js';
import { formatRejection } from '../format/rejections.js';
import { STATE_WORDS } from '../format/states.js';
import { SUSPENDED_FILTER, useSuspendedCount } from '../instances/suspended-count.js';
import { Checkbox } from '../parts/checkbox.js';
import { State } from '../parts/icon.js';
import { ListTable } from '../parts/list-table.js';
import { get, post } from '../server/request.js';
import { useProblems } from '../server/use-problems.js';
import { useQuery, useNewDefinitions } from '../server/use-query.js';
import { counted, numberText } from '../format/numbers.js';
import { PausedJobs } from '../job-types/paused-jobs.js';
import { NEEDS } from '../sign-in/needs.js';
import { useMissingPermission } from '../sign-in/permissions.js';
import { BusiestInstances } from './busiest-instances.js';
import { HiddenIncidents } from './hidden-incidents.js';
import { NOT_CHECKED, Problems } from './problems.js';
import { Spark } from './spark.js';

const MAX_PROCESSES = 5_000;
/** The most processes that the list shows. The user finds further processes by searching for their name. */
const SHOWN_PROCESSES = 200;
/**
 * The number of rows in the first render, which is enough to fill a large screen. The remaining rows are rendered a moment later.
 */
const FIRST_PROCESSES = 40;

/**
 * Renders each section as soon as its data arrives. The process list is requested first, because it takes longest with thousands
 * of processes.
 */
export function Home() {
  const { value: processes, rejection: processesRejection } = useQuery('processes', runningProcesses);
  const { value: problems, rejection = processesRejection } = useProblems();
  const suspended = useSuspendedCount(processes && {});
  const newDefinitions = useNewDefinitions();
  // The definitions supply only the version numbers, so the list is shown without waiting for them.
  const definitions = useQuery(
    processes && 'definitions',
    async (signal) => newDefinitions.list(await latestDefinitions(signal)),
    newDefinitions.concerns,
  ).value;
  const isUnused = processes?.every((process) => runningOf(process) === 0);
  const hasStarted = useQuery(isUnused === true ? 'instances' : undefined, hasInstances).value;
  // The getting-started screen needs a user who sees all processes. To anybody else, a server that is in use may look empty.
  const seesAll =
    useMissingPermission(...NEEDS.readInstances('*'), ...NEEDS.readDefinition('*')) === undefined;
  const readsAllInstances = useMissingPermission(...NEEDS.readInstances('*')) === undefined;
  const needsAttention = problems !== undefined && problems.items.length + problems.unchecked.length > 0;
  // Problems take precedence over the getting-started screen, because a full disk or a failed connector may be why nothing has
  // started.
  if (
    !problems?.items.length &&
    seesAll &&
    isUnused === true &&
    hasStarted === false &&
    definitions !== undefined
  ) {
    return <FirstStart definition={definitions.items.at(-1)} />;
  }
  // This total includes instances whose incident is in a called process, even if the user may not read that process.
  const blocked = processes?.reduce((sum, process) => sum + process.activeInstancesWithIncidentCount, 0);
  const isQuiet =
    problems !== undefined &&
    !needsAttention &&
    processes !== undefined &&
    (isUnused === false || hasStarted === true || !seesAll);
  return (
    <main class="start">
      <div class={`columns${isQuiet ? ' quiet' : ''}`}>
        <section class="needs">
          {needsAttention ? (
            <Problems list={problems} />
          ) : rejection !== undefined ? (
            <>
              <h1>{NOT_CHECKED}</h1>
              <p class="soft lead">{formatRejection(rejection)}</p>
            </>
          ) : isQuiet ? (
            <Quiet processes={processes} readsAllInstances={readsAllInstances} />
          ) : (
            <Loading />
          )}
          {!readsAllInstances && blocked !== undefined && blocked > 0 && <HiddenIncidents />}
          <PausedJobs />
          {suspended > 0 && (
            <p class="lead">
              <a class="link" href={toInstances(SUSPENDED_FILTER)}>
                {counted(suspended, 'instance is', 'instances are')} suspended
              </a>
            </p>
          )}
          {isUnused === false && <BusiestInstances />}
        </section>
        <Processes list={processes} definitions={definitions?.items ?? []} />
      </div>
    </main>
  );
}

async function runningProcesses(signal: AbortSignal): Promise<readonly ProcessStatistics[]> {
  const all = { page: { limit: MAX_PROCESSES } };
  const path = '/process-definitions/statistics/process-instances';
  const { items } = await post<SearchPage<ProcessStatistics>>(path, all, signal);
  return [...items].sort(
    (a, b) =>
      b.activeInstancesWithIncidentCount - a.activeInstancesWithIncidentCount ||
      runningOf(b) - runningOf(a) ||
      nameOf(a).localeCompare(nameOf(b)),
  );
}

function latestFinished(signal: AbortSignal): Promise<SearchPage<FinishedInstances>> {
  return get('/grevy/process-definitions/finished-instances', signal);
}

async function hasInstances(signal: AbortSignal): Promise<boolean> {
  const { items } = await post<SearchPage<unknown>>(
    '/process-instances/search',
    { page: { limit: 1 } },
    signal,
  );
  return items.length > 0;
}

function latestDefinitions(signal: AbortSignal): Promise<SearchPage<ProcessDefinition>> {
  const latest = { filter: { isLatestVersion: true }, page: { limit: MAX_PROCESSES } };
  return post('/process-definitions/search', latest, signal);
}

/** Returns a key that identifies a process. It includes the tenant, because two tenants may use the same process ID. */
const processOf = ({
  processDefinitionId,
  tenantId,
}: Pick<ProcessStatistics, 'processDefinitionId' | 'tenantId'>) =>
  JSON.stringify([processDefinitionId, tenantId]);
const runningOf = (process: ProcessStatistics) =>
  process.activeInstancesWithIncidentCount + process.activeInstancesWithoutIncidentCount;
const nameOf = (process: ProcessStatistics) =>
  process.latestProcessDefinitionName ?? process.processDefinitionId;

function Loading() {
  return (
    <>
      <h1>Needs attention</h1>
      <ul class="group late" aria-label="Loading">
        {[60, 45, 52].map((width) => (
          <li class="need" key={width}>
            <span class="ghost-line" style="width:40px" />
            <div>
              <span class="ghost-line" style={`width:${width}%`} />
              <span class="ghost-line" style="width:35%" />
            </div>
          </li>
        ))}
      </ul>
    </>
  );
}

function Quiet({
  processes,
  readsAllInstances,
}: {
  processes: readonly ProcessStatistics[];
  readsAllInstances: boolean;
}) {
  const running = processes.reduce((sum, process) => sum + runningOf(process), 0);
  return (
    <>
      <h1>Nothing needs attention{!readsAllInstances && ' in the processes that you may read'}</h1>
      <p class="soft lead">
        No incidents, no failing jobs, and every job has a worker.{' '}
        {counted(running, 'instance is', 'instances are')} active.
      </p>
    </>
  );
}

interface ProcessesProps {
  readonly list: readonly ProcessStatistics[] | undefined;
  /** The latest version of each process. */
  readonly definitions: readonly ProcessDefinition[];
}

function Processes({ list, definitions }: ProcessesProps) {
  const finished = useQuery(list && 'finished', latestFinished).value?.items;
  const finishedOf = useMemo(() => new Map(finished?.map((item) => [processOf(item), item])), [finished]);
  const versions = useMemo(
    () => new Map(definitions.map((item) => [processOf(item), item.version])),
    [definitions],
  );
  const [drawn, setDrawn] = useState(FIRST_PROCESSES);
  // Renders the remaining rows after the first rows have been painted.
  useEffect(() => {
    if (list !== undefined) setDrawn(SHOWN_PROCESSES);
  }, [list === undefined]);
  const [text, setText] = useState('');
  const [chosen, setRunningOnly] = useState<boolean>();
  // "Active only" is the default, unless no process has active instances and the list would be empty.
  const isRunningOnly = chosen ?? list?.some((process) => runningOf(process) > 0) === true;
  const hasWords = containsWords(text);
  const shown = list?.filter(
    (process) =>
      (!isRunningOnly || runningOf(process) > 0) && hasWords(nameOf(process), process.processDefinitionId),
  );
  return (
    <section class="procs">
      <div class="head">
        <h2 id="processes">Processes</h2>
        <input
          class="small"
          value={text}
          onInput={({ currentTarget }) => setText(currentTarget.value)}
          placeholder="Find a process"
          aria-label="Find a process"
        />
        <Checkbox isChecked={isRunningOnly} onChange={setRunningOnly}>
          Active only
        </Checkbox>
      </div>
      <ListTable
        headings={[
          'Process',
          [STATE_WORDS.active, 'r'],
          ['With incident', 'r'],
          ['Finished, last 24 h', 'r wide-only'],
        ]}
      >
        {shown?.slice(0, drawn).map((process) => (
          <ProcessRow
            key={`${process.processDefinitionId} ${process.tenantId}`}
            process={process}
            version={versions.get(processOf(process))}
            finished={finishedOf.get(processOf(process))}
          />
        ))}
      </ListTable>
      {shown !== undefined && shown.length > SHOWN_PROCESSES && (
        <p class="soft more">
          {numberText(shown.length - SHOWN_PROCESSES)} more. Search by name to find them.
        </p>
      )}
      {shown?.length === 0 && (
        <p class="nothing">
          {text.trim() === ''
            ? 'No processes with active instances.'
            : `No process matches ‘${text.trim()}’.`}
        </p>
      )}
    </section>
  );
}

const NO_HOURS = Array.from({ length: 24 }, () => 0);

const HOUR_MS = 3_600_000;

/** Returns the start of the period that the server's hourly counts cover. The last of these hours is the current one. */
function firstHour(hours: number): string {
  return new Date((Math.floor(Date.now() / HOUR_MS) - hours + 1) * HOUR_MS)
    .toISOString()
    .replace(':00.000', '');
}

interface ProcessRowProps {
  readonly process: ProcessStatistics;
  readonly version: number | undefined;
  /** The process's instances that ended in the last 24 hours, or undefined if there are none. */
  readonly finished: FinishedInstances | undefined;
}

function ProcessRow({ process, version, finished }: ProcessRowProps) {
  const toList = (filter: string) =>
    toProcess(process.processDefinitionId, filter, undefined, process.tenantId);
  const to = toList('');
  const running = runningOf(process);
  const incidents = process.activeInstancesWithIncidentCount;
  return (
    <tr data-row tabIndex={-1} data-open={to}>
      <td>
        <a class="process-name" href={to} title={nameOf(process)}>
          {nameOf(process)}
        </a>{' '}
        {version !== undefined && version > 1 && <span class="soft">latest v{version}</span>}
        {process.tenantId !== DEFAULT_TENANT && <span class="soft"> · {process.tenantId}</span>}
      </td>
      <td class="r num">
        {running === 0 ? <span class="zero">0</span> : <a href={to}>{numberText(running)}</a>}
      </td>
      <td class="r num">
        {incidents === 0 ? (
          <span class="zero">0</span>
        ) : (
          <a class="red" href={toList('state:incident')}>
            <State name="incident" size={10} label="" />
            {numberText(incidents)}
          </a>
        )}
      </td>
      <td class="r num wide-only">
        <Spark values={finished?.byHour ?? NO_HOURS} />
        {finished === undefined ? (
          <span class="day">0</span>
        ) : (
          <a
            class="day"
            href={toList(`state:completed,canceled ended:>=${firstHour(finished.byHour.length)}`)}
          >
            {numberText(finished.finished)}
          </a>
        )}
      </td>
    </tr>
  );
}
