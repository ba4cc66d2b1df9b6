/**
 * The title bar of an instance's page. It shows the instance's name, state and callers, and the actions on the whole instance.
 */
import { ChangeSuspension } from '../dialogs/suspension.js';
import { OUTCOME_WORDS, outcomeOf } from '../format/outcome.js';
import { go, setQuery, toInstance, toInstances, toProcess } from '../address.js';
import { AssignBusinessId } from '../dialogs/assign-business-id.js';
import { CancelInstance } from '../dialogs/cancel.js';
import { EraseCases } from '../dialogs/erase.js';
import { MoveTokens } from '../dialogs/move-tokens.js';
import { RestartInstance } from '../dialogs/restart.js';
import type { Model } from '../diagram/model.js';
import { Migrate } from '../migration/migrate.js';
import { Disclosure } from '../parts/disclosure.js';
import { State } from '../parts/icon.js';
import { Key } from '../parts/key.js';
import { openDialog } from '../parts/stage.js';
import { WriteButton } from '../parts/write-button.js';
import { UserName } from '../people/names.js';
import { NEEDS } from '../sign-in/needs.js';
import { CopyButton } from '../parts/copy-button.js';
import { STATE_WORDS } from '../format/states.js';
import { between, durationText, timeText } from '../format/times.js';
import { DevelopMenu } from './develop-menu.js';
import type { InstanceFacts } from './instance-facts.js';
import type { Timeline } from './timeline.js';

interface TitleBarProps {
  readonly instanceKey: string;
  readonly facts: InstanceFacts | undefined;
  readonly model: Model | undefined;
  readonly timeline: Timeline;
  readonly at: number;
  readonly isPast: boolean;
  readonly isPlaying: boolean;
}

export function TitleBar({ instanceKey, facts, model, timeline, at, isPast, isPlaying }: TitleBarProps) {
  const instance = facts?.instance;
  const caseName = facts?.caseName ?? null;
  const processId = instance?.processDefinitionId;
  const copyKey = <CopyButton label="Copy the key of the instance" text={() => instanceKey} />;
  const moment = timeline.moments[at];
  const running = facts?.runningElements ?? [];
  const isSuspended = instance?.state === 'SUSPENDED';
  const calledCount = facts?.places.filter(({ reason }) => reason.kind === 'CALLED_PROCESS').length ?? 0;
  return (
    <div class="title-bar">
      <div class="instance-title">
        <div class="instance-name">
          <h1 title={caseName ?? undefined}>
            {caseName === null ? <Key value={instanceKey} /> : <bdi>{caseName}</bdi>}
          </h1>
          {caseName === null && copyKey}
        </div>
        <p class="counts num">
          {facts !== undefined && <Facts facts={facts} />}
          {caseName !== null && (
            <span class="instance-key">
              <Key value={instanceKey} />
              {copyKey}
            </span>
          )}
          {facts !== undefined && <Labels facts={facts} />}
          {!isPast &&
            instance?.state === 'ACTIVE' &&
            instance.businessId === null &&
            instance.parentProcessInstanceKey === null && (
              <WriteButton
                class="link"
                needs={NEEDS.updateInstance(processId)}
                onClick={() => openDialog(<AssignBusinessId processInstanceKey={instanceKey} />)}
              >
                Add business ID…
              </WriteButton>
            )}
        </p>
      </div>
      {!isPast && <Disclosure label="Actions" />}
      <div class="end">
        {isPast ? (
          <p class="as-of" role="status">
            <b class="num">{timeText(moment?.date ?? '')}</b> {moment?.text}
            <button type="button" class="link" onClick={() => setQuery({ at: '' })}>
              Back to now
            </button>
          </p>
        ) : (
          <>
            {instance !== undefined && (
              <DevelopMenu instance={instance} model={model} isPlaying={isPlaying} />
            )}
            {instance?.state === 'ACTIVE' && (
              <WriteButton
                needs={NEEDS.moveTokens(processId)}
                disabled={model === undefined || running.length === 0}
                onClick={() =>
                  model &&
                  openDialog(<MoveTokens processInstanceKey={instanceKey} running={running} model={model} />)
                }
              >
                Move tokens…
              </WriteButton>
            )}
            {instance?.parentProcessInstanceKey === null &&
              instance.endDate !== null &&
              !facts?.restarts?.restartedAs && (
                <WriteButton
                  needs={NEEDS.startInstance(processId)}
                  onClick={() =>
                    openDialog(
                      <RestartInstance
                        processInstanceKey={instanceKey}
                        isCanceled={instance.state === 'TERMINATED'}
                        model={model}
                      />,
                    )
                  }
                >
                  Restart…
                </WriteButton>
              )}
            {instance !== undefined && instance.endDate !== null && (
              <WriteButton
                needs={NEEDS.batchDelete(processId)}
                onClick={() =>
                  openDialog(
                    <EraseCases
                      filter={{ processInstanceKey: instanceKey }}
                      onErased={() => go(toInstances())}
                    />,
                  )
                }
              >
                Erase…
              </WriteButton>
            )}
            {instance?.endDate === null && (
              <>
                <WriteButton
                  needs={NEEDS.suspendInstance(processId)}
                  class={isSuspended ? 'primary' : ''}
                  onClick={() =>
                    openDialog(
                      <ChangeSuspension
                        change={isSuspended ? 'resume' : 'suspend'}
                        processInstanceKey={instanceKey}
                        hasCalledInstances={calledCount > 0}
                      />,
                    )
                  }
                >
                  {isSuspended ? 'Resume…' : 'Suspend…'}
                </WriteButton>
                <WriteButton
                  needs={NEEDS.migrateInstance(processId)}
                  onClick={() => openDialog(<Migrate scope={instance} processInstanceKey={instanceKey} />)}
                >
                  Migrate…
                </WriteButton>
                <WriteButton
                  needs={NEEDS.cancelInstance(processId)}
                  onClick={() =>
                    openDialog(
                      <CancelInstance
                        processInstanceKey={instanceKey}
                        running={[...new Set(running.map(({ elementName }) => elementName))]}
                        calledCount={calledCount}
                      />,
                    )
                  }
                >
                  Cancel…
                </WriteButton>
              </>
            )}
          </>
        )}
      </div>
    </div>
  );
}

