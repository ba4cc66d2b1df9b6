/**
 * The replay engine that generates the source code of a test (ADR 219). It performs each recorded input as a test would, and
 * notes the corresponding line of code. Unlike `ShadowEngine`, it really deploys models, publishes messages and fires timers, and
 * it runs until idle after each line.
 */
import type { EngineState } from '@grevy/engine';
import {
  DEFAULT_TENANT_ID,
  EventRouter,
  isInstanceStart,
  keyToText,
  NO_KEY,
  type AnyRecord,
  type JsonDocument,
  type Key,
  type Sender,
} from '@grevy/protocol';
import { readsActors, senderOf } from '../actor.js';
import { MAX_RECORDS_WITHOUT_REST, MAX_TIMER_SHIFT_MS } from '../limits.js';
import type { LogCommand } from '../partition/log-command.js';
import { ProcessInstance } from '../process/process-instance.js';
import { timersAt } from '../process/waiting-timer.js';
import { ScenarioEngine, type ScenarioResource } from '../scenario/scenario-engine.js';
import {
  clusterVariableLine,
  deployLine,
  stepLine,
  USUAL_TTL_MS,
  variableName,
} from '../scenario/scenario-test.js';
import type { SimulatedStep } from '../scenario/step.js';
import { call } from '../scenario/test-code.js';
import { commandLine, found } from './command-lines.js';
import { triggerOf } from './recorded-instance.js';
import { RecordedResources, type Deployment } from './recorded-resources.js';
import { kindOf } from './replayer/recorded-batches.js';
import type { Recording } from './replayer/recording.js';
import { draft, type Draft, type DraftOf, type ReplayEngine, type Start } from './replayer/replay-engine.js';

export interface TestSource {
  readonly recording: Recording;
  /** All records of the instance's partition. */
  readonly records: readonly AnyRecord[];
  /** The files that replace the recorded files, if any. */
  readonly givenFiles: readonly ScenarioResource[] | undefined;
  pathOf(name: string): string;
}

const SECOND_MS = 1_000;

export class TestWriter implements ReplayEngine {
  readonly lines: string[] = [];
  /** Where the clock of the test begins, in epoch milliseconds. */
  readonly startMs: number;
  readonly state: EngineState;
  onEvent: (event: AnyRecord) => void = () => undefined;
  readonly #source: TestSource;
  readonly #engine: ScenarioEngine;
  readonly #files: RecordedResources;
  readonly #trigger: AnyRecord | undefined;
  readonly #name: string;
  readonly #router: EventRouter;
  /**
   * The keys of the replayed instance and its called instances. Start events may start other instances, which are not included.
   */
  readonly #instanceKeys = new Set<Key>();
  /**
   * Counts the messages and signals that the test's instance has received earlier than the recorded instance did. When the replay
   * reaches one of them in the recording, the test need not send it again.
   */
  readonly #received = new Map<string, number>();
  readonly #listenerIds = new Set<string>();
  #rootKey = NO_KEY;
  #routedCount = 0;
  #recordedMs = 0;
  #namesActors = false;

