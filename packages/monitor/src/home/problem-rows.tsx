/** The rows of the home page's problem list. Each row offers the action that fixes its kind of problem. */
import type { JobType, ListedProblem, ProblemKind, SearchPage } from '@grevy/api';
import { connectorAdvice } from '@grevy/api/connector-types';
import { isOutOfRetries } from '@grevy/api/plain-words';
import { isOutage, problemWordsOf } from '@grevy/api/problem-words';
import { isThere } from '@grevy/api/worker-presence';
import type { ComponentChildren, FunctionComponent } from 'preact';
import { useContext } from 'preact/hooks';
import { entryOf } from '@grevy/api/unknown-kind';
import { DEFAULT_TENANT, toCluster, toConnectors, toInstance, toJobTypes, toProcess } from '../address.js';
import { BatchRetry } from '../dialogs/batch-retry.js';
import { counted, numberText } from '../format/numbers.js';
import { lastWorkerOf } from '../format/reasons.js';
import { agoText, between, clockText, durationText } from '../format/times.js';
import { RetryNowButton } from '../job-types/retry-now-button.js';
import { State } from '../parts/icon.js';
import { openDialog } from '../parts/stage.js';
import { CanWrite, WriteButton } from '../parts/write-button.js';
import { post } from '../server/request.js';
import { useJobTypes } from '../server/use-job-types.js';
import { usePolledQuery } from '../server/use-polled-query.js';
import { anyChange } from '../server/use-query.js';
import { useDeniedText } from '../sign-in/denial.js';
import { NEEDS } from '../sign-in/needs.js';
import { useOffer } from '../sign-in/offer.js';
import { toList } from '../tasklist/list-address.js';
import { useMayRepair } from '../sign-in/repairs.js';

/**
 * How many rows show a count of affected instances, and how often it is refreshed. Each count costs a search, so only the largest
 * problems get one.
 */
const INSTANCE_COUNTS = { rows: 3, intervalMs: 30_000 };

interface KindProps {
  readonly problem: ListedProblem;
  /** The status of the problem's job type. The row uses it to explain why no worker takes the jobs. */
  readonly status?: JobType | undefined;
  readonly countsInstances?: boolean;
}

const ROWS: Readonly<Record<ProblemKind, FunctionComponent<KindProps>>> = {
  incidents: Incidents,
  'failing-jobs': FailingJobs,
  'unserved-jobs': UnservedJobs,
  'growing-backlogs': GrowingBacklog,
  'stopped-loops': Incidents,
  'fast-loops': Row,
  deadlocks: Row,
  deadlines: Row,
  'unreachable-tasks': UnreachableTasks,
  'banned-instances': ({ problem }) => <Row problem={problem} sign="incident" />,
  'stopped-schedules': ({ problem }) => <Row problem={problem} sign="incident" />,
  'inbound-connectors': ({ problem }) => <Row problem={problem} sign="incident" to={toConnectors()} />,
  server: ({ problem }) => <Row problem={problem} sign="incident" to={toCluster()} />,
};

export function ProblemRows({ problems }: { problems: readonly ListedProblem[] }) {
  const jobTypes = useJobTypes(
    anyChange,
    problems.some(({ kind }) => kind === 'unserved-jobs'),
  );
  return (
    <ul class="group">
      {problems.map((problem, index) => {
        const { kind, tenantId, processDefinitionId, jobType, causeId, deadline } = problem;
        const OfKind = entryOf(ROWS, kind, () => Row);
        const key = JSON.stringify([tenantId, processDefinitionId, jobType ?? causeId ?? deadline ?? index]);
        return (
          <OfKind
            key={key}
            problem={problem}
            status={jobTypes?.find(({ type }) => type === jobType)}
            countsInstances={index < INSTANCE_COUNTS.rows}
          />
        );
      })}
    </ul>
  );
}

