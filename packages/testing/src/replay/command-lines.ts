/** Generates the test engine call that sends each command of a replay. */
import type { EngineState } from '@grevy/engine';
import { keyToText, type Key, type UserTaskAttributes, type ValueOf } from '@grevy/protocol';
import { jobsAt } from '../jobs/waiting-job.js';
import { activeElements, adHocSubProcessesAt } from '../process/active-elements.js';
import { elementIdOfIncident, incidentsAt } from '../process/incident-at.js';
import { timersAt } from '../process/waiting-timer.js';
import { call, Code, variablesCode } from '../scenario/test-code.js';
import { openUserTasks } from '../user-tasks/test-user-task.js';
import { FailedCommand, type Draft, type DraftOf } from './replayer/replay-engine.js';

export interface LineContext {
  /** The engine's state before the command. */
  readonly state: EngineState;
  /** The actor of the command. See `ActorOption`. */
  readonly as: string | null | undefined;
  /** The expression by which the test reaches a process instance. */
  instanceOf(processInstanceKey: Key): string;
}

/**
 * Returns the source code of the call that sends a command.
 * @throws FailedCommand if the command's target does not exist in the test
 */
export function commandLine(command: Draft, context: LineContext): string {
  const { state, as, instanceOf } = context;
  const { key } = command;
  const ofInstance = (method: string, fields: object = {}): string =>
    call(`engine.client.${method}`, { processInstanceKey: new Code(`${instanceOf(key)}.key`), ...fields });
  switch (command.valueType) {
    case 'PROCESS_INSTANCE_CREATION': {
      const { bpmnProcessId, variables, startInstructions, runtimeInstructions, tags, businessId } =
        command.value;
      const at = startInstructions.map(({ elementId }) => elementId);
      const until = runtimeInstructions.map(({ afterElementId }) => afterElementId);
      return call(
        'engine.start',
        bpmnProcessId,
        variablesCode(variables),
        given({ at, until, tags, businessId, as }),
      );
    }
    case 'JOB':
      return jobLine(command, context);
    case 'USER_TASK':
      return userTaskLine(command, context);
    case 'INCIDENT': {
      const elementId = elementIdOfIncident(state, found(state.incidents.get(key)).value);
      return call('engine.resolveIncidentAt', elementId, numberOf(key, incidentsAt(state, elementId)));
    }
    case 'TIMER': {
      const { targetElementId: id } = found(state.timers.get(key)).value;
      const timer = call('engine.timerAt', id, numberOf(key, timersAt(state, id)));
      if (command.intent === 'FIRE') return `${timer}.fire()`;
      if (command.intent === 'RESCHEDULE')
        return call(`${timer}.reschedule`, new Date(command.value.dueDate).toISOString());
      break;
    }
    case 'VARIABLE_DOCUMENT': {
      const { scopeKey, updateSemantics } = command.value;
      const variables = variablesCode(command.value.variables) ?? {};
      const options = given({ local: updateSemantics === 'LOCAL' });
      // The generated test sets a user task's variables through `engine.userTasks`. A call through the client would block until
      // the task's listeners complete, and the test completes them only in a later line.
      const [, task] =
        [...state.userTasks.native.entries()].find(
          ([, { value }]) => value.elementInstanceKey === scopeKey,
        ) ?? [];
      return task === undefined
        ? call('engine.client.setVariables', {
            elementInstanceKey: keyCode(scopeKey, context),
            variables,
            ...options,
          })
        : call('engine.userTasks.setVariables', taskCode(task.value.userTaskKey, state), variables, options);
    }
    case 'AD_HOC_SUB_PROCESS_INSTRUCTION': {
      const { elementId } = found(state.elementInstances.get(key)).value;
      const { cancelRemainingInstances } = command.value;
      const number = numberOf(key, adHocSubProcessesAt(state, elementId));
      return call(
        'engine.activateElements',
        elementId,
        activationsOf(command.value),
        given({ cancelRemainingInstances, number }),
      );
    }
    case 'PROCESS_INSTANCE_MODIFICATION':
      return ofInstance('modifyProcessInstance', instructionsOf(command.value, context));
    case 'PROCESS_INSTANCE_MIGRATION': {
      const { targetProcessDefinitionKey, mappingInstructions } = command.value;
      const { bpmnProcessId: processId } = found(
        state.processDefinitions.get(targetProcessDefinitionKey),
      ).value;
      const pairs = mappingInstructions.map(
        (each) => [each.sourceElementId, each.targetElementId || null] as const,
      );
      const mapping = pairs.length === 0 ? undefined : Object.fromEntries(pairs);
      const [resubscribe, recreateJobs, replaceForms, updateTasks] = [
        command.value.resubscribedIds,
        command.value.recreatedJobIds,
        command.value.replacedFormIds,
        command.value.updatedTaskIds,
      ].map((ids) => (ids.length === 0 ? undefined : [...ids]));
      return call('engine.migrate', new Code(instanceOf(key)), {
        processId,
        mapping,
        resubscribe,
        recreateJobs,
        replaceForms,
        updateTasks,
      });
    }
    case 'PROCESS_INSTANCE_SUSPENSION':
      return ofInstance(command.intent === 'SUSPEND' ? 'suspendProcessInstance' : 'resumeProcessInstance');
    case 'PROCESS_INSTANCE_BUSINESS_ID':
      return ofInstance('assignProcessInstanceBusinessId', { businessId: command.value.businessId });
    case 'PROCESS_INSTANCE':
      return ofInstance('cancelProcessInstance', given({ skipListeners: command.value.skipsListeners }));
    case 'GLOBAL_LISTENER':
    case 'GLOBAL_LISTENER_BATCH':
      return call('engine.write', { ...command, key: undefined });
    default:
  }
  throw new FailedCommand(`a test cannot send ${command.valueType} ${command.intent}`);
}

