/**
 * The details panel for the selected element of a process instance. It shows the element's definition and each of its element
 * instances.
 */
import type { HistoryEntry, Job, SearchPage, UserTask, Variable } from '@grevy/api';
import { summaryOf } from '@grevy/api/error-messages';
import { useState } from 'preact/hooks';
import type { Model } from '../diagram/model.js';
import { counted, numberText } from '../format/numbers.js';
import { STATE_WORDS } from '../format/states.js';
import { between, durationText } from '../format/times.js';
import type { InstanceFacts } from '../instance/instance-facts.js';
import { InstanceLink } from '../parts/instance-link.js';
import { Key } from '../parts/key.js';
import { Time } from '../parts/time.js';
import { post } from '../server/request.js';
import { ofInstance, useQuery } from '../server/use-query.js';
import { JsonPreview } from '../values/json-value.js';
import { ElementDefinition } from './element-definition.js';
import { Fact } from './fact.js';

const RUNS_PER_PAGE = 5;
const MAX_ROWS = 1_000;

interface ElementDetailsProps {
  readonly facts: InstanceFacts;
  readonly model: Model;
  readonly elementId: string;
}

export function ElementDetails({ facts, model, elementId }: ElementDetailsProps) {
  const { processInstanceKey, processDefinitionKey, tenantId } = facts.instance;
  const [limit, setLimit] = useState(RUNS_PER_PAGE);
  const all = facts.history.rows
    .map(({ entry }) => entry)
    .filter((entry) => entry.elementId === elementId && entry.type !== 'MULTI_INSTANCE_BODY');
  const runs = all.slice(-limit).reverse();
  const keys = { $in: runs.map(({ elementInstanceKey }) => elementInstanceKey) };
  const useRows = <Row,>(kind: string, filter: object, isNeeded = true) =>
    useQuery(
      isNeeded && runs.length > 0 ? keys.$in.join() : undefined,
      (signal) =>
        post<SearchPage<Row>>(
          `/${kind}/search`,
          { filter: { processInstanceKey, ...filter }, page: { limit: MAX_ROWS } },
          signal,
        ),
      ofInstance(processInstanceKey, processDefinitionKey),
    ).value?.items ?? [];
  const jobs = useRows<Job>('jobs', { elementInstanceKey: keys });
  const variables = useRows<Variable>('variables', { scopeKey: keys });
  const tasks = useRows<UserTask>('user-tasks', { elementId }, runs[0]?.type === 'USER_TASK');
  return (
    <section class="element-details" aria-label="Element details">
      <h2>Properties</h2>
      <ElementDefinition
        model={model}
        elementId={elementId}
        tenantId={tenantId}
        takenFlowIds={facts.now.takenFlowIds}
      />
      {runs.map((run, index) => (
        <div key={run.elementInstanceKey} class="run">
          <h2>{all.length === 1 ? 'Execution' : `Execution ${all.length - index} of ${all.length}`}</h2>
          <Run
            run={run}
            jobs={jobs.filter((job) => job.elementInstanceKey === run.elementInstanceKey)}
            task={tasks.find((task) => task.elementInstanceKey === run.elementInstanceKey)}
            variables={variables.filter(({ scopeKey }) => scopeKey === run.elementInstanceKey)}
          />
        </div>
      ))}
      {all.length > limit && (
        <button type="button" class="link add-variable" onClick={() => setLimit(limit + RUNS_PER_PAGE)}>
          Show earlier executions ({numberText(all.length - limit)})
        </button>
      )}
    </section>
  );
}

interface RunProps {
  readonly run: HistoryEntry;
  /** The jobs of this element instance, including the jobs of its listeners. */
  readonly jobs: readonly Job[];
  readonly task: UserTask | undefined;
  /** The local variables of this element instance, such as those of its input mappings. */
  readonly variables: readonly Variable[];
}

function Run({ run, jobs, task, variables }: RunProps) {
  const { elementInstanceKey, startDate, endDate, state, calledProcessInstanceKey } = run;
  const assignee = task?.assignee ?? null;
  return (
    <dl class="settings">
      <Fact label="Key">
        <Key value={elementInstanceKey} />
      </Fact>
      {startDate !== null && (
        <Fact label="Started">
          <Time date={startDate} />
        </Fact>
      )}
      {endDate !== null && !run.isOutcomeUnknown && (
        <Fact label={state === 'TERMINATED' ? STATE_WORDS.canceled : STATE_WORDS.completed}>
          <Time date={endDate} />
          {startDate !== null && `, after ${durationText(between(startDate, endDate))}`}
        </Fact>
      )}
      {calledProcessInstanceKey !== null && (
        <Fact label="Called instance">
          <InstanceLink instanceKey={calledProcessInstanceKey} />
        </Fact>
      )}
      {assignee !== null && <Fact label="Assignee">{assignee}</Fact>}
      {jobs.map((job) => (
        <JobFacts key={job.jobKey} job={job} />
      ))}
      {variables.map(({ variableKey, name, value, isTruncated }) => (
        <Fact key={variableKey} label="Local variable">
          <span class="mono">
            {name} = <JsonPreview json={isTruncated ? `${value}…` : value} />
          </span>
        </Fact>
      ))}
    </dl>
  );
}

function JobFacts({
  job: { kind, type, state, priority, worker, failedAttempts, errorMessage },
}: {
  job: Job;
}) {
  const error = summaryOf(errorMessage ?? '');
  return (
    <>
      <Fact label={kind.endsWith('LISTENER') ? 'Listener job' : 'Job'}>
        <span class="mono">{type}</span>, {state.toLowerCase().replaceAll('_', ' ')}
        {failedAttempts > 0 && `, ${counted(failedAttempts, 'failed attempt')}`}
      </Fact>
      {priority !== 0 && <Fact label="Priority">{priority}</Fact>}
      {worker !== '' && <Fact label="Worker">{worker}</Fact>}
      {error !== '' && <Fact label="Last error">{error}</Fact>}
    </>
  );
}