interface RowProps extends Pick<KindProps, 'problem'> {
  readonly sign?: 'incident' | 'idle';
  readonly description?: string | undefined;
  readonly instances?: number | undefined;
  readonly to?: string;
  readonly when?: ComponentChildren;
  /** The row's action button. */
  readonly children?: ComponentChildren;
}

function Row({
  problem,
  sign = 'idle',
  description: given,
  instances = problem.instances,
  to = toProcess(problem.processDefinitionId, problem.search, undefined, problem.tenantId),
  when = <p>Since {clockText(problem.sinceDate)}</p>,
  children,
}: RowProps) {
  const { processDefinitionId, tenantId, elementId, jobType, count, suspendedIncidents = 0 } = problem;
  const mayRepair = useMayRepair(processDefinitionId);
  const description = given ?? problemWordsOf(problem.kind).describe(problem, mayRepair(problem.kind));
  const hasCount = !isOutage(problem.kind);
  return (
    <li class={`need n-${sign}`} data-row tabIndex={-1} data-open={to}>
      <span class="need-count num">
        <State name={sign} size={14} label="" />
        {hasCount && numberText(count)}
      </span>
      <div class="need-text">
        <a class="title" href={to} title={description}>
          {jobType === undefined ? (
            description
          ) : (
            <>
              Job type <span class="code-word">{jobType}</span>
            </>
          )}
        </a>
        {jobType !== undefined && <p class="description">{description}</p>}
        <p>
          {problem.processDefinitionName ?? processDefinitionId}
          {elementId !== undefined && ` › ${problem.elementName ?? elementId}`}
          {tenantId !== DEFAULT_TENANT && tenantId !== '' && ` · ${tenantId}`}
          {instances !== undefined && instances < count && ` · in ${counted(instances, 'instance')}`}
          {suspendedIncidents > 0 && ` · ${numberText(suspendedIncidents)} suspended`}
          {problem.hasOneMessage === false && ' · messages vary'}
        </p>
      </div>
      {hasCount && <div class="need-when">{when}</div>}
      {children !== undefined && <div class="need-act">{children}</div>}
    </li>
  );
}

function Incidents({ problem }: KindProps) {
  const { count, sinceDate, lastDate } = problem;
  const when = (
    <>
      <p>First seen {clockText(sinceDate)}</p>
      {count > 1 && lastDate !== undefined && <p>Last seen {agoText(lastDate)}</p>}
    </>
  );
  return (
    <Row problem={problem} sign="incident" when={when}>
      <IncidentAction problem={problem} />
    </Row>
  );
}

function IncidentAction({ problem }: KindProps) {
  const {
    processDefinitionId,
    processDefinitionKeys,
    elementId: element,
    suspendedIncidents = 0,
    causeId,
    errorType = '',
    processInstanceKey,
  } = problem;
  // The incidents of a suspended instance cannot be resolved until it is resumed.
  const count = problem.count - suspendedIncidents;
  const canWrite = useContext(CanWrite);
  const isOffered = useOffer();
  const mayFix = count > 0 && isOffered(NEEDS.repairInstance(processDefinitionId)) && canWrite;
  // A plain retry only helps if a worker has failed. Other incidents recur until the instance's data is changed.
  const helpsToRetry = isOutOfRetries(errorType) || errorType === 'UNKNOWN';
  const needs = NEEDS.batchRetry(processDefinitionId);
  if (
    helpsToRetry &&
    count > 1 &&
    isOffered(needs) &&
    causeId !== undefined &&
    processDefinitionKeys !== undefined
  ) {
    const dialog = <BatchRetry problem={problem} causeId={causeId} definitionKeys={processDefinitionKeys} />;
    return (
      <WriteButton needs={needs} data-retry onClick={() => openDialog(dialog)}>
        Retry {numberText(count)}…
      </WriteButton>
    );
  }
  if (processInstanceKey === undefined) return null;
  return mayFix && element !== undefined ? (
    <a
      class="button"
      data-retry
      href={toInstance(processInstanceKey, { element, do: 'fix', incident: problem.incidentKey })}
    >
      Fix and retry…
    </a>
  ) : (
    <a class="button" href={toInstance(processInstanceKey, { element: element ?? '' })}>
      View instance
    </a>
  );
}

