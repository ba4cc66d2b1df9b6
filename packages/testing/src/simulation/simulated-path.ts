/** One simulated path through a process. A seed decides the behaviour of workers, message senders and the clock. */
import {
  USER_TASK_JOB_TYPE,
  type AdHocSubProcess,
  type ExecutableProcess,
  type Expression,
  type FlowNode,
  type MessageDefinition,
} from '@grevy/bpmn';
import { EXACT_JSON, type JsonObject } from '@grevy/client';
import { fromJson } from '@grevy/feel';
import { type AnyRecord, getOrCreate, type Key, type ValueOf } from '@grevy/protocol';
import { seededRandom } from '@grevy/runtime';
import type { ActorOption } from '../actor.js';
import { jobsAt } from '../jobs/waiting-job.js';
import { MAX_SIMULATED_STEPS } from '../limits.js';
import { nextDueDate } from '../partition/due-dates.js';
import { adHocSubProcessesAt } from '../process/active-elements.js';
import type { ProcessInstance } from '../process/process-instance.js';
import type { ScenarioEngine } from '../scenario/scenario-engine.js';
import type { AdHocDecision, SimulatedStep } from '../scenario/step.js';
import { userTasksAsJobs } from '../user-tasks/user-tasks-as-jobs.js';
import { variablesThatMeet } from './conditions.js';
import { SentVariables } from './sent-variables.js';
import type { SimulatedModel } from './simulated-model.js';
import { pick, type Random } from './values/domain.js';

/** When a message arrives on a simulated path, relative to its subscription. */
type Arrival = 'in-time' | 'early' | 'twice' | 'never';
const ARRIVALS: readonly Arrival[] = ['in-time', 'in-time', 'in-time', 'early', 'early', 'twice', 'never'];

/** How often a path may advance the clock when nothing else can happen. Repeating timers would otherwise run forever. */
const MAX_IDLE_ADVANCES = 5;
/** How often a client tries to meet the condition of one subscription: a non-interrupting one could be met forever. */
const MAX_CONDITION_CHANGES = 2;
const MINUTE_MS = 60_000;
/** The simulated users. The first of them starts each instance. */
const PEOPLE = ['ann', 'bob', 'cy'];

export interface SentMessage {
  readonly name: string;
  readonly correlationKey: string;
}

export interface EarlyMessage extends SentMessage {
  /** The number of records that the log had when the message was published. */
  readonly recordCount: number;
  /** The elements at which the instance was waiting when the message was published. */
  readonly during: readonly ValueOf<'PROCESS_INSTANCE'>[];
}

/** Why a path has ended. */
export type PathEnd =
  /** No instance is left. */
  | 'over'
  /** Nothing more happens on the simulated path, although an instance is still running. */
  | 'at-rest'
  | 'incident'
  /** The path has exceeded the step limit, or the engine has thrown an error. */
  | 'endless';

export class SimulatedPath {
  readonly steps: SimulatedStep[] = [];
  /** The messages that arrived while no subscription was open for them. */
  readonly early: EarlyMessage[] = [];
  /** Conditional events for whose conditions no values were found. */
  readonly unmetConditions: { readonly processId: string; readonly elementId: string }[] = [];
  readonly sent: SentVariables;
  readonly end: PathEnd;
  /** The error that the engine threw in the last step, if any. */
  failure: Error | undefined;
  readonly #random: Random;
  readonly #arrivals = new Map<string, Arrival>();
  readonly #conditionChanges = new Map<Key, number>();
  readonly #failedJobs = new Set<Key>();

