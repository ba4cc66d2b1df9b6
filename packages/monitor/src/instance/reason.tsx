/** Shows one wait state of an instance, with the buttons that make the instance continue. */
import type { IncidentGroup, WaitState } from '@grevy/api';
import { causeOf } from '@grevy/api/error-messages';
import { setQuery, toInstance, toMessages, toJobTypes } from '../address.js';
import type { Model } from '../diagram/model.js';
import { ActivateElement } from '../dialogs/activate-element.js';
import { openTask } from '../dialogs/complete-task.js';
import { BroadcastSignal, MeetCondition, PublishMessage } from '../dialogs/event-dialogs.js';
import { ChangePriority, CompleteJob, FailJob, ThrowError } from '../dialogs/job-dialogs.js';
import { SkipRow } from '../dialogs/skip-row.js';
import { FireTimer, RescheduleTimer } from '../dialogs/timer-dialogs.js';
import { RetryNowButton } from '../job-types/retry-now-button.js';
import { ErrorMessage } from '../parts/error-message.js';
import { MissedMessages } from '../messages/near-misses.js';
import { State } from '../parts/icon.js';
import { openDialog } from '../parts/stage.js';
import { Time } from '../parts/time.js';
import { toCause } from '../format/causes.js';
import { numberText } from '../format/numbers.js';
import type { ActionName, ReasonMessages } from '../format/reasons.js';
import { NEEDS } from '../sign-in/needs.js';
import { useOffer } from '../sign-in/offer.js';
import type { Needs } from '../sign-in/permissions.js';
import { play, resultOfCompletion, stepOf } from './play.js';
import { WriteButton } from '../parts/write-button.js';

interface Action {
  readonly label: string;
  readonly needs: (processId: string | undefined, reason: WaitState['reason']) => Needs;
}

const ACTIONS: Readonly<Record<ActionName, Action>> = {
  fix: { label: 'Fix and retry…', needs: NEEDS.repairInstance },
  complete: { label: 'Complete job…', needs: needsToEnd },
  fail: { label: 'Fail job…', needs: NEEDS.updateInstance },
  throw: { label: 'Throw error…', needs: NEEDS.updateInstance },
  prioritize: { label: 'Change priority…', needs: NEEDS.updateInstance },
  'complete-task': { label: 'Complete task…', needs: needsToEnd },
  publish: { label: 'Publish message…', needs: needsToEnd },
  broadcast: { label: 'Broadcast signal…', needs: NEEDS.updateInstance },
  activate: { label: 'Activate element…', needs: NEEDS.updateInstance },
  fire: { label: 'Fire now…', needs: NEEDS.updateInstance },
  reschedule: { label: 'Reschedule…', needs: NEEDS.updateInstance },
  'set-variables': { label: 'Set variables…', needs: NEEDS.repairInstance },
};

interface ReasonProps {
  readonly instanceKey: string | undefined;
  readonly processId: string | undefined;
  readonly place: WaitState;
  /** Returns the name of the loop's row in which the element runs, if it is known. */
  readonly rowName: () => string | undefined;
  readonly words: ReasonMessages;
  readonly model: Model | undefined;
  /** The incidents of this process version, grouped by cause. */
  readonly groups: readonly IncidentGroup[];
  readonly tenantId: string;
  readonly isSelected: boolean;
  /** Whether the page is in Play mode, where one click ends the wait state without a confirmation. */
  readonly isPlaying: boolean;
  readonly onFix: (place: WaitState) => void;
}

