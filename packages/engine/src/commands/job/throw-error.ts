/** JOB THROW_ERROR: a worker reports a business error; a catch event of the process handles it (spec 13 §3.3). */
import { keyToText, NO_CATCH_EVENT_FOUND, type Key, type ValueOf } from '@grevy/protocol';
import {
  findErrorCatchEvent,
  isCaught,
  uncaughtErrorMessage,
  type UncaughtError,
} from '../../behaviours/events/catch-event-search.js';
import { triggerErrorEvent } from '../../behaviours/events/caught-errors.js';
import { canTriggerElement } from '../../behaviours/events/event-triggers.js';
import { raiseJobIncident } from '../../behaviours/incidents/incidents.js';
import { checkLease } from '../../behaviours/jobs/job-leases.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import type { Processing } from '../../kernel/processing.js';
import { guarded, toUpdateInstance } from '../../permissions/guarded.js';
import type { ElementInstance } from '../../state/element-instance.js';
import { limitedErrorMessage } from './error-message.js';
import { checkState, findJob, REPORTABLE_STATES, type KeyedJob } from './job-precondition.js';
import { applyOrKeep } from './keep-result.js';

const VERB = 'throw an error for';

export const throwError = guarded<'JOB', KeyedJob>({
  find: (processing, { key }) => findJob(processing, key, VERB, 'cancel'),
  needs: toUpdateInstance,
  process: (processing, job, { value }) => applyOrKeep(processing, job, value, 'ERROR_KEPT', applyError),
});

export function applyError(processing: Processing, job: KeyedJob, value: ValueOf<'JOB'>): void {
  if (!checkState(processing, job, VERB, REPORTABLE_STATES)) return;
  if (!checkLease(processing, job, VERB, value)) return;
  const { key } = job;
  const { state } = processing;
  const owner = ownerWithoutErrors(job.value, state.elementInstances.get(job.value.elementInstanceKey));
  if (owner !== undefined) {
    processing.rejectAndRespond(
      'INVALID_STATE',
      `Expected to throw an error for job with key '${keyToText(key)}', but it is the job of ${owner}, ` +
        `which cannot throw BPMN errors. Complete or fail the job instead`,
    );
    return;
  }
  const thrown = {
    ...job.value,
    errorCode: value.errorCode,
    errorMessage: limitedErrorMessage(value.errorMessage),
    variables: value.variables,
  };
  const found = findErrorCatchEvent(state, value.errorCode, thrown.elementInstanceKey);
  if (!isCaught(found)) {
    writeErrorThrown(processing, key, { ...thrown, elementId: NO_CATCH_EVENT_FOUND });
    raiseUncaughtIncident(processing, key, thrown, found);
    return;
  }
  if (!canTriggerElement(processing, found.instance, found.event.id)) {
    // Zeebe prints the whole event scope in this message. Grevy does not, because the scope holds variables that the client
    // must not see.
    const { key: scopeKey, value: scope } = found.instance;
    processing.rejectAndRespond(
      'INVALID_STATE',
      `Expected to find event scope that is accepting events, but was '${scope.elementId}' ` +
        `with key '${keyToText(scopeKey)}', which has been interrupted or is ending`,
    );
    return;
  }
  writeErrorThrown(processing, key, thrown);
  const scope = contextOf(processing, ELEMENTS, found.instance.key, found.instance.value);
  const { elementId } = state.instanceOf(thrown.elementInstanceKey).value;
  const error = { code: thrown.errorCode, message: thrown.errorMessage, elementId };
  triggerErrorEvent(scope, found.event, error, thrown.variables);
}

/** Describes the job's owner if it cannot throw errors. Returns undefined for an activity, which can. */
function ownerWithoutErrors(
  { jobKind }: ValueOf<'JOB'>,
  instance: ElementInstance | undefined,
): string | undefined {
  if (jobKind === 'TASK_LISTENER') return 'a task listener';
  if (jobKind === 'EXECUTION_LISTENER') return 'an execution listener';
  const type = instance?.value.bpmnElementType;
  return type === 'INTERMEDIATE_THROW_EVENT' || type === 'END_EVENT' ? 'a message event' : undefined;
}

function writeErrorThrown(processing: Processing, key: Key, thrown: ValueOf<'JOB'>): void {
  processing.event('JOB', 'ERROR_THROWN', key, thrown);
  processing.respond('JOB', 'ERROR_THROWN', key, thrown);
}

function raiseUncaughtIncident(
  processing: Processing,
  jobKey: Key,
  job: ValueOf<'JOB'>,
  uncaught: UncaughtError,
): void {
  const message = uncaughtErrorMessage(job.errorCode, job.errorMessage, uncaught);
  const withoutElement = { ...job, elementId: NO_CATCH_EVENT_FOUND };
  raiseJobIncident(processing, jobKey, withoutElement, 'UNHANDLED_ERROR_EVENT', message);
}