  constructor(
    private readonly engine: ScenarioEngine,
    private readonly model: SimulatedModel,
    readonly process: ExecutableProcess,
    seed: number,
    private readonly messageTtlMs: number,
  ) {
    this.#random = seededRandom(seed);
    this.sent = new SentVariables(model.values, model.contract, this.#random);
    this.end = this.#walk();
  }

  get records(): readonly AnyRecord[] {
    return this.engine.partition.records;
  }

  /** The instance with which the path began. */
  get instance(): ProcessInstance | undefined {
    return this.engine.instance(this.process.id);
  }

  get state(): ScenarioEngine['partition']['state'] {
    return this.engine.partition.state;
  }

  #walk(): PathEnd {
    this.#start();
    let idleAdvances = 0;
    while (this.steps.length < MAX_SIMULATED_STEPS) {
      if (this.failure !== undefined) return 'endless';
      if (this.state.incidents.size > 0) return 'incident';
      if (this.state.elementInstances.size === 0) return 'over';
      this.#sendEarly();
      const events = this.#possibleEvents();
      const due = this.#nextDueMs();
      const passes = due !== undefined && (events.length === 0 || this.#random() < 0.25);
      if (passes) {
        idleAdvances = events.length === 0 ? idleAdvances + 1 : 0;
        if (idleAdvances > MAX_IDLE_ADVANCES) return 'at-rest';
        this.#play({ kind: 'advance', durationMs: Math.max(due - this.engine.nowMs, 0) });
        continue;
      }
      const event = pick(events, this.#random);
      if (event === undefined) return 'at-rest';
      idleAdvances = 0;
      event();
    }
    return 'endless';
  }

  #play(step: SimulatedStep): void {
    this.steps.push(step);
    try {
      this.engine.play(step);
    } catch (error) {
      this.failure = error instanceof Error ? error : new Error(String(error));
    }
  }

  #start(): void {
    const start = pick(this.process.startEvents, this.#random);
    const event = start?.event;
    const section =
      event?.type === 'MESSAGE' ? 'messages' : event?.type === 'SIGNAL' ? 'signals' : 'processes';
    const name = section === 'processes' ? this.process.id : this.#subscribedName(start?.id);
    const variables = this.sent.ofStart(section, name, start?.id);
    if (event?.type === 'MESSAGE') {
      this.#play({ kind: 'publish', name, correlationKey: '', variables, timeToLiveMs: 0 });
    } else if (event?.type === 'SIGNAL') {
      this.#play({ kind: 'broadcast', signalName: name, variables });
    } else if (start !== undefined && event?.type === 'CONDITIONAL') {
      const guess = () => this.model.values.startVariables(start.id, this.#random);
      const met = variablesThatMeet(event, guess, {
        state: this.state,
        scopeKey: undefined,
        nowMs: this.engine.nowMs,
      });
      if (met === undefined) this.unmetConditions.push({ processId: this.process.id, elementId: start.id });
      else this.#play({ kind: 'evaluateConditional', variables: textOf(met) });
    } else if (start !== undefined && event?.type === 'TIMER') {
      this.#advanceToStartTimer(start.id);
    } else
      this.#play({
        kind: 'start',
        processId: this.process.id,
        variables,
        ...this.#actor(PEOPLE.slice(0, 1)),
      });
  }

