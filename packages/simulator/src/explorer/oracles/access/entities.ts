/** Maps each key to its tenant and to its process, decision or task. The map is rebuilt from the events of the log. */
import { type AnyRecord, type Key, keyToText, NO_KEY, type RecordOf } from '@grevy/protocol';
import type { TaskPeople } from './rights.js';

export type EntityKind =
  | 'instance'
  /** An element instance, a variable, an incident, a timer or a subscription. */
  | 'part of instance'
  | 'job'
  | 'native task'
  | 'process'
  /** The timer or the subscription of a start event. */
  | 'start event'
  | 'decision requirements'
  | 'decision'
  | 'evaluation'
  | 'form'
  | 'resource'
  | 'message'
  | 'deployment';

export interface Entity {
  readonly kind: EntityKind;
  readonly tenantId: string;
  /**
   * The resource ID on which a caller needs a permission. For a process instance and everything in it, this is the ID of the
   * process that the instance has at present.
   */
  readonly resourceId: string;
  /**
   * Whether the instance has been migrated to another process since the entity's last event. The permissions of either process
   * may then apply.
   */
  readonly hasMoved?: boolean;
  /** The user who started the instance, if the entity is a root instance. */
  readonly startedBy?: string;
  /** The assignee and candidates, if the entity is a native or job-based user task. */
  readonly people?: TaskPeople;
  /** Whether a change of the task waits for listeners, so that its assignee and candidates may still change. */
  readonly isChanging?: boolean;
  /**
   * Whether the task's `creating` listeners are still running. Until they end, searches do not show the assignee from the model.
   */
  readonly isUncreated?: boolean;
  /** The IDs of the evaluated decisions in order, if the entity is a decision evaluation. */
  readonly decisionIds?: readonly string[];
}

type StoredEntity = Entity & { readonly instanceKey?: Key };

const USER_TASK_JOB_TYPE = 'io.camunda.zeebe:userTask';
const SETTLING_INTENTS = ['CREATED', 'ASSIGNED', 'UPDATED', 'COMPLETED', 'CANCELED'];

export class Entities {
  readonly #entities = new Map<string, StoredEntity>();
  readonly #processIdsOfInstances = new Map<Key, string>();
  /** Maps each instance to the keys of all instances in its call hierarchy. The instances of one hierarchy share the same set. */
  readonly #cases = new Map<string, Set<string>>();
  readonly #deletedKeys = new Set<string>();
  readonly #signalCatches = new Set<string>();
  readonly #tenantsOfBatches = new Map<string, readonly string[]>();

  get(key: Key | string): Entity | undefined {
    const entity = this.#entities.get(textOf(key));
    if (entity?.instanceKey === undefined) return entity;
    const resourceId = this.#processIdsOfInstances.get(entity.instanceKey) ?? entity.resourceId;
    return { ...entity, resourceId, hasMoved: ![resourceId, ''].includes(entity.resourceId) };
  }

  /** Returns the process that the entity belonged to before its instance was migrated to another process, if that happened. */
  formerProcessOf(key: string): string | undefined {
    return this.get(key)?.hasMoved === true ? this.#entities.get(key)?.resourceId : undefined;
  }

  /** Returns all entities of a kind, including those that have ended or were deleted. */
  ofKind(kind: EntityKind): readonly Entity[] {
    return [...this.#entities].flatMap(([key, entity]) =>
      entity.kind === kind ? (this.get(key) ?? []) : [],
    );
  }

