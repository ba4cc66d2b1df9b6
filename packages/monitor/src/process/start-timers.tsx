/** Shows the next runs of a process's timer start events, with buttons to fire, pause or resume them. */
import type { Items, ProcessDefinition, ScheduledStartTimer } from '@grevy/api';
import { formatRun } from '@grevy/api/schedule-words';
import { modelOf, nameIn } from '../diagram/model.js';
import { ChangeSchedule } from '../dialogs/schedule-dialog.js';
import { FireTimer } from '../dialogs/timer-dialogs.js';
import { counted } from '../format/numbers.js';
import { fullTime } from '../format/times.js';
import { openDialog } from '../parts/stage.js';
import { WriteButton } from '../parts/write-button.js';
import { get } from '../server/request.js';
import { never, ofDefinition, useQuery } from '../server/use-query.js';
import { NEEDS } from '../sign-in/needs.js';

export function StartTimers({
  definition: { processDefinitionKey: key, processDefinitionId, tenantId },
}: {
  definition: ProcessDefinition;
}) {
  const model = useQuery(key, () => modelOf(key), never).value;
  const timers = useQuery(
    model?.xml.includes('timerEventDefinition') === true ? key : undefined,
    (signal) => get<Items<ScheduledStartTimer>>(`/grevy/process-definitions/${key}/start-timers`, signal),
    ofDefinition(key),
  ).value;
  return (
    <>
      {timers?.items
        .toSorted((one, other) => one.elementId.localeCompare(other.elementId))
        .map((timer) => {
          // If the process has only one timer, the button pauses the whole process's schedule instead of that timer. The pause
          // then still applies if a later version changes the timer's ID.
          const elementId = timers.items.length === 1 && !timer.paused ? undefined : timer.elementId;
          const scope = { tenantId, processDefinitionId, elementId };
          return (
            <p key={timer.elementId} class="start-timer">
              <span>
                <b>{nameIn(model, timer.elementId)}</b> <NextRuns {...timer} />
              </span>
              {!timer.paused && (
                <WriteButton
                  class="link"
                  needs={NEEDS.startInstance(processDefinitionId)}
                  onClick={() => openDialog(<FireTimer {...timer} />)}
                >
                  Fire now…
                </WriteButton>
              )}
              <WriteButton
                class="link"
                needs={NEEDS.suspendInstance(processDefinitionId)}
                onClick={() =>
                  openDialog(<ChangeSchedule change={timer.paused ? 'resume' : 'pause'} {...scope} />)
                }
              >
                {timer.paused ? 'Resume schedule…' : 'Pause schedule…'}
              </WriteButton>
            </p>
          );
        })}
    </>
  );
}

function NextRuns({ paused, nextRuns, timeZone, repetitions }: ScheduledStartTimer) {
  if (paused) return <>is paused, and starts no instances.</>;
  if (nextRuns.length === 0) return <>has no next run.</>;
  return (
    <>
      runs next at{' '}
      {nextRuns.map((run, index) => (
        <span key={run}>
          {index > 0 && ', '}
          <time dateTime={run} title={fullTime(run)}>
            {formatRun(run)}
          </time>
        </span>
      ))}{' '}
      <span class="soft">
        {timeZone}
        {repetitions > 0 && `, ${counted(repetitions, 'run')} left`}
      </span>
    </>
  );
}
