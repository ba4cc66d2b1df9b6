/** Lists how a restored element differs from the canceled one (spec 30 §7.6). */
import type { CatchEvent, ExecutableProcess, FlowNode } from '@grevy/bpmn';
import type { RestoredElement } from '@grevy/protocol';
import { isOpen, listenersOf, ownJobOf } from './element-phase.js';
import type { Step } from './step.js';

export function listDifferences(step: Step, restored: RestoredElement, wasSubscribed: boolean): void {
  const { canceled, element, findings } = step;
  const { id } = element;
  // Ignore the jobs of cancel listeners, which the termination itself created.
  const jobs = canceled.jobs.filter(({ eventType }) => eventType !== 'CANCEL' && eventType !== 'CANCELING');
  if (jobs.some(({ activated }) => activated > 0)) {
    findings.differs(
      'JOB_ACTIVATED',
      id,
      `A worker had the job of '${id}', and may already have done its work. The new job has another key and all its retries.`,
    );
  }
  if (canceled.incident !== null)
    findings.differs('INCIDENT', id, `'${id}' had an incident, and is tried again.`);
  if (isOpen(ownJobOf(jobs)) && hasComputedJobType(element))
    findings.differs('EVALUATED_AGAIN', id, `The job type of '${id}' is evaluated again.`);
  if (canceled.userTask?.isCompleted === false) listUserTask(step);
  if (!wasSubscribed || !('catchEvents' in element)) return;
  for (const event of element.catchEvents)
    if (!restored.endedEventIds.includes(event.id)) listEvent(step, event, restored);
}

function hasComputedJobType(element: ExecutableProcess | FlowNode): boolean {
  const owner = 'event' in element ? element.event : element;
  return 'job' in owner && owner.job?.type.kind === 'feel';
}

function listUserTask({ canceled, element, findings }: Step): void {
  const { id } = element;
  findings.differs(
    'USER_TASK',
    id,
    `The task '${id}' is created again, with its assignment, dates and priority. Its listeners run again, and a draft in a browser is not carried over.`,
  );
  if (
    (['ASSIGNING', 'UPDATING', 'COMPLETING'] as const).some((type) =>
      isOpen(listenersOf(canceled.jobs, type)),
    )
  )
    findings.differs(
      'USER_TASK',
      id,
      `A change or completion of '${id}' was waiting for a listener, and is lost.`,
    );
}

function listEvent({ findings }: Step, event: CatchEvent, { timers }: RestoredElement): void {
  const { id } = event;
  const definition = event.elementType === 'RECEIVE_TASK' ? undefined : event.event;
  if (definition?.type === 'TIMER') {
    const isKept = timers.some(({ elementId }) => elementId === id);
    const change = {
      duration: 'begins again',
      cycle: 'begins its interval again, with the repetitions that were left',
      date: `${isKept ? 'keeps its date' : 'is evaluated again'}, and fires at once if it is due`,
    };
    findings.differs('TIMER', id, `The timer '${id}' ${change[definition.timer.kind]}.`);
  } else if (definition?.type === 'SIGNAL') {
    findings.differs('EVENTS_MISSED', id, `'${id}' has missed the signals since the cancellation.`);
    if (definition.name.kind === 'feel')
      findings.differs('EVALUATED_AGAIN', id, `The signal name of '${id}' is evaluated again.`);
  }
}