export function Reason({
  instanceKey,
  processId,
  place,
  rowName,
  words,
  model,
  groups,
  tenantId,
  isSelected,
  isPlaying,
  onFix,
}: ReasonProps) {
  const step = isPlaying ? stepOf(place, tenantId) : undefined;
  const { reason, elementId, sinceDate } = place;
  const isOffered = useOffer();
  const group = groups.find((each) => isInGroup(place, each));
  return (
    <li class={`wait w-${words.state}`}>
      <State name={words.state} size={14} />
      <div>
        <button
          type="button"
          class="title"
          onClick={() => setQuery({ element: isSelected ? '' : elementId })}
          title="Show on the diagram"
        >
          {words.title}
        </button>
        {words.detail !== '' && <p>{words.detail}</p>}
        {words.error !== undefined && <ErrorMessage message={words.error} />}
        {(sinceDate !== null || words.outlook !== undefined) && (
          <p class="soft num">
            {sinceDate !== null && (
              <>
                Since <Time date={sinceDate} />
                {words.outlook !== undefined && '. '}
              </>
            )}
            {words.outlook}
          </p>
        )}
        {reason.kind === 'MESSAGE' && instanceKey !== undefined && (
          <MissedMessages
            processInstanceKey={instanceKey}
            elementInstanceKey={place.elementInstanceKey}
            messageName={reason.messageName}
          />
        )}
        <div class="act">
          {step !== undefined && (
            <WriteButton
              class="primary"
              data-step
              needs={needsToEnd(processId, reason)}
              onClick={() => void play(step)}
            >
              {step.text}
            </WriteButton>
          )}
          {words.actions.map((action) => (
            <WriteButton
              key={action}
              needs={ACTIONS[action].needs(processId, reason)}
              class={action === 'fix' ? 'primary' : ''}
              {...(action === 'fix' && { 'data-retry': '' })}
              onClick={() => (action === 'fix' ? onFix(place) : openAction(action, place, tenantId, model))}
            >
              {ACTIONS[action].label}
            </WriteButton>
          ))}
          {offersSkip(place, model) && (
            <WriteButton needs={NEEDS.moveTokens(processId)} onClick={() => openSkip(place, rowName())}>
              {reason.kind === 'MULTI_INSTANCE' ? 'Skip a row…' : 'Skip this row…'}
            </WriteButton>
          )}
          {reason.kind === 'JOB_BACKOFF' && (
            <RetryNowButton jobKey={reason.jobKey} processDefinitionId={processId} />
          )}
          {'policies' in reason && (
            <a class="button" href={toJobTypes(reason.jobType)}>
              View policy
            </a>
          )}
          {reason.kind === 'CALLED_PROCESS' &&
            reason.incident !== undefined &&
            isOffered(NEEDS.repairInstance(undefined)) && (
              <a
                class="button"
                data-retry
                href={toInstance(reason.incident.processInstanceKey, {
                  element: reason.incident.elementId,
                  do: 'fix',
                })}
              >
                {ACTIONS.fix.label}
              </a>
            )}
          {reason.kind === 'MESSAGE' && (
            <a class="link" href={toMessages({ name: reason.messageName })}>
              Published messages
            </a>
          )}
          {reason.kind === 'CALLED_PROCESS' && (
            <a
              class="link"
              href={toInstance(reason.calledProcessInstanceKey, isPlaying ? { play: 'on' } : {})}
            >
              Open called instance
            </a>
          )}
          {group !== undefined && group.causeId !== null && group.activeInstances > 1 && (
            <a class="link" href={toCause(group)}>
              Show all {numberText(group.activeInstances)} with this cause
            </a>
          )}
        </div>
      </div>
    </li>
  );
}

/** Returns the permissions that are needed to end this wait state by hand. */
function needsToEnd(processId: string | undefined, reason: WaitState['reason']): Needs {
  if (reason.kind === 'MESSAGE') return NEEDS.publishMessage(reason.messageName);
  return reason.kind === 'USER_TASK'
    ? NEEDS.completeTask(processId, reason)
    : NEEDS.updateInstance(processId);
}

function isInGroup({ elementId, reason }: WaitState, group: IncidentGroup): boolean {
  if (reason.kind !== 'INCIDENT' || group.elementId !== elementId || group.errorType !== reason.errorType)
    return false;
  // The stored cause of an incident may lack the status code, and then differs from the result of `causeOf`. Equal error messages
  // therefore count as a match too.
  return group.cause === causeOf(reason.errorMessage) || group.errorMessage === reason.errorMessage;
}

/** Whether the wait state is that of a loop, or of a failed step in one of its rows. */
function offersSkip({ elementId, elementType, reason }: WaitState, model: Model | undefined): boolean {
  if (elementType === 'MULTI_INSTANCE_BODY') return reason.kind === 'MULTI_INSTANCE';
  return reason.kind === 'INCIDENT' && model?.elements.get(elementId)?.isInLoop === true;
}

function openSkip({ elementInstanceKey, elementName, reason }: WaitState, rowName: string | undefined): void {
  const isLoop = reason.kind === 'MULTI_INSTANCE';
  openDialog(
    <SkipRow
      elementInstanceKey={elementInstanceKey ?? ''}
      subject={isLoop ? elementName : (rowName ?? elementName)}
      isLoop={isLoop}
    />,
  );
}

function openAction(action: ActionName, place: WaitState, tenantId: string, model: Model | undefined): void {
  const { reason, elementName, elementId, elementInstanceKey } = place;
  if (action === 'activate') {
    openDialog(
      <ActivateElement model={model} subProcessId={elementId} subProcessKey={elementInstanceKey ?? ''} />,
    );
  } else if (reason.kind === 'MESSAGE') openDialog(<PublishMessage {...reason} tenantId={tenantId} />);
  else if (reason.kind === 'SIGNAL') openDialog(<BroadcastSignal {...reason} tenantId={tenantId} />);
  else if (reason.kind === 'TIMER')
    openDialog(action === 'fire' ? <FireTimer {...reason} /> : <RescheduleTimer {...reason} />);
  else if (reason.kind === 'CONDITION')
    openDialog(<MeetCondition {...reason} scopeKey={elementInstanceKey ?? ''} />);
  else if (reason.kind === 'JOB' || reason.kind === 'USER_TASK') {
    const job = {
      jobKey: reason.jobKey,
      elementName,
      isLeased: reason.kind === 'JOB' && reason.isLeased === true,
    };
    if (action === 'fail') openDialog(<FailJob {...job} />);
    else if (action === 'throw') openDialog(<ThrowError {...job} />);
    else if (reason.kind === 'USER_TASK') void openTask(reason.jobKey, elementName, 'ask');
    else if (action === 'prioritize') openDialog(<ChangePriority {...job} priority={reason.priority ?? 0} />);
    else openDialog(<CompleteJob {...job} result={resultOfCompletion(reason)} />);
  }
}
