/**
 * Loads the definitions that the recorded instance has used into the replay's engine, each just before its first use. A lookup of
 * the latest version then finds the same version as in the recording. The definitions are not deployed, so their start events get
 * no subscriptions.
 */
import { referencesOf, type ExecutableProcess, type Reference } from '@grevy/bpmn';
import {
  counterOfKey,
  isInstanceStart,
  keyFromText,
  makeKey,
  NO_KEY,
  type AnyRecord,
  type Key,
  type ValueOf,
} from '@grevy/protocol';
import type { Place } from './outcome.js';
import type { RecordedDefinitions, ShadowDecisions, ShadowProcess } from './recorded-definitions.js';
import { draft, type ReplayEngine } from './replay-engine.js';
import type { VolatileElement, Volatility } from './volatile-elements.js';

export class UsedDefinitions {
  /** Whether the recorded system ran user tasks as jobs, although the model declares them as native user tasks. */
  runsUserTasksAsJobs = false;
  /** The cluster variables that the processes and decisions name. */
  readonly clusterVariableNames: readonly string[];
  readonly #definitions: RecordedDefinitions;
  readonly #processes = new Map<Key, ShadowProcess>();
  /** The key of the called process definition for each call activity, keyed by the call activity's element instance key. */
  readonly #called = new Map<Key, Key>();
  readonly #decisionReads: readonly Volatility[];
  readonly #loaded = new WeakMap<ReplayEngine, Set<number | string>>();

  /** @throws NotRepeatable if a definition is unknown or rejected */
  constructor(events: readonly AnyRecord[], definitions: RecordedDefinitions) {
    this.#definitions = definitions;
    const instances = new Map<Key, ValueOf<'PROCESS_INSTANCE'>>();
    const decisions = new Set<ShadowDecisions>();
    for (const event of events) {
      if (isInstanceStart(event))
        this.#called.set(event.value.parentElementInstanceKey, event.value.processDefinitionKey);
      if (event.valueType === 'PROCESS_INSTANCE' && !instances.has(event.value.processDefinitionKey)) {
        instances.set(event.value.processDefinitionKey, event.value);
        this.#processes.set(event.value.processDefinitionKey, definitions.process(event.value, false));
      }
      if (event.valueType === 'DECISION_EVALUATION') decisions.add(definitions.decisions(event.value));
      if (event.valueType !== 'JOB' || event.intent !== 'CREATED' || event.value.jobKind !== 'BPMN_ELEMENT')
        continue;
      const instance = instances.get(event.value.processDefinitionKey);
      const element = this.activityAt(event.value);
      if (instance === undefined || element === undefined || !('task' in element)) continue;
      this.#processes.set(instance.processDefinitionKey, definitions.process(instance, true));
      this.runsUserTasksAsJobs = true;
    }
    this.#decisionReads = [...new Set([...decisions].flatMap(({ reads }) => reads))].sort();
    this.clusterVariableNames = [...this.#processes.values(), ...decisions].flatMap(
      (each) => each.clusterVariableNames,
    );
  }

  get processCount(): number {
    return this.#processes.size;
  }

  modelOf(processDefinitionKey: Key): ExecutableProcess | undefined {
    return this.#processes.get(processDefinitionKey)?.model;
  }

  /** Returns the element at a place. For a multi-instance body, it returns the inner activity. */
  activityAt({ processDefinitionKey, elementId }: Pick<Place, 'processDefinitionKey' | 'elementId'>) {
    const element = this.modelOf(processDefinitionKey)?.elementsById.get(elementId);
    return element?.elementType === 'MULTI_INSTANCE_BODY' ? element.innerActivity : element;
  }

  volatileAt({ processDefinitionKey, elementId }: Place): VolatileElement | undefined {
    return this.#processes.get(processDefinitionKey)?.volatileElements(this.#decisionReads).get(elementId);
  }