  constructor(source: TestSource, zone: string, seed: number) {
    const { records, recording, givenFiles } = (this.#source = source);
    const {
      start,
      definitions: { runsUserTasksAsJobs },
    } = recording;
    this.#trigger = triggerOf(records, start);
    const { timestamp: startMs } = this.#trigger?.valueType === 'TIMER' ? this.#trigger : start;
    this.startMs = startMs;
    this.#engine = new ScenarioEngine({
      startMs,
      zone,
      seed,
      runsUserTasksAsJobs,
      maxRecordsWithoutRest: MAX_RECORDS_WITHOUT_REST,
    });
    this.state = this.#engine.partition.state;
    this.#files = new RecordedResources(givenFiles === undefined ? records : [], recording);
    this.#name = variableName(start.value.bpmnProcessId);
    this.#router = new EventRouter({ keep: (event) => event, includes: () => true }, (rootKey, event) => {
      if (rootKey !== this.#rootKey) return;
      if (isInstanceStart(event)) this.#instanceKeys.add(event.key);
      if (event.intent === 'CORRELATED' || event.intent === 'BROADCASTED') this.#countReceived(event, 1);
      this.onEvent(event);
    });
  }

  get instance(): ProcessInstance {
    return new ProcessInstance(
      this.#engine.partition,
      this.#rootKey,
      this.#source.recording.start.value.bpmnProcessId,
    );
  }

  get records(): readonly AnyRecord[] {
    return this.#engine.partition.records;
  }

  get resources(): readonly ScenarioResource[] {
    return this.#source.givenFiles ?? [...this.#files.deployed.values()];
  }

  beginBatch(index: number): void {
    const batch = found(this.#source.recording.batches[index]);
    this.#recordedMs = batch.events[0].timestamp;
    if (index > 0 && batch.inputs.size > 0)
      this.#deploy(this.#files.before(this.#eventsUntilNextInput(index)));
  }

  start(start: Start): void {
    const { givenFiles, recording } = this.#source;
    const { bpmnProcessId } = recording.start.value;
    this.#deploy(givenFiles === undefined ? this.#files.atStart() : [givenFiles]);
    this.#deploy(this.#files.before(this.#eventsUntilNextInput(0)));
    this.#deploy(this.#files.before([recording.start]));
    this.lines.push('');
    if ('creation' in start) {
      const value = {
        ...start.creation,
        bpmnProcessId,
        version: -1,
        processDefinitionKey: NO_KEY,
        tenantId: DEFAULT_TENANT_ID,
      };
      this.#submit(
        draft('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, value),
        start.sender,
        `const ${this.#name} = `,
      );
      const created = this.records.findLast((record) => record.valueType === 'PROCESS_INSTANCE_CREATION');
      this.#rootKey = found(created).value.processInstanceKey;
    } else {
      this.#triggerStartEvent(start.startEventId, start.variables);
      const started = this.records
        .filter(isInstanceStart)
        .filter(({ value }) => value.bpmnProcessId === bpmnProcessId);
      const triggered = this.records
        .filter((record) => record.valueType === 'PROCESS_EVENT')
        .find(
          ({ value }) =>
            value.targetElementId === start.startEventId &&
            started.some(({ key }) => key === value.processInstanceKey),
        );
      this.#rootKey = found(triggered).value.processInstanceKey;
      const skipped = ', '.repeat(started.findIndex(({ key }) => key === this.#rootKey));
      this.lines.push(`const [${skipped}${this.#name}] = ${call('engine.instances', bpmnProcessId)};`);
    }
    this.#route();
  }

  send(command: Draft, sender: Sender | undefined): void {
    if (command.valueType === 'TIMER' && command.intent === 'TRIGGER') this.#awaitTimer(command.key);
    else if (!this.#isNeedless(command)) {
      this.#followRecordedClock();
      if (kindOf(command) === 'JOB COMPLETE') this.#resolveIncidentOf(command.key);
      if (command.valueType === 'PROCESS_MESSAGE_SUBSCRIPTION') this.#publish(command.value);
      else if (command.valueType === 'SIGNAL') this.#play({ kind: 'broadcast', ...command.value });
      else
        this.#submit(
          command.valueType === 'PROCESS_INSTANCE_MIGRATION' ? this.#toLatestVersion(command) : command,
          sender,
        );
    }
    this.#route();
    this.#countReceived(command, -1);
  }

  apply(event: Draft): void {
    const { start, definitions } = this.#source.recording;
    if (event.valueType === 'CLUSTER_VARIABLE') {
      const { name, tenantId } = event.value;
      if (!definitions.clusterVariableNames.includes(name) || !['', start.value.tenantId].includes(tenantId))
        return;
      const value: unknown = event.intent === 'DELETED' ? undefined : JSON.parse(event.value.value);
      const variable = { name, value, tenantId: tenantId === '' ? undefined : DEFAULT_TENANT_ID };
      this.lines.push(clusterVariableLine(variable));
      this.#engine.setClusterVariable(variable);
    } else if (event.valueType === 'GLOBAL_LISTENER_BATCH') {
      this.#submit({ ...event, intent: 'CONFIGURE', key: NO_KEY });
    } else if (event.valueType === 'GLOBAL_LISTENER') {
      if (this.#listenerIds.delete(event.value.id)) this.#submit({ ...event, intent: 'DELETE', key: NO_KEY });
      if (event.intent === 'DELETED') return;
      this.#listenerIds.add(event.value.id);
      this.#submit({ ...event, intent: 'CREATE', key: NO_KEY });
    }
  }

  readonly step = (): boolean => false;
  readonly isWaiting = (): boolean => false;

  #eventsUntilNextInput(index: number): readonly AnyRecord[] {
    const { batches } = this.#source.recording;
    let end = index + 1;
    while (batches[end]?.inputs.size === 0) end++;
    return batches.slice(index, end).flatMap(({ events }) => events);
  }

  #deploy(deployments: readonly Deployment[]): void {
    for (const files of deployments) {
      this.#namesActors ||= readsActors(files);
      const paths = files.map(({ name }) => this.#source.pathOf(name));
      const names = files.map(({ linkedAs }) => linkedAs);
      this.lines.push(deployLine(paths, names));
      this.#engine.deploy(files.map(({ name, linkedAs = name, content }) => ({ name: linkedAs, content })));
    }
  }

  /**
   * Starts the instance by triggering one of its start events.
   * @param written the variables that the start event wrote, which are used if the records lack the trigger
   */
  #triggerStartEvent(startEventId: string, written: JsonDocument): void {
    const { bpmnProcessId, businessId } = this.#source.recording.start.value;
    const { processDefinitionKey } = found(this.state.latestProcess(bpmnProcessId, DEFAULT_TENANT_ID)).value;
    const trigger = this.#trigger;
    const message = trigger?.valueType === 'MESSAGE_START_EVENT_SUBSCRIPTION' ? trigger.value : undefined;
    const correlationKey = message?.correlationKey ?? '';
    const isBroadcast = trigger?.valueType === 'SIGNAL' || trigger?.valueType === 'CONDITIONAL_EVALUATION';
    const variables = isBroadcast ? trigger.value.variables : (message?.variables ?? written);
    for (const { valueType, value } of this.records.toReversed()) {
      if (!('processDefinitionKey' in value) || value.processDefinitionKey !== processDefinitionKey) continue;
      if (valueType === 'MESSAGE_START_EVENT_SUBSCRIPTION' && value.startEventId === startEventId)
        return this.#publish(
          { messageName: value.messageName, correlationKey, variables },
          message?.businessId || businessId,
        );
      if (valueType === 'SIGNAL_SUBSCRIPTION' && value.catchEventId === startEventId)
        return this.#play({ kind: 'broadcast', signalName: value.signalName, variables });
      if (valueType === 'TIMER' && value.targetElementId === startEventId)
        return value.dueDate > this.#recordedMs + MAX_TIMER_SHIFT_MS
          ? this.#fire(found(timersAt(this.state, startEventId)[0]))
          : this.#advanceTo(value.dueDate);
    }
    this.#play({ kind: 'evaluateConditional', variables });
  }

  /**
   * Whether the generated test can omit this command, because the engine has already produced its effect. An example is a signal
   * that the instance itself has thrown.
   */
  #isNeedless(command: Draft): boolean {
    const { jobs, timers, elementInstances } = this.state;
    const { key, intent } = command;
    if (intent === 'CANCEL')
      return !jobs.has(key) && timers.get(key) === undefined && !elementInstances.has(key);
    // A job that has thrown an uncaught BPMN error still has its retries, so the test need not update them.
    if (kindOf(command) === 'JOB UPDATE_RETRIES') return jobs.get(key)?.state === 'ERROR_THROWN';
    return this.#countReceived(command, 0) > 0;
  }

  /** An operator can complete a job that has an incident, but `engine.jobAt` acts as a worker, so the test resolves it first. */
  #resolveIncidentOf(jobKey: Key): void {
    const incidentKey = this.state.incidentOfJob(jobKey);
    if (incidentKey === undefined) return;
    if (found(this.state.jobs.get(jobKey)).value.retries <= 0)
      this.#submit(draft('JOB', 'UPDATE_RETRIES', jobKey, { retries: 1 }));
    this.#submit(draft('INCIDENT', 'RESOLVE', incidentKey, {}));
  }

  #countReceived({ valueType, value }: Draft, change: number): number {
    if (valueType !== 'SIGNAL' && valueType !== 'PROCESS_MESSAGE_SUBSCRIPTION') return 0;
    const id =
      valueType === 'SIGNAL'
        ? `signal ${value.signalName}`
        : `${value.elementInstanceKey} ${value.messageName}`;
    const count = Math.max(0, (this.#received.get(id) ?? 0) + change);
    this.#received.set(id, count);
    return count;
  }

  #publish(
    message: { readonly messageName: string; readonly correlationKey: string; readonly variables: string },
    businessId = '',
  ): void {
    const { messageName: name, correlationKey, variables } = message;
    // If the test involves called processes, the message's time to live is 0. Otherwise the message would be buffered, and would
    // also reach called instances that subscribe later.
    const timeToLiveMs = this.#source.recording.definitions.processCount > 1 ? 0 : USUAL_TTL_MS;
    this.#play({
      kind: 'publish',
      name,
      correlationKey,
      variables,
      timeToLiveMs,
      ...(businessId !== '' && { businessId }),
    });
  }

  /**
   * Adapts a recorded migration for the test engine's `migrate`. That method automatically maps elements that have the same id in
   * both versions. If the recorded migration left such an element unmapped, this excludes it explicitly.
   */
  #toLatestVersion(command: DraftOf<'PROCESS_INSTANCE_MIGRATION'>): Draft {
    const { key, value } = command;
    const { id, elementsById } = found(
      this.#source.recording.definitions.modelOf(value.targetProcessDefinitionKey),
    );
    const source = this.state.processModel(
      found(this.state.elementInstances.get(key)).value.processDefinitionKey,
    );
    const mapped = new Set(value.mappingInstructions.map(({ sourceElementId }) => sourceElementId));
    const excluded = [...source.elementsById.keys()]
      .filter(
        (elementId) =>
          !value.mapsEqualIds &&
          elementId !== source.id &&
          elementsById.has(elementId) &&
          !mapped.has(elementId),
      )
      .map((sourceElementId) => ({ sourceElementId, targetElementId: '' }));
    return draft(command.valueType, 'MIGRATE', key, {
      processInstanceKey: key,
      targetProcessDefinitionKey: found(this.state.latestProcess(id, DEFAULT_TENANT_ID)).value
        .processDefinitionKey,
      mappingInstructions: [...value.mappingInstructions, ...excluded],
      mapsEqualIds: true,
      resubscribedIds: value.resubscribedIds,
      recreatedJobIds: value.recreatedJobIds,
      replacedFormIds: value.replacedFormIds,
      updatedTaskIds: value.updatedTaskIds,
    });
  }

  /**
   * Advances the clock until the timer is due. If that would also trigger something else, the timer is fired directly instead.
   */
  #awaitTimer(key: Key): void {
    const dueMs = this.state.timers.get(key)?.value.dueDate;
    if (dueMs === undefined || (dueMs > this.#recordedMs && this.#isChangedByFiles(dueMs))) return;
    if (dueMs > this.#engine.nowMs && dueMs < this.#nextDueMs(key)) this.#advanceTo(dueMs);
    else this.#fire(key);
  }

  #fire(key: Key): void {
    this.#followRecordedClock();
    this.#submit(draft('TIMER', 'FIRE', key, found(this.state.timers.get(key)).value));
  }

  /** Advances the clock to the recorded time in whole seconds, but never so far that a timer fires before its recorded event. */
  #followRecordedClock(): void {
    const dueMs = this.#nextDueMs();
    const toMs = Math.min(this.#recordedMs, this.#isChangedByFiles(dueMs) ? Infinity : dueMs - 1);
    this.#advanceTo(toMs - ((toMs - this.#engine.nowMs) % SECOND_MS));
  }

  /** Whether the model files that were given for the replay make a timer due at a different time than in the recording. */
  #isChangedByFiles(dueMs: number): boolean {
    return this.#source.givenFiles !== undefined && Math.abs(dueMs - this.#recordedMs) > MAX_TIMER_SHIFT_MS;
  }

  #nextDueMs(exceptKey = NO_KEY): number {
    let nextMs = Infinity;
    for (const [key, { value }] of this.state.timers.table.entries()) {
      const isOwn = value.elementInstanceKey > 0 && this.#instanceKeys.has(value.processInstanceKey);
      if (isOwn && key !== exceptKey && value.dueDate > this.#engine.nowMs)
        nextMs = Math.min(nextMs, value.dueDate);
    }
    return nextMs;
  }

  #advanceTo(epochMs: number): void {
    const durationMs = epochMs - this.#engine.nowMs;
    if (durationMs > 0) this.#play({ kind: 'advance', durationMs });
  }

  #play(step: SimulatedStep): void {
    this.lines.push(stepLine(step, this.#name));
    this.#engine.play(step);
  }

  #submit(command: Draft, sender?: Sender, declaration = ''): void {
    const as = !this.#namesActors ? undefined : sender?.kind === 'client' ? null : sender?.name;
    const instanceOf = (key: Key): string => found(pathTo(keyToText(key), this.instance, this.#name));
    this.lines.push(`${declaration}await ${commandLine(command, { state: this.state, as, instanceOf })};`);
    // The cast is safe because the replayer's commands have only command intents.
    this.#engine.write(command as LogCommand, senderOf({ as }));
  }

  #route(): void {
    for (const record of this.records.slice(this.#routedCount)) this.#router.add(record);
    this.#routedCount = this.records.length;
  }
}

/** Returns the test's expression for the instance with this key, such as `order.called[0]`. */
function pathTo(key: string, instance: ProcessInstance, path: string): string | undefined {
  if (instance.key === key) return path;
  return instance.called.map((child, index) => pathTo(key, child, `${path}.called[${index}]`)).find(Boolean);
}
