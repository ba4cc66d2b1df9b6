/**
 * Checks that an import bundle has all the state that the process models require (ADR 217). For example, a model may call for a
 * timer that the bundle lacks. The check accepts that only with evidence that the source system would have reported such a timer
 * if it existed.
 */
import { CONNECTOR_NAMES } from '@grevy/api/connector-types';
import {
  type ImportedElementInstance,
  type InstanceEntry,
  type Key,
  keyToText,
  NO_KEY,
  type ResourceEntry,
  type ValueType,
} from '@grevy/protocol';
import type { Finding, Hierarchy, SourceSummary } from '../bundle/bundle-item.js';
import { MAX_CHECKED_PLACES } from '../limits.js';
import { DeployedResources } from '../readers/deployed-resources.js';
import { finding } from '../readers/findings.js';
import { formKeyOf } from '../readers/running-instances.js';
import { allReferencesOf } from './deployed-versions.js';
import {
  holdsResult,
  type ModelElement,
  remainingTypesOf,
  subscriptionTypesOf,
  workTypesOf,
} from './element-needs.js';
import { elementsAhead } from './elements-ahead.js';
import { ModelNeeds } from './model-needs.js';
import { SourceEvidence } from './source-evidence.js';

const NO_EVIDENCE = finding(
  'no-evidence',
  'The bundle has no evidence of what its source shows. Grevy 1.0.0 did not collect any.',
);

/** A value type that contains state of an instance, and a description of that state for messages. */
type Need = readonly [ValueType, string];

/**
 * The cached findings for one combination of process definition and active elements. All instances with that combination share
 * them.
 */
interface Place {
  readonly findings: readonly Finding[];
  readonly agentId: string | undefined;
}

export class CompletenessCheck {
  readonly #resources = new DeployedResources();
  readonly #evidence: SourceEvidence;
  readonly #needs: ModelNeeds;
  readonly #places = new Map<string, Place>();
  /**
   * The findings about missing files. They are collected separately, because the report keeps only a few reasons per process but
   * must name every missing file.
   */
  readonly #missingFiles = new Map<string, Finding>();

  constructor(
    private readonly source: SourceSummary,
    resources: readonly ResourceEntry[],
  ) {
    for (const entry of resources) if (entry.type !== 'DELETED_VERSION') this.#resources.addEntry(entry);
    this.#evidence = new SourceEvidence(source);
    this.#needs = new ModelNeeds(this.#resources, this.#evidence, source.reader);
  }