function jobLine({ key, intent, value }: DraftOf<'JOB'>, { state, as }: LineContext): string {
  const { elementId } = found(state.jobs.get(key)).value;
  const job = call(
    'engine.jobAt',
    elementId,
    numberOf(
      key,
      jobsAt(state, elementId).map((each) => each.key),
    ),
  );
  const { errorCode, errorMessage, retries, result } = value;
  const variables = variablesCode(value.variables);
  if (intent === 'FAIL') return call(`${job}.fail`, { errorMessage, retries, variables });
  if (intent === 'THROW_ERROR')
    return call(`${job}.throwError`, { errorCode, ...given({ errorMessage, variables }) });
  if (intent === 'UPDATE_RETRIES') return call(`${job}.updateRetries`, retries);
  if (intent !== 'COMPLETE') throw new FailedCommand(`a test cannot send JOB ${intent}`);
  const options = given({
    denied: result.denied,
    deniedReason: result.denied && result.deniedReason,
    corrections:
      result.correctedAttributes.length > 0 && attributesOf(result.corrections, result.correctedAttributes),
    activateElements: activationsOf(result),
    isCompletionConditionFulfilled: result.completionConditionFulfilled,
    isCancelRemainingInstances: result.cancelRemainingInstances,
    as,
  });
  return call(`${job}.complete`, variables, options);
}

function userTaskLine({ key, intent, value }: DraftOf<'USER_TASK'>, { state, as }: LineContext): string {
  const line = (method: string, ...details: readonly unknown[]): string =>
    call(
      `engine.userTasks.${method}`,
      taskCode(key, state),
      ...details,
      given({ action: value.action !== method && value.action, as }),
    );
  if (intent === 'COMPLETE') return line('complete', variablesCode(value.variables));
  if (intent === 'UPDATE') return line('update', attributesOf(value, value.changedAttributes));
  return value.assignee === '' ? line('unassign') : line(intent.toLowerCase(), value.assignee);
}

/** Returns the code that identifies a task. The element's id is enough for the oldest open task at that element. */
function taskCode(key: Key, state: EngineState): string | Code {
  const tasks = openUserTasks(state);
  const task = found(tasks.find((each) => each.key === keyToText(key)));
  const isOldest = tasks.find(({ elementId }) => elementId === task.elementId) === task;
  return isOldest ? task.elementId : new Code(`engine.userTasks.open[${tasks.indexOf(task)}]`);
}

function attributesOf(attributes: UserTaskAttributes, names: readonly string[]): object {
  const named = Object.entries(attributes).filter(([name]) => names.includes(name));
  return Object.fromEntries(named.map(([name, value]) => [name.replace(/List$/, ''), value]));
}

function activationsOf({
  activateElements,
}: Pick<ValueOf<'AD_HOC_SUB_PROCESS_INSTRUCTION'>, 'activateElements'>): readonly object[] {
  return activateElements.map(({ elementId, variables }) => ({
    elementId,
    variables: variablesCode(variables),
  }));
}

type Modification = ValueOf<'PROCESS_INSTANCE_MODIFICATION'>;

function instructionsOf(modification: Modification, context: LineContext): object | undefined {
  const scopeOf = (instruction: Modification['activateInstructions' | 'moveInstructions'][number]) => ({
    ancestorElementInstanceKey: keyCode(instruction.ancestorScopeKey, context),
    variableInstructions: instruction.variableInstructions.map(({ elementId, variables }) =>
      given({ scopeId: elementId, variables }),
    ),
  });
  return given({
    activateInstructions: modification.activateInstructions.map((each) =>
      given({ elementId: each.elementId, ...scopeOf(each) }),
    ),
    moveInstructions: modification.moveInstructions.map((each) =>
      given({
        ...each,
        ...scopeOf(each),
        sourceElementInstanceKey: keyCode(each.sourceElementInstanceKey, context),
        ancestorScopeKey: undefined,
      }),
    ),
    terminateInstructions: modification.terminateInstructions.map((each) =>
      given({ ...each, elementInstanceKey: keyCode(each.elementInstanceKey, context) }),
    ),
  });
}

function keyCode(key: Key, { state, instanceOf }: LineContext): Code | undefined {
  if (key < 0) return undefined;
  const { processInstanceKey, elementId } = found(state.elementInstances.get(key)).value;
  const number = numberOf(key, activeElements(state, processInstanceKey, elementId));
  return new Code(call(`${instanceOf(processInstanceKey)}.keyOf`, elementId, number));
}

/**
 * Returns the 1-based position of `key` in `keys`. Returns undefined for position 1, which is the default and so is left out of
 * the generated call.
 */
function numberOf(key: Key, keys: readonly Key[]): number | undefined {
  const number = found(keys.indexOf(key) + 1 || undefined);
  return number === 1 ? undefined : number;
}

/** Returns the options without those that are empty or false, or undefined if none remain. */
function given(options: object): object | undefined {
  const entries = Object.entries(options).filter(([, value]) =>
    Array.isArray(value) ? value.length > 0 : value !== undefined && value !== '' && value !== false,
  );
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

export function found<T>(target: T | undefined): T {
  if (target === undefined) throw new FailedCommand('nothing waits for it');
  return target;
}