  /** Loads the definitions that the engine needs to write this event. */
  loadFor(event: AnyRecord, engine: ReplayEngine): void {
    const loaded = this.#loaded.get(engine) ?? new Set();
    this.#loaded.set(engine, loaded);
    const isNew = (id: number | string): boolean => !loaded.has(id) && Boolean(loaded.add(id));
    if (event.valueType === 'PROCESS_INSTANCE') {
      const calledKey = event.intent === 'ELEMENT_ACTIVATED' ? this.#called.get(event.key) : undefined;
      for (const key of [event.value.processDefinitionKey, calledKey ?? NO_KEY])
        if (isNew(key)) this.#loadProcess(key, engine);
    } else if (event.valueType === 'DECISION_EVALUATION') {
      if (isNew(event.value.decisionRequirementsKey)) this.#loadDecisions(event.value, engine);
    } else if (event.valueType === 'JOB' || event.valueType === 'USER_TASK') {
      const { processDefinitionKey, elementId } = event.value;
      const process = this.#processes.get(processDefinitionKey);
      if (process === undefined || !isNew(`${processDefinitionKey} ${elementId} ${formKeyOf(event)}`)) return;
      for (const reference of referencesOf(process.model).filter((each) => each.elementId === elementId)) {
        const targetId = reference.targetId ?? this.#definitions.formId(formKeyOf(event));
        if (targetId !== undefined) loadPlaceholder({ ...reference, targetId }, process.value, engine);
      }
    }
  }

  #loadProcess(key: Key, engine: ReplayEngine): void {
    const process = this.#processes.get(key);
    if (process === undefined) return;
    engine.apply(draft('PROCESS', 'CREATED', key, process.value));
    engine.state.processModels.remember(key, process.model);
  }

  #loadDecisions(evaluation: ValueOf<'DECISION_EVALUATION'>, engine: ReplayEngine): void {
    const { decisionRequirementsKey: key, decisionRequirementsId, tenantId } = evaluation;
    const { resource, deploymentKey } = this.#definitions.decisions(evaluation);
    const graph = { decisionRequirementsKey: key, decisionRequirementsId, tenantId };
    const created = { ...graph, resource: resource.resource, keepsZeroSeconds: resource.computesTimes };
    engine.apply(draft('DECISION_REQUIREMENTS', 'CREATED', key, created));
    engine.state.decisionModels.remember(key, resource.model);
    for (const [index, { id, name, versionTag }] of resource.model.decisions.entries()) {
      const decisionKey = makeKey(1, counterOfKey(key) + 1 + index);
      const decision = {
        ...graph,
        decisionKey,
        decisionId: id,
        decisionName: name,
        versionTag,
        deploymentKey,
      };
      engine.apply(draft('DECISION', 'CREATED', decisionKey, decision));
    }
  }
}

function formKeyOf(event: AnyRecord): Key {
  if (event.valueType === 'USER_TASK') return event.value.formKey;
  const header =
    event.valueType === 'JOB' ? /"io\.camunda\.zeebe:formKey":"(\d+)"/.exec(event.value.customHeaders) : null;
  return keyFromText(header?.[1] ?? '') ?? NO_KEY;
}

/**
 * Loads an empty placeholder for a form or a linked resource. That is enough, because the engine checks only that it exists and
 * never reads its content.
 */
function loadPlaceholder(
  { kind, targetId, binding }: Reference & { readonly targetId: string },
  { tenantId, deploymentKey }: ValueOf<'PROCESS'>,
  engine: ReplayEngine,
): void {
  if (kind !== 'form' && kind !== 'resource') return;
  const table = kind === 'form' ? engine.state.forms : engine.state.resources;
  let counter = counterOfKey(deploymentKey) - 1;
  while (counter > 0 && table.has(makeKey(1, counter))) counter--;
  const key = makeKey(1, counter);
  const versionTag = binding.type === 'versionTag' ? binding.versionTag : '';
  const shared = { version: table.size + 1, resourceName: targetId, tenantId, deploymentKey, versionTag };
  engine.apply(
    kind === 'form'
      ? draft('FORM', 'CREATED', key, { ...shared, formKey: key, formId: targetId })
      : draft('RESOURCE', 'CREATED', key, { ...shared, resourceKey: key, resourceId: targetId }),
  );
}