function FailingJobs({ problem }: KindProps) {
  const { jobType, processDefinitionId, tenantId, backingOff } = problem;
  return (
    <Row problem={problem} sign="incident">
      {jobType !== undefined && backingOff !== 0 && (
        <RetryNowButton jobType={jobType} processDefinitionId={processDefinitionId} tenantId={tenantId} />
      )}
    </Row>
  );
}

function GrowingBacklog({ problem }: KindProps) {
  return (
    <Row problem={problem}>
      <a class="button" href={toJobTypes(problem.jobType)}>
        {problem.reason === 'PAUSE' || problem.reason === 'LIMIT' ? 'View policies' : 'View workers'}
      </a>
    </Row>
  );
}

/** The row for user tasks that nobody can see. It links to the task list, which can reassign several tasks at once. */
function UnreachableTasks({ problem }: KindProps) {
  const { processDefinitionId: process, elementName, elementId, assignee = null, candidateGroups } = problem;
  const filters = { process, task: elementName || elementId, assignee, group: candidateGroups?.[0] };
  const mayOpen = useDeniedText(NEEDS.openTasklist()) === undefined;
  return (
    <Row problem={problem}>
      {mayOpen && (
        <a class="button" href={toList({ view: 'all', filters })}>
          Reassign…
        </a>
      )}
    </Row>
  );
}

function UnservedJobs({ problem, status, countsInstances = false }: KindProps) {
  const { jobType = '', missingPermission } = problem;
  const instances = useInstanceCount(problem, countsInstances);
  // The time of the last poll is shown only if the job type has no workers left. If workers still poll for other processes or
  // tenants, a recent time would wrongly suggest that these jobs are being served.
  const isAbandoned = status?.workers.every((worker) => !isThere(worker, Date.now())) === true;
  if (missingPermission !== undefined) return <Row problem={problem} instances={instances} />;
  return (
    <Row
      problem={problem}
      instances={instances}
      description={connectorAdvice(jobType) ?? ''}
      when={isAbandoned ? <AskedLast status={status} /> : undefined}
    />
  );
}

/**
 * Counts the instances that wait for the problem's jobs; one instance may have several jobs. Returns undefined if there are too
 * many to count, or the count is stale.
 */
function useInstanceCount(
  { jobType, processDefinitionId, tenantId, count }: ListedProblem,
  isWanted: boolean,
): number | undefined {
  const filter = { state: 'ACTIVE', waitingJobType: jobType, processDefinitionId, tenantId };
  const { value } = usePolledQuery(
    isWanted && count > 1 ? jobType : undefined,
    async (signal) => ({
      ...(
        await post<SearchPage<unknown>>('/process-instances/search', { filter, page: { limit: 1 } }, signal)
      ).page,
      jobs: count,
    }),
    INSTANCE_COUNTS.intervalMs,
  );
  return value?.jobs === count && !value.hasMoreTotalItems ? value.totalItems : undefined;
}

function AskedLast({ status }: { status: JobType }) {
  const { similarType, similarWorkers, oldestWaitingDate, lastActivationDate } = status;
  const last = lastWorkerOf(status);
  const date = last?.lastAskedDate ?? lastActivationDate;
  const since = oldestWaitingDate === null ? undefined : `Since ${clockText(oldestWaitingDate)}`;
  return (
    <>
      <p>
        {date === null
          ? 'No worker has polled yet'
          : `No worker has polled for ${durationText(between(date, null))}`}
      </p>
      <p>
        {similarType !== null
          ? `Possible typo: ‘${similarType}’ has ${counted(similarWorkers, 'worker')}`
          : last === undefined || last.name === ''
            ? since
            : `Last worker: ${last.name}, at ${clockText(last.lastAskedDate)}`}
      </p>
    </>
  );
}