  /**
   * Advances the clock to a start timer. Earlier start timers are paused, because they could start thousands of instances
   * meanwhile.
   */
  #advanceToStartTimer(startEventId: string): void {
    const { nowMs } = this.engine;
    const timers = [...this.state.timers.table.entries()]
      .filter(([, { value }]) => value.elementInstanceKey < 0)
      .map(([, { value }]) => ({
        bpmnProcessId: this.state.processModel(value.processDefinitionKey).id,
        elementId: value.targetElementId,
        dueDate: value.dueDate,
      }));
    const own = timers.find(
      (each) => each.bpmnProcessId === this.process.id && each.elementId === startEventId,
    );
    // The start event has no timer if its date is in the past, because that timer fired at the deployment. The next due date of
    // any timer is used then.
    const dueMs = own?.dueDate ?? nextDueDate(this.state, nowMs);
    if (dueMs === undefined) return;
    const pausedSchedules = timers.flatMap(({ dueDate, ...schedule }) => (dueDate < dueMs ? schedule : []));
    const pauses = pausedSchedules.length > 0 && { pausedSchedules };
    this.#play({ kind: 'advance', durationMs: Math.max(dueMs - nowMs, 0), ...pauses });
  }

  /**
   * Returns the name of the message or signal that a start event waits for. It is read from the subscription, because the model
   * may only have an expression for it.
   */
  #subscribedName(startEventId: string | undefined): string {
    const { messageStartEventSubscriptions, signalSubscriptions } = this.state;
    for (const [, { value }] of messageStartEventSubscriptions.table.entries()) {
      if (value.bpmnProcessId === this.process.id && value.startEventId === startEventId)
        return value.messageName;
    }
    for (const [, { value }] of signalSubscriptions.table.entries()) {
      if (value.bpmnProcessId === this.process.id && value.catchEventId === startEventId)
        return value.signalName;
    }
    return '';
  }

  /** Returns the actions that job workers and senders of messages or signals could take now. */
  #possibleEvents(): readonly (() => void)[] {
    const { jobs, processMessageSubscriptions, signalSubscriptions } = this.state;
    const works = [...jobs.entries()]
      .filter(([, { state, backingOff }]) => state === 'ACTIVATABLE' && !backingOff)
      .map(([key, { value }]) => ({ key: key as Key, value }))
      .concat(userTasksAsJobs(this.state))
      .sort((a, b) => a.key - b.key)
      .map(
        ({ key, value }) =>
          () =>
            this.#work(key, value),
      );
    const messages = [...processMessageSubscriptions.table.entries()]
      .sort(([a], [b]) => a - b)
      .map(([, { value }]) => value)
      .filter(({ messageName: name }) => ['in-time', 'twice'].includes(this.#arrivalOf(name)))
      .map(({ messageName: name, correlationKey }) => () => {
        // A duplicate message is published right after the first, when a subscription may or may not still be open.
        const times = this.#arrivalOf(name) === 'twice' ? 2 : 1;
        for (let time = 0; time < times; time++) this.#publish({ name, correlationKey });
      });
    const signals = [...signalSubscriptions.table.entries()]
      .filter(([, { value }]) => value.catchEventInstanceKey > 0)
      .map(([, { value }]) => () => {
        const variables = this.sent.ofEvent('signals', value.signalName, value.catchEventId);
        this.#play({ kind: 'broadcast', signalName: value.signalName, variables });
      });
    return [...works, ...messages, ...signals, ...this.#possibleActivations(), ...this.#possibleChanges()];
  }

  /** Returns the actions in which a client sets variables to make a condition true. */
  #possibleChanges(): readonly (() => void)[] {
    const { state } = this;
    return [...state.conditionalSubscriptions.table.entries()].flatMap(([, { key, value }]) => {
      const { scopeKey, bpmnProcessId: processId, catchEventId, variableNames } = value;
      const changes = this.#conditionChanges.get(key) ?? 0;
      const element = this.model.element(processId, catchEventId);
      const event = element !== undefined && 'event' in element ? element.event : undefined;
      if (scopeKey < 0 || changes >= MAX_CONDITION_CHANGES || event?.type !== 'CONDITIONAL') return [];
      return () => {
        this.#conditionChanges.set(key, changes + 1);
        const guess = () => this.model.values.valuesOf(variableNames, this.#random);
        const met = variablesThatMeet(event, guess, { state, scopeKey, nowMs: this.engine.nowMs });
        const { elementId } = state.instanceOf(scopeKey).value;
        if (met === undefined) this.unmetConditions.push({ processId, elementId: catchEventId });
        else this.#play({ kind: 'setVariables', elementId, isLocal: false, variables: textOf(met) });
      };
    });
  }

  /** Returns the actions in which a client activates an element of an ad-hoc sub-process that would otherwise wait forever. */
  #possibleActivations(): readonly (() => void)[] {
    return [...this.state.elementInstances.entries()].flatMap(
      ([, { key, value, state, childCount, jobKey }]) => {
        const element = this.state.modelElement(value);
        const isIdle = state === 'ELEMENT_ACTIVATED' && childCount === 0 && jobKey < 0;
        if (element.elementType !== 'AD_HOC_SUB_PROCESS' || !isIdle || element.activatableElements.size === 0)
          return [];
        const place = {
          elementId: element.id,
          number: adHocSubProcessesAt(this.state, element.id).indexOf(key) + 1,
        };
        return () => {
          const activateElements = this.#anyActivation(element);
          this.#play({
            kind: 'activateElements',
            ...place,
            activateElements,
            isCancelRemainingInstances: false,
          });
        };
      },
    );
  }

  #anyActivation({ activatableElements }: AdHocSubProcess): AdHocDecision['activateElements'] {
    const elementId = pick([...activatableElements.keys()], this.#random);
    return elementId === undefined ? [] : [{ elementId, variables: '{}' }];
  }

  #decision(element: AdHocSubProcess): AdHocDecision {
    const activateElements = this.#random() < 0.3 ? [] : this.#anyActivation(element);
    return {
      activateElements,
      isCompletionConditionFulfilled: activateElements.length === 0,
      isCancelRemainingInstances: false,
    };
  }

  #work(key: Key, job: ValueOf<'JOB'>): void {
    const { elementId, bpmnProcessId, retries } = job;
    const atElement = jobsAt(this.state, elementId).map((other) => other.key);
    const place = { elementId, number: atElement.indexOf(key) + 1 };
    const element = this.model.element(bpmnProcessId, elementId);
    // Neither a listener nor the person who has a native user task can throw an error.
    const canThrow = !job.jobKind.endsWith('_LISTENER') && this.state.jobs.has(key);
    const declared = this.model.contract?.jobs.get(job.type);
    const codes =
      element === undefined || element.elementType === 'SEQUENCE_FLOW' || !canThrow
        ? []
        : [...(declared?.throws.keys() ?? this.model.errors.of(element))];
    if (codes.length > 0 && this.#random() < 0.3) {
      const errorCode = pick(codes, this.#random) ?? '';
      this.#play({
        kind: 'throwError',
        errorCode,
        errorMessage: '',
        variables: this.sent.ofError(job, errorCode),
        ...place,
      });
    } else if (retries > 1 && !this.#failedJobs.has(key) && this.#random() < 0.05) {
      this.#failedJobs.add(key);
      const failure = { errorMessage: 'not now', retries: retries - 1, retryBackOffMs: MINUTE_MS };
      this.#play({ kind: 'fail', ...failure, variables: '{}', ...place });
    } else if (job.jobKind === 'AD_HOC_SUB_PROCESS') {
      const subProcess = this.state.modelElement(this.state.instanceOf(job.elementInstanceKey).value);
      const result =
        subProcess.elementType === 'AD_HOC_SUB_PROCESS' ? { result: this.#decision(subProcess) } : {};
      this.#play({ kind: 'complete', variables: this.sent.ofJob(job), ...place, ...result });
    } else {
      // Decide whether the job returns no variables. A task listener must not return any. A start listener gets none unless a
      // contract declares them, because they would become local variables and shadow later results. That rule does not apply to
      // the start listeners of gateways.
      const isSilent =
        job.jobKind === 'TASK_LISTENER' ||
        (declared === undefined &&
          job.jobListenerEventType === 'START' &&
          element?.elementType.endsWith('_GATEWAY') !== true);
      const variables = isSilent ? '{}' : this.sent.ofJob(job);
      const actor = job.type === USER_TASK_JOB_TYPE ? this.#actor(PEOPLE) : {};
      this.#play({ kind: 'complete', variables, ...place, ...actor });
    }
  }

  #actor(people: readonly string[]): ActorOption {
    return this.model.readsActors ? { as: pick(people, this.#random) } : {};
  }

  #arrivalOf(messageName: string): Arrival {
    // On a long path every message arrives in time, so that a loop which waits for a message eventually ends.
    if (this.steps.length > MAX_SIMULATED_STEPS / 2) return 'in-time';
    return getOrCreate(this.#arrivals, messageName, () => pick(ARRIVALS, this.#random) ?? 'in-time');
  }

  #publish(message: SentMessage, timeToLiveMs = 0): void {
    const variables = this.sent.ofEvent('messages', message.name);
    this.#play({ kind: 'publish', ...message, variables, timeToLiveMs });
  }

  /** Publishes messages before their subscriptions are open, as a sender may do that already knows the correlation key. */
  #sendEarly(): void {
    const [instance] = [...this.state.elementInstances.entries()].sort(([a], [b]) => a - b);
    if (instance === undefined || this.steps.length > MAX_SIMULATED_STEPS / 2) return;
    for (const element of this.process.elements) {
      if (element.elementType !== 'INTERMEDIATE_CATCH_EVENT' && element.elementType !== 'RECEIVE_TASK')
        continue;
      const name = staticText(messageOf(element)?.name);
      if (name === undefined || this.#arrivalOf(name) !== 'early') continue;
      const correlationKey = this.#correlationKey(element, instance[0] as Key);
      const isOpen = [...this.state.processMessageSubscriptions.table.entries()].some(
        ([, { value }]) => value.messageName === name,
      );
      if (isOpen) {
        // The simulation planned to send this message before its subscription opens, but the subscription is already open. Keep
        // the plan only if a timer can interrupt the wait and the process can return to this element. Otherwise send the message
        // normally.
        const mayWaitAgain =
          this.model.repeatedElements(this.process).has(element.id) && this.#nextDueMs() !== undefined;
        if (!mayWaitAgain) this.#arrivals.set(name, 'in-time');
      } else if (correlationKey !== undefined && this.#random() < 0.5) {
        this.#arrivals.set(name, 'never');
        this.early.push({
          name,
          correlationKey,
          recordCount: this.records.length,
          during: this.#innermostElements(),
        });
        this.#publish({ name, correlationKey }, this.messageTtlMs);
      }
    }
  }

  #innermostElements(): readonly ValueOf<'PROCESS_INSTANCE'>[] {
    const active = [...this.state.elementInstances.entries()].map(([, instance]) => instance);
    const outer = new Set(
      active.flatMap(({ value }) => [value.flowScopeKey, value.parentElementInstanceKey]),
    );
    return active.filter(({ key }) => !outer.has(key)).map(({ value }) => value);
  }

  #correlationKey(element: FlowNode, instanceKey: Key): string | undefined {
    const expression = messageOf(element)?.correlationKey;
    if (expression?.kind !== 'feel') return expression?.text;
    const lookup = (name: string) => {
      const variable = this.state.localVariable(instanceKey, name);
      return variable && fromJson(variable.value);
    };
    const context = { nowMs: this.engine.nowMs, zone: 'UTC', random: () => 0 };
    const evaluation = expression.compiled.evaluate(lookup, context);
    if (!evaluation.ok || evaluation.value === null) return undefined;
    return String(evaluation.value);
  }

  /** Returns the next due date that affects the instance. Start timers are ignored. */
  #nextDueMs(): number | undefined {
    const { timers, jobBackoffs } = this.state;
    const dates = [...timers.table.entries()]
      .filter(([, { value }]) => value.elementInstanceKey > 0)
      .map(([, { value }]) => value.dueDate);
    const retry = jobBackoffs.earliest;
    return [...dates, ...(retry === undefined ? [] : [retry + 1])].reduce<number | undefined>(
      (first, date) => (first === undefined ? date : Math.min(first, date)),
      undefined,
    );
  }
}

function messageOf(element: FlowNode): MessageDefinition | undefined {
  if ('message' in element) return element.message;
  if (!('event' in element) || element.event.type !== 'MESSAGE') return undefined;
  return 'message' in element.event ? element.event.message : undefined;
}

/** Returns the text of a static expression, such as a message name, or undefined if the value is computed at run time. */
function staticText(expression: Expression | undefined): string | undefined {
  return expression?.kind === 'static' ? expression.text : undefined;
}

function textOf(variables: JsonObject): string {
  return EXACT_JSON.stringify(variables);
}