  /** The root of an instance, and all instances that the root has called directly or indirectly. */
  caseOf(key: string): { readonly instances: readonly Entity[]; readonly hasDeletions: boolean } {
    const keys = [...(this.#cases.get(key) ?? [])];
    return {
      instances: keys.flatMap((member) => this.get(member) ?? []),
      hasDeletions: keys.some((member) => this.isDeleted(member)),
    };
  }

  rootOf(processInstanceKey: Key): string {
    const [root = textOf(processInstanceKey)] = this.#cases.get(textOf(processInstanceKey)) ?? [];
    return root;
  }

  isDeleted(processInstanceKey: string): boolean {
    return this.#deletedKeys.has(processInstanceKey);
  }

  /** The tenants that the creator of a batch operation had. */
  tenantsOfBatch(key: Key | string): readonly string[] | undefined {
    return this.#tenantsOfBatches.get(textOf(key));
  }

  catchesSignal(processDefinitionKey: Key, elementId: string, signalName: string): boolean {
    return this.#signalCatches.has(`${processDefinitionKey} ${elementId} ${signalName}`);
  }

  apply(event: AnyRecord): void {
    const { key } = event;
    switch (event.valueType) {
      case 'PROCESS_INSTANCE': {
        const { processInstanceKey, bpmnProcessId, startedBy } = event.value;
        const isInstance = key === processInstanceKey;
        if (isInstance) {
          this.#processIdsOfInstances.set(key, bpmnProcessId);
          this.#addToCase(key, event.value.parentProcessInstanceKey);
        }
        return this.#addToInstance(key, isInstance ? 'instance' : 'part of instance', event.value, {
          startedBy,
        });
      }
      case 'VARIABLE': {
        const value = { ...event.value, bpmnProcessId: '' };
        // The variable's scope may be unknown, because a modification writes variables before it activates their scope, and that
        // activation may be rejected.
        if (this.get(value.scopeKey) === undefined)
          this.#addToInstance(value.scopeKey, 'part of instance', value);
        return this.#addToInstance(key, 'part of instance', value);
      }
      case 'INCIDENT':
      case 'PROCESS_MESSAGE_SUBSCRIPTION':
        return this.#addToInstance(key, 'part of instance', event.value);
      case 'TIMER': {
        // The record of a repeating timer start event names the process instance that the timer started last. That key is
        // ignored, because the timer does not belong to the instance.
        const { elementInstanceKey, processInstanceKey } = event.value;
        const value = {
          ...event.value,
          processInstanceKey: elementInstanceKey < 0 ? NO_KEY : processInstanceKey,
        };
        return event.intent === 'CREATED' ? this.#addEvent(key, value) : undefined;
      }
      case 'MESSAGE_START_EVENT_SUBSCRIPTION':
        return event.intent === 'CREATED' ? this.#addEvent(key, event.value) : undefined;
      case 'SIGNAL_SUBSCRIPTION': {
        const { processDefinitionKey, catchEventId, signalName } = event.value;
        this.#signalCatches.add(`${processDefinitionKey} ${catchEventId} ${signalName}`);
        return;
      }
      case 'JOB':
        if (event.intent === 'MIGRATED')
          return this.#addToInstance(key, 'job', event.value, this.#taskDetailsOf(key));
        return event.intent === 'CREATED' ? this.#addJob(event) : undefined;
      case 'USER_TASK':
        return this.#changeTask(event);
      case 'PROCESS':
        return this.#add(key, 'process', event.value, event.value.bpmnProcessId);
      case 'DECISION_REQUIREMENTS':
        return this.#add(key, 'decision requirements', event.value, event.value.decisionRequirementsId);
      case 'DECISION':
        return this.#add(key, 'decision', event.value, event.value.decisionId);
      case 'DECISION_EVALUATION':
        return this.#add(key, 'evaluation', event.value, event.value.decisionId, {
          decisionIds: event.value.evaluatedDecisions.map(({ decisionId }) => decisionId),
        });
      case 'FORM':
        return this.#add(key, 'form', event.value, event.value.formId);
      case 'RESOURCE':
        return this.#add(key, 'resource', event.value, event.value.resourceId);
      case 'MESSAGE':
        return event.intent === 'PUBLISHED'
          ? this.#add(key, 'message', event.value, event.value.name)
          : undefined;
      case 'DEPLOYMENT':
        return event.intent === 'CREATED' ? this.#add(key, 'deployment', event.value, '') : undefined;
      case 'BATCH_OPERATION_CREATION':
        this.#tenantsOfBatches.set(keyToText(event.value.batchOperationKey), event.value.tenantIds);
        return;
      case 'HISTORY_DELETION':
        // This oracle ignores the deletion of messages. For a rejected message, `resourceKey` is a log position. That number
        // could equal the key of a process instance, which would then wrongly count as deleted.
        if (event.value.messageType === 'NONE') this.#deletedKeys.add(keyToText(event.value.resourceKey));
        return;
      default:
    }
  }

  #addToCase(key: Key, callerKey: Key): void {
    const members = this.#cases.get(textOf(key)) ?? this.#cases.get(textOf(callerKey)) ?? new Set();
    this.#cases.set(textOf(key), members.add(textOf(key)));
  }

  #addEvent(key: Key, value: OfInstance & { readonly processDefinitionKey: Key }): void {
    if (value.processInstanceKey >= 0) this.#addToInstance(key, 'part of instance', value);
    else this.#add(key, 'start event', value, this.get(value.processDefinitionKey)?.resourceId ?? '');
  }

  #addJob({ key, value }: RecordOf<'JOB'>): void {
    if (value.type !== USER_TASK_JOB_TYPE) return this.#addToInstance(key, 'job', value);
    const headers = JSON.parse(value.customHeaders) as Readonly<Record<string, string | undefined>>;
    const list = (name: string) =>
      JSON.parse(headers[`io.camunda.zeebe:${name}`] ?? '[]') as readonly string[];
    const people = {
      assignee: headers['io.camunda.zeebe:assignee'] ?? '',
      candidateUsers: list('candidateUsers'),
      candidateGroups: list('candidateGroups'),
    };
    this.#addToInstance(key, 'job', value, { people });
  }

  #taskDetailsOf(key: Key): Partial<Entity> {
    const people = this.get(key)?.people;
    return people === undefined ? {} : { people };
  }

  #changeTask({ key, intent, value }: RecordOf<'USER_TASK'>): void {
    const known = this.get(key);
    const people =
      known?.people === undefined || SETTLING_INTENTS.includes(intent)
        ? {
            assignee: value.assignee,
            candidateUsers: value.candidateUsersList,
            candidateGroups: value.candidateGroupsList,
          }
        : known.people;
    const isChanging = intent === 'MIGRATED' ? known?.isChanging === true : /ING$|CORRECTED/.test(intent);
    const isUncreated = intent === 'CREATING' || (known?.isUncreated === true && intent !== 'CREATED');
    this.#addToInstance(key, known?.kind ?? 'native task', value, { people, isChanging, isUncreated });
  }

  #addToInstance(key: Key, kind: EntityKind, value: OfInstance, details: Partial<Entity> = {}): void {
    this.#add(key, kind, value, value.bpmnProcessId ?? '', {
      ...details,
      instanceKey: value.processInstanceKey,
    });
  }

  #add(
    key: Key,
    kind: EntityKind,
    { tenantId }: { readonly tenantId: string },
    resourceId: string,
    details: Partial<StoredEntity> = {},
  ): void {
    if (key >= 0) this.#entities.set(keyToText(key), { kind, tenantId, resourceId, ...details });
  }
}

interface OfInstance {
  readonly processInstanceKey: Key;
  readonly tenantId: string;
  readonly bpmnProcessId?: string;
}

function textOf(key: Key | string): string {
  return typeof key === 'string' ? key : keyToText(key);
}
