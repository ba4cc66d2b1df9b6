/** One job type with its problems, counts and workers, and a line with buttons for each of its policies. */
import type { JobActivity, JobPolicy, JobType, ListedProblem } from '@grevy/api';
import { formatBacklog, formatPolicy, hasSameScope, type PolicyScope } from '@grevy/api/job-policy-words';
import { formatProblemCounts, type JobTypeProblem } from '@grevy/api/job-problems';
import { problemWordsOf } from '@grevy/api/problem-words';
import { lineOf } from '@grevy/api/search';
import { formatWorkers } from '@grevy/api/worker-presence';
import { DEFAULT_TENANT, toInstances } from '../address.js';
import { numberText } from '../format/numbers.js';
import { between, roughDurationText, timeText } from '../format/times.js';
import { State } from '../parts/icon.js';
import { openDialog } from '../parts/stage.js';
import { WriteButton } from '../parts/write-button.js';
import { NEEDS } from '../sign-in/needs.js';
import { useOffer } from '../sign-in/offer.js';
import { ActivityPlot } from './activity-plot.js';
import { CommonestError } from './commonest-error.js';
import { ChangePolicy, EditPolicy } from './policy-dialogs.js';
import { needsToChange } from './policy-requests.js';
import { RetryNowButton } from './retry-now-button.js';
import { Workers } from './workers.js';
import { useProposedTenant } from '../sign-in/tenants.js';

interface JobTypeRowProps {
  readonly type: string;
  /** The counts and workers of the job type, or undefined if it has no open jobs. */
  readonly status: JobType | undefined;
  readonly activity: JobActivity | undefined;
  readonly problems: readonly JobTypeProblem[];
  readonly onChange: () => void;
  /** The policies of all job types. */
  readonly policies: readonly JobPolicy[];
}

export function JobTypeRow({ type, status, activity, problems, policies, onChange }: JobTypeRowProps) {
  const { waiting = 0, activated = 0, failed = 0, oldestWaitingDate = null, backlog = [] } = status ?? {};
  const backingOff = backlog.find(({ reason }) => reason === 'BACKOFF')?.count ?? 0;
  const own = policies.filter(({ jobType }) => jobType === type);
  const isOffered = useOffer();
  // If the user may operate only one process, propose a job policy for just that process, because a broader one would be denied.
  const mayChangeAll = isOffered(NEEDS.suspendInstance('*'));
  const mayChangeProcess = isOffered(NEEDS.suspendInstance(status?.processDefinitionId));
  const proposedTenant = useProposedTenant();
  const proposed: PolicyScope = {
    tenantId: status?.tenantId ?? own[0]?.tenantId ?? proposedTenant,
    jobType: type,
    processDefinitionId: mayChangeAll || !mayChangeProcess ? null : (status?.processDefinitionId ?? null),
    elementId: null,
  };
  const scopes = own.some((each) => hasSameScope(each, proposed)) ? own : [proposed, ...own];
  const listed = problems.filter((each): each is ListedProblem => 'search' in each);
  const isFailing = failed > 0 || listed.some(({ errorType }) => errorType !== undefined);
  const sign = isFailing ? 'incident' : 'idle';
  // Problems that have an error message are not described here, because `CommonestError` summarizes them.
  const descriptions = listed
    .filter(({ errorMessage }) => !errorMessage)
    .map((each) => problemWordsOf(each.kind).describe(each));
  return (
    <tr class={problems.length > 0 ? `has-${sign}` : ''}>
      <td class="c-type">
        <b>{type}</b>
        {problems.length > 0 && (
          <p class="problem-counts">
            <State name={sign} label="" /> {formatProblemCounts(problems)}
          </p>
        )}
        {[...new Set(descriptions)].map((description) => (
          <p key={description}>{description}</p>
        ))}
        {(isFailing || failed + backingOff > 0) && <CommonestError type={type} />}
        <p class="soft">
          {formatBacklog({ backlog })}
          {backingOff > 0 && activity?.nextRetryDate && `, next retry ${timeText(activity.nextRetryDate)}`}
        </p>
        {backingOff > 0 && <RetryNowButton jobType={type} onDone={onChange} />}
      </td>
      <td class="c-activity" data-label="Last 30 minutes">
        {activity === undefined ? '–' : <ActivityPlot activity={activity} />}
      </td>
      <td class="r num" data-label="Waiting">
        {waiting === 0 ? (
          0
        ) : (
          <a
            class="link"
            href={toInstances(
              lineOf([
                { name: 'state', value: 'active' },
                { name: 'jobType', value: type },
              ]),
            )}
          >
            {numberText(waiting)}
          </a>
        )}
      </td>
      <td class="r num" data-label="Active">
        {numberText(activated)}
      </td>
      <td class="r num" data-label="Oldest">
        {oldestWaitingDate === null ? '–' : roughDurationText(between(oldestWaitingDate, null))}
      </td>
      <td
        class={failed > 0 ? 'r num red' : 'r num'}
        data-label="Failing"
        title={`${numberText(failed)} with an incident, ${numberText(backingOff)} backing off`}
      >
        {numberText(failed + backingOff)}
      </td>
      <td class="c-workers" data-label="Workers">
        {activity === undefined ? (
          formatWorkers(status ?? {}, Date.now()) || '–'
        ) : (
          <Workers activity={activity} onChange={onChange} />
        )}
      </td>
      <td class="c-policy" data-label="Policy">
        {scopes.map((scope) => (
          <Policy
            key={JSON.stringify(scope)}
            scope={scope}
            policies={policies}
            isAlone={scopes.length === 1}
          />
        ))}
      </td>
    </tr>
  );
}

interface PolicyProps extends Pick<JobTypeRowProps, 'policies'> {
  readonly scope: PolicyScope | JobPolicy;
  readonly isAlone: boolean;
}

function Policy({ scope, policies, isAlone }: PolicyProps) {
  const policy = 'paused' in scope ? scope : undefined;
  const isNew = policy === undefined;
  const isPaused = policy?.paused === true;
  const needs = needsToChange(scope);
  const place = [
    scope.tenantId !== DEFAULT_TENANT && `Tenant ${scope.tenantId}`,
    scope.processDefinitionId ?? (!isAlone && 'All processes'),
    scope.elementId,
  ].filter(Boolean);
  return (
    <div class="policy">
      <p class={isNew ? 'soft' : ''}>
        {isPaused && <State name="suspended" label="" />}
        {place.length > 0 && <span class="soft">{place.join(' › ')}: </span>}
        {isNew ? 'none' : formatPolicy(policy)}
      </p>
      <WriteButton
        needs={needs}
        onClick={() => openDialog(<EditPolicy scope={scope} policies={policies} isNew={isNew} />)}
      >
        Edit…
      </WriteButton>
      <WriteButton
        needs={needs}
        onClick={() =>
          openDialog(<ChangePolicy change={isPaused ? 'resume' : 'pause'} scope={scope} isNew={isNew} />)
        }
      >
        {isPaused ? 'Resume…' : 'Pause…'}
      </WriteButton>
    </div>
  );
}
