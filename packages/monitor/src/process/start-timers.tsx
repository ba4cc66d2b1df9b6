/** When a process starts by itself next. */
import type { Items, ProcessDefinition, StartTimer } from '@grevy/api';
import { modelOf, nameIn } from '../diagram/model.js';
import { FireTimer } from '../dialogs/timer-dialogs.js';
import { counted } from '../format/numbers.js';
import { timeZoneText } from '../format/times.js';
import { openDialog } from '../parts/stage.js';
import { Time } from '../parts/time.js';
import { WriteButton } from '../parts/write-button.js';
import { get } from '../server/request.js';
import { never, ofDefinition, useQuery } from '../server/use-query.js';
import { NEEDS } from '../sign-in/needs.js';

export function StartTimers({
  definition: { processDefinitionKey: key, processDefinitionId },
}: {
  definition: ProcessDefinition;
}) {
  const model = useQuery(key, () => modelOf(key), never).value;
  const timers = useQuery(
    model?.xml.includes('timerEventDefinition') === true ? key : undefined,
    (signal) => get<Items<StartTimer>>(`/grevy/process-definitions/${key}/start-timers`, signal),
    ofDefinition(key),
  ).value;
  return (
    <>
      {timers?.items.map((timer) => (
        <p key={timer.timerKey} class="start-timer">
          <span>
            <b>{nameIn(model, timer.elementId)}</b> starts the next instance at <Time date={timer.dueDate} />{' '}
            <span class="soft">
              {timeZoneText(new Date(timer.dueDate))}
              {timer.repetitions > 0 && `, ${counted(timer.repetitions, 'run')} left`}
            </span>
          </span>
          <WriteButton
            class="link"
            needs={NEEDS.startInstance(processDefinitionId)}
            onClick={() => openDialog(<FireTimer {...timer} />)}
          >
            Fire now…
          </WriteButton>
        </p>
      ))}
    </>
  );
}