/** The state of the instance, its process, and the instances that have called it. */
function Facts({ facts: { instance, callers, steps, restarts, outcome } }: { facts: InstanceFacts }) {
  const { state, hasIncident, startDate, endDate, processDefinitionId, tenantId } = instance;
  const { processDefinitionVersion: version, processDefinitionVersionTag: versionTag } = instance;
  const sign =
    outcomeOf(instance) ?? (state === 'SUSPENDED' ? 'suspended' : hasIncident ? 'incident' : 'active');
  const word = { ...STATE_WORDS, ...OUTCOME_WORDS }[sign];
  const colour = sign === 'incident' ? 'red' : sign === 'active' ? 'blue' : '';
  const duration = durationText(between(startDate, endDate));
  return (
    <>
      <span class={colour}>
        <State name={sign} size={11} label="" />
        <b>{outcome === undefined ? word : `${word}: ${outcome}`}</b>
      </span>
      {sign !== 'unknown' && <span>{endDate === null ? `Started ${duration} ago` : `Took ${duration}`}</span>}
      {steps.startedBy !== undefined && (
        <span>
          Requested by <UserName username={steps.startedBy} />
        </span>
      )}
      <a class="link" href={toProcess(processDefinitionId, '', version, tenantId)}>
        {instance.processDefinitionName ?? processDefinitionId} v{version}
        {versionTag === null ? '' : ` · ${versionTag}`}
      </a>
      {callers.map((caller) => (
        <a key={caller.processInstanceKey} class="link" href={toInstance(caller.processInstanceKey)}>
          Called by {caller.processDefinitionName} <Key value={caller.processInstanceKey} />
        </a>
      ))}
      <RestartLink label="Restarted from" instanceKey={restarts?.restartedFrom} />
      <RestartLink label="Restarted as" instanceKey={restarts?.restartedAs} />
    </>
  );
}

function RestartLink({ label, instanceKey }: { label: string; instanceKey: string | null | undefined }) {
  if (!instanceKey) return null;
  return (
    <a class="link restart-link" href={toInstance(instanceKey)}>
      {label} <Key value={instanceKey} />
    </a>
  );
}

function Labels({
  facts: {
    instance: { businessId, tags },
    caseName,
  },
}: {
  facts: InstanceFacts;
}) {
  return (
    <>
      {businessId !== null && businessId !== caseName && (
        <span title={businessId}>Business ID {businessId}</span>
      )}
      {tags.length > 0 && <span title={tags.join(', ')}>Tags {tags.join(', ')}</span>}
    </>
  );
}
