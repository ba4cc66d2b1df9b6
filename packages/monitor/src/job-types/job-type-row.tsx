/** One job type with its counts, and a line with buttons for each of its policies. */
import type { JobPolicy, JobType } from '@grevy/api';
import { formatBacklog, formatPolicy, hasSameScope, type PolicyScope } from '@grevy/api/job-policy-words';
import { lineOf } from '@grevy/api/search';
import { formatWorkers } from '@grevy/api/worker-presence';
import { DEFAULT_TENANT, toInstances } from '../address.js';
import { numberText } from '../format/numbers.js';
import { idleJobsOf } from '../format/reasons.js';
import { between, roughDurationText } from '../format/times.js';
import { State } from '../parts/icon.js';
import { openDialog } from '../parts/stage.js';
import { WriteButton } from '../parts/write-button.js';
import { useDeniedText } from '../sign-in/denial.js';
import { NEEDS } from '../sign-in/needs.js';
import type { Needs } from '../sign-in/permissions.js';
import { ChangePolicy, EditPolicy } from './policy-dialogs.js';
import { needsToChange } from './policy-requests.js';

export function useMayChange(needs: Needs): boolean {
  return useDeniedText([...needs, { role: 'operator' }]) === undefined;
}

interface JobTypeRowProps {
  readonly type: string;
  /** Undefined without open jobs. */
  readonly status: JobType | undefined;
  /** Those of all types. */
  readonly policies: readonly JobPolicy[];
}

export function JobTypeRow({ type, status, policies }: JobTypeRowProps) {
  const now = Date.now();
  const { waiting = 0, activated = 0, failed = 0, oldestWaitingDate = null, backlog = [] } = status ?? {};
  const backingOff = backlog.find(({ reason }) => reason === 'BACKOFF')?.count ?? 0;
  const own = policies.filter(({ jobType }) => jobType === type);
  // The operator of one process can only add a policy for that process.
  const mayChangeAll = useMayChange(NEEDS.suspendInstance('*'));
  const mayChangeProcess = useMayChange(NEEDS.suspendInstance(status?.processDefinitionId));
  const proposed: PolicyScope = {
    tenantId: status?.tenantId ?? own[0]?.tenantId ?? DEFAULT_TENANT,
    jobType: type,
    processDefinitionId: mayChangeAll || !mayChangeProcess ? null : (status?.processDefinitionId ?? null),
    elementId: null,
  };
  const scopes = own.some((each) => hasSameScope(each, proposed)) ? own : [proposed, ...own];
  return (
    <tr>
      <td class="c-type">
        <b>{type}</b>
        <p class="soft">{formatBacklog({ backlog })}</p>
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
        {status !== undefined && idleJobsOf(status, now).length > 0 && <State name="idle" />}
        {status === undefined ? '–' : formatWorkers(status, now) || 'None'}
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
  const mayChange = useMayChange(needsToChange(scope));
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
      {mayChange && (
        <>
          <WriteButton
            needs={[]}
            onClick={() => openDialog(<EditPolicy scope={scope} policies={policies} isNew={isNew} />)}
          >
            Edit…
          </WriteButton>
          <WriteButton
            needs={[]}
            onClick={() =>
              openDialog(<ChangePolicy change={isPaused ? 'resume' : 'pause'} scope={scope} isNew={isNew} />)
            }
          >
            {isPaused ? 'Resume…' : 'Pause…'}
          </WriteButton>
        </>
      )}
    </div>
  );
}