  /**
   * The resources that the models refer to, but that are not deployed in the source system. The list is complete only after
   * `ofSource` was called.
   */
  get undeployed(): readonly string[] {
    return [...this.#needs.undeployed];
  }

  get suppliedFiles(): readonly string[] {
    return [...this.#resources.data.entries].flatMap(([key, { value }]) =>
      this.#evidence.isUnverified(key) ? [value.value.resourceName] : [],
    );
  }

  ofHierarchy({ rootKey, entries }: Hierarchy): readonly Finding[] {
    if (!this.#evidence.exists) return [NO_EVIDENCE];
    const elements = entries.flatMap(({ type, value }) => (type === 'ELEMENT_INSTANCE' ? [value] : []));
    const tokens = Map.groupBy(
      entries.flatMap(({ type, value }) => (type === 'WAITING_TOKENS' ? [value] : [])),
      ({ scopeKey }) => scopeKey,
    );
    const places = [...Map.groupBy(elements, ({ value }) => value.processDefinitionKey)].map(([key, own]) =>
      this.#place(
        key,
        own,
        own.flatMap((each) => tokens.get(each.key) ?? []).map(({ sequenceFlowId }) => sequenceFlowId),
      ),
    );
    const findings = [
      ...places.flatMap((place) => place.findings),
      ...entries.flatMap((entry) => this.#ofEntry(entry)),
      ...this.#lostErrors(elements, entries),
    ];
    if (!this.#evidence.isCompleteSince(rootKey))
      findings.push(
        finding(
          'incomplete-source',
          'The source has a gap that may concern the instance, such as its variables.',
        ),
      );
    const agentId = places.find((place) => place.agentId !== undefined)?.agentId;
    if (agentId !== undefined && this.source.reader !== 'grevy' && entries.some(showsRunningAgent))
      findings.push(
        finding(
          'running-agent',
          `The AI agent '${agentId}' cannot continue a conversation that Camunda's connector has begun.`,
        ),
      );
    for (const each of findings)
      if (each.kind === 'missing-resource') this.#missingFiles.set(each.reason, each);
    return findings;
  }

  /**
   * Returns the findings about the source system as a whole, such as missing definitions or start timers, which affect future
   * instances. Call it after all running instances have been checked.
   */
  ofSource(): readonly Finding[] {
    if (!this.#evidence.exists) return [NO_EVIDENCE];
    const ids = this.#evidence.incompletePartitionIds.join(', ');
    const reason = `Nothing shows that partition ${ids} is complete from its beginning on. Definitions, start timers, buffered messages and identity data may be missing.`;
    return [
      ...(ids === '' ? [] : [finding('incomplete-source', reason)]),
      ...this.#unseen([['PROCESS', 'which processes are deployed']]),
      ...this.#missingFiles.values(),
      ...this.#needs.versions.latest().flatMap(({ key }) => this.#ofLatestVersion(key)),
    ];
  }

  #ofLatestVersion(key: Key): readonly Finding[] {
    const [entry, model] = [this.#resources.data.entries.get(key), this.#resources.model(key)];
    if (entry?.type !== 'PROCESS' || model === undefined) return [];
    const { value: definition, startTimers } = entry.value;
    const showsTimers =
      this.#evidence.shows('TIMER') &&
      this.#evidence.isCompleteSince(key) &&
      !this.#evidence.isUnverified(key);
    const lost = model.startEvents.filter(
      ({ id, eventType }) =>
        eventType === 'TIMER' &&
        !showsTimers &&
        !startTimers.some(({ value }) => value.targetElementId === id),
    );
    return [
      ...lost.map(({ id }) =>
        finding(
          'missing-start-timer',
          `The source does not show the timer '${id}', so it will not start '${model.id}'.`,
        ),
      ),
      ...this.#needs.ofElements(definition, []),
      ...[...elementsAhead([], [model])].flatMap((element) => this.#needs.ofMessages(definition, element)),
      ...allReferencesOf(model).flatMap((reference) => this.#needs.ofReference(definition, reference)),
    ];
  }

  #place(
    definitionKey: Key,
    instances: readonly ImportedElementInstance[],
    flowIds: readonly string[],
  ): Place {
    const distinct = new Map(
      instances.map((each) => [`${each.value.elementId} ${each.value.bpmnElementType} ${each.state}`, each]),
    );
    const id = [definitionKey, ...distinct.keys(), ...new Set(flowIds)].join();
    const place = this.#places.get(id) ?? this.#examine(definitionKey, [...distinct.values()], flowIds);
    if (this.#places.size < MAX_CHECKED_PLACES) this.#places.set(id, place);
    return place;
  }

  /**
   * Computes the findings for a set of active elements. Unknown definitions and elements are skipped, because the engine rejects
   * them.
   */
  #examine(
    definitionKey: Key,
    instances: readonly ImportedElementInstance[],
    flowIds: readonly string[],
  ): Place {
    const [definition, model] = [
      this.#resources.definition(definitionKey),
      this.#resources.model(definitionKey),
    ];
    if (definition === undefined || model === undefined) return { findings: [], agentId: undefined };
    const findings: Finding[] = [];
    const active: ModelElement[] = [];
    const entered: ModelElement[] = flowIds.flatMap((id) => {
      const flow = model.elementsById.get(id);
      return flow?.elementType === 'SEQUENCE_FLOW' ? [flow.target] : [];
    });
    for (const { value, state } of instances) {
      const element = this.#resources.element(value);
      if (element === undefined) continue;
      (state === 'ELEMENT_ACTIVATING' ? entered : active).push(element);
      // A scope whose start event is still active has not opened its subscriptions yet, so it counts as about to be entered.
      if (element.elementType === 'START_EVENT') entered.push(element.flowScope);
      findings.push(...this.#unseen(needsOf(element, state)));
    }
    const ahead = elementsAhead(active, entered);
    const agent = [...active, ...ahead].find((each) => 'job' in each && isAgent(each.job.type.text));
    return { findings: [...findings, ...this.#needs.ofElements(definition, ahead)], agentId: agent?.id };
  }

  /**
   * Reports catch events that have caught a BPMN error, but whose output mappings have not read it yet with `caught error()`. The
   * import would lose such an error, unless the bundle is a Grevy export.
   */
  #lostErrors(
    elements: readonly ImportedElementInstance[],
    entries: readonly InstanceEntry[],
  ): readonly Finding[] {
    if (this.source.reader === 'grevy') return [];
    const triggers = Map.groupBy(
      entries.flatMap(({ type, value }) => (type === 'EVENT_TRIGGER' ? [value] : [])),
      ({ scopeKey }) => scopeKey,
    );
    return elements.flatMap(({ key, value }) => {
      const triggeredIds = (triggers.get(key) ?? []).map(({ targetElementId }) => targetElementId);
      const id = [value.elementId, ...triggeredIds].find((each) => {
        const event = this.#resources.model(value.processDefinitionKey)?.elementsById.get(each);
        return (
          event !== undefined && 'outputMappings' in event && event.outputMappings?.readsCaughtError === true
        );
      });
      return id === undefined
        ? []
        : finding(
            'caught-error',
            `The source does not show the error that '${id}' has caught, so caught error() gives null.`,
          );
    });
  }

  #ofEntry(entry: InstanceEntry): readonly Finding[] {
    const { type, value } = entry;
    if (type === 'ELEMENT_INSTANCE' && this.#evidence.isUnverified(value.key))
      return [
        finding(
          'changing-source',
          `The process instance ${keyToText(value.key)} has changed while it was read.`,
        ),
      ];
    if (type !== 'USER_TASK' && type !== 'JOB') return [];
    const { elementId, bpmnProcessId } = value.value;
    const findings = this.#unseen(needsOfWork(entry));
    const formKey = formKeyOf(entry);
    if (formKey !== NO_KEY && !this.#resources.data.entries.has(formKey) && !this.#evidence.showsAll('FORM'))
      findings.push(
        finding(
          'missing-resource',
          `The bundle lacks the form ${keyToText(formKey)} of the open task '${elementId}' of '${bpmnProcessId}'.`,
        ),
      );
    return findings;
  }

  #unseen(needs: Iterable<Need>): Finding[] {
    // A global listener may have been created long before the process instance. The import can be sure that there is none only if
    // the source still has all records since the installation began.
    const isShown = (type: ValueType): boolean =>
      type === 'GLOBAL_LISTENER' ? this.#evidence.showsAll(type) : this.#evidence.shows(type);
    return [...needs]
      .filter(([type]) => !isShown(type))
      .map(([type, subject]) =>
        this.#needs.unseen('unseen-state', `The source does not show ${subject} (${type}).`),
      );
  }
}

function* needsOfWork({
  type,
  value,
}: Extract<InstanceEntry, { type: 'USER_TASK' | 'JOB' }>): Generator<Need, void> {
  const name = `'${value.value.elementId}'`;
  if (value.state === 'UPDATING') yield ['VARIABLE_DOCUMENT', `whether the update of ${name} sets variables`];
  if (value.state === 'FAILED') yield ['INCIDENT', `whether the job of ${name} has an incident`];
  if (type === 'USER_TASK' && value.state !== 'CREATED') {
    yield ['GLOBAL_LISTENER', `for which listeners ${name} waits`];
    yield ['JOB', `which listeners of ${name} have run`];
  }
}

function* needsOf(element: ModelElement, state: ImportedElementInstance['state']): Generator<Need, void> {
  const name = `'${element.id}'`;
  if (element.elementType === 'PROCESS') {
    yield ['VARIABLE', `the variables of ${name}`];
    if (element.startEvents.some(({ eventType }) => eventType === 'MESSAGE'))
      yield [
        'MESSAGE_START_EVENT_SUBSCRIPTION',
        `whether a start message of ${name} locks its correlation key`,
      ];
    for (const each of element.elements)
      for (const type of 'incoming' in each ? remainingTypesOf(each) : [])
        yield [type, `whether '${each.id}' can be compensated`];
  }
  if (state === 'ELEMENT_COMPLETING' && holdsResult(element))
    yield ['PROCESS_EVENT', `the variables with which ${name} completes`];
  if (state === 'ELEMENT_TERMINATING' && element.elementType !== 'PROCESS')
    yield ['PROCESS_EVENT', `whether an event has interrupted ${name}`];
  // An element that is still completing, because its output mappings have failed, keeps its subscriptions.
  const isSubscribed = state === 'ELEMENT_ACTIVATED' || state === 'ELEMENT_COMPLETING';
  for (const event of isSubscribed && 'catchEvents' in element ? element.catchEvents : [])
    for (const type of subscriptionTypesOf(event)) yield [type, `whether the event '${event.id}' is awaited`];
  if (state !== 'ELEMENT_ACTIVATED') {
    if ('listeners' in element && Object.values(element.listeners).flat().length > 0)
      yield ['JOB', `which listeners of ${name} have run`];
    return;
  }
  for (const type of workTypesOf(element)) yield [type, `the work of ${name}`];
  if ('loop' in element && element.loop.isSequential && element.loop.readsInputOnce)
    yield ['MULTI_INSTANCE', `the input collection with which ${name} has begun`];
  if (
    element.elementType === 'AD_HOC_SUB_PROCESS' &&
    ('job' in element || (element.completionCondition !== undefined && !element.cancelRemainingInstances))
  )
    yield ['AD_HOC_SUB_PROCESS_INSTRUCTION', `whether ${name} is to complete`];
}

function isAgent(jobType: string): boolean {
  return CONNECTOR_NAMES.get(jobType) === 'AI agent';
}

function showsRunningAgent({ type, value }: InstanceEntry): boolean {
  if (type === 'JOB') return isAgent(value.value.type);
  if (type === 'ELEMENT_INSTANCE') return value.value.bpmnElementType === 'AD_HOC_SUB_PROCESS';
  return type === 'VARIABLE' && /"(?:conversation|toolDefinitions)":/.test(value.value.value);
}
